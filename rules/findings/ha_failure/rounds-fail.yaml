id: rounds-fail
class: ha_failure
title: "HA[[ on {node}]] failed repeatedly"
summary: "HA[[ on {node}]] logged repeated errors[[ from {fails.start}]][[ to {fails.end}]]: “{fails.quote}”. HA may be unable to start, migrate or recover guests there while these errors persist."
headline:
  subject: "HA[[ on {node}]]"
  says: "failed repeatedly"
  since: "has been failing"
  now: "is failing"
  detail: "{fails.quote}"
  reason: "HA[[ on {elsewhere}]] failed repeatedly"
check: "Repeated internal errors of the HA services"
component: ha
course: fault
intermittent: true
criticality: high
severity_reason: "HA cannot manage guests while its work cycles fail"
confidence: 0.9
per: node
merge: 10m
find:
  - {as: fails, threshold: {event: [ha_unexpected_error, crm_state_read_failed, lrm_state_read_failed], where: {empty_in: ""}, on: same}, count: 3, in_excerpt: 2, within: 5m}
  - {as: quorate, absence: {state: node.inquorate, on: same, between: [fails.start - 1m, fails.end]}, coverage: best_effort}
  - {as: mounted, absence: {state: service.blocked, where: {unit: pve-cluster, how: refused}, on: same, between: [fails.start, fails.end]}, coverage: best_effort}
diagnose:
  - text: "Review the journal of the HA services"
    on: "{node}"
    command: "journalctl -u pve-ha-crm -u pve-ha-lrm --since {fails.start} --no-pager | head -n 60"
  - text: "Check that the HA configuration and status files are readable"
    on: "{node}"
    command: "ha-manager status; ls -l /etc/pve/ha"
avoid:
  - text: "Do not delete anything in /etc/pve/ha until you have backed it up"
fix: []
why: |
  The HA services work in cycles of a few seconds. A single failed cycle is harmless, but guests are not managed while
  every cycle fails.
not_to_confuse:
  - "A node without quorum, whose HA cycles fail because /etc/pve is read-only."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: the status file is damaged
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: could not read manager status: malformed JSON string, neither tag, array, object, number, string or atom
        Mar 14 02:13:17 alpha pve-ha-crm[1950]: could not read manager status: malformed JSON string, neither tag, array, object, number, string or atom
        Mar 14 02:13:27 alpha pve-ha-crm[1950]: could not read manager status: malformed JSON string, neither tag, array, object, number, string or atom
    expect: {fires: {nodes: [alpha]}}
  - name: one round fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-lrm[1962]: got unexpected error - can't get cfs lock
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:25:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
