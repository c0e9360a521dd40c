id: fence-devices-failed
class: ha_failure
title: "No fence device could power off {failed.fields.node}"
summary: "HA[[ on {node}]] reported[[ at {failed.start}]] that all fence devices for {failed.fields.node} had failed. HA does not recover the guests of a node until it is fenced."
headline:
  subject: "HA"
  says: "could not fence {failed.fields.node} with any fence device"
  reason: "all fence devices for {failed.fields.node} failed"
check: "Failures of hardware fence devices"
component: ha
course: event
criticality: high
severity_reason: "HA cannot recover the guests of a node that it has not fenced"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: failed, event: ha_fencing_failed, on: same}
diagnose:
  - text: "Check the HA state of {failed.fields.node} and the configured fence devices"
    on: "any node"
    command: "ha-manager status --verbose && cat /etc/pve/ha/fence.cfg"
avoid:
  - text: "Do not start the guests of {failed.fields.node} on another node until you have confirmed that it is powered off"
fix:
  - text: "Power off {failed.fields.node} manually through its BMC or on site"
    aim: restore
    while: lasting
why: |
  With hardware fencing, HA waits until a fence device confirms that the node is powered off. Otherwise, two nodes could
  write to the same disks.
not_to_confuse:
  - "Watchdog-based fencing, which needs no fence device."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: none answers
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: tried all fence devices for node 'beta'
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: nothing of it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
