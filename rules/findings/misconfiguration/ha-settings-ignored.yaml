id: ha-settings-ignored
class: misconfiguration
title: "HA[[ on {node}]] could not use its settings in datacenter.cfg"
summary: "HA[[ on {node}]] applied default settings[[ at {ignored.start}]]: “{ignored.quote}”. With the default shutdown policy, guests are not migrated before a node shuts down."
headline:
  subject: "HA[[ on {node}]]"
  says: "could not use its settings in datacenter.cfg"
  detail: "{ignored.quote}"
check: "HA settings that could not be used"
component: ha
course: event
criticality: low
severity_reason: "HA keeps working with its default shutdown policy and scheduler"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: ignored, event: ha_settings_ignored, on: same}
  - {as: mounted, absence: {state: service.blocked, where: {unit: pve-cluster, how: refused}, on: same, between: [ignored.start, ignored.end]}, coverage: best_effort}
diagnose:
  - text: "Check the `ha:` and `crs:` lines of the datacenter options"
    on: "{node}"
    command: "cat /etc/pve/datacenter.cfg"
avoid: []
fix:
  - text: "Correct the HA settings in /etc/pve/datacenter.cfg before you shut down a node"
    aim: prevent
why: |
  HA reads its shutdown policy and scheduler from datacenter.cfg. If it cannot, it uses the policy `conditional` and the
  basic scheduler.
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: the file cannot be parsed
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: unable to get HA settings from datacenter.cfg - format error
    expect: {fires: {nodes: [alpha]}}
  - name: the policy is valid
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: using scheduler mode 'static'
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:25:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
