id: lock-lost-and-regained
class: near_miss
check: "HA agent locks lost and regained"
component: ha
title: "{node} lost its HA lock[[ for {close.duration}]] and regained it"
summary: "The LRM[[ on {node}]] reported the loss of its agent lock[[ at {close.start}]] and regained the lock[[ at {close.end}]]."
headline:
  says: "lost its HA lock"
  many: "lost their HA locks"
  since: "has been without its HA lock"
  now: "is without its HA lock"
  recovered: "regained the HA lock"
  consequence: "The lock was regained without a reset."
criticality: medium
severity_reason: "a longer loss of the lock makes the watchdog reset the node"
confidence: 0.9
course: outage
per: node
find:
  - {as: close, state: ha.lost_agent_lock, where: {regained: "yes"}, on: same}
causes: lock-held-up
diagnose:
  - text: "Review the journal of {node} for the cause of the delayed lock renewal"
    on: "{node}"
    command: "journalctl -u pve-ha-lrm -u pve-cluster -u corosync --until {close.end} -r -n 200 | tac"
    expect: "no errors appear. `Retransmit List` or a link that is down points to the network. `status update error` or long gaps point to the disk or the load of the node."
avoid:
  - text: "Do not start additional backups or migrations on {node} until the cause is known, because a longer delay resets the node"
fix: []
why: |
  An LRM without its lock stops updating the watchdog. An armed watchdog expires 60 s after its last update and then
  resets the node.
not_to_confuse:
  - "A planned restart of the HA services."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: back after 30 s
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
        Mar 14 02:13:55 alpha pve-ha-lrm[1900]: successfully acquired lock 'ha_agent_alpha_lock'
        Mar 14 02:13:55 alpha pve-ha-lrm[1900]: status change lost_agent_lock => active
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a planned restart of the LRM
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: restart LRM, freeze all services
        Mar 14 02:13:35 alpha pve-ha-lrm[1900]: watchdog closed (disabled)
        Mar 14 02:13:35 alpha pve-ha-lrm[1900]: server stopped
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log ends in the lost state
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
    expect: {could_not_check: true}
