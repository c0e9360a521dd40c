id: lock-lost-log-ends
class: fencing
title: "{node} lost its HA lock and was fenced"
summary: "The LRM of {node} reported the loss of its lock[[ at {lock.start}]], and the node's log ends soon afterward. The HA manager then fenced the node. This pattern is typical of a watchdog reset whose last messages did not reach the disk."
headline:
  says: "lost its HA lock and was fenced"
  many: "lost their HA locks and were fenced"
  reason: "the node[[ {elsewhere}]] was fenced"
course: event
criticality: catastrophic
severity_reason: "HA declared a node dead, which interrupts every guest on it"
confidence: 0.85
check: "Lost HA lock followed by fencing"
component: ha
per: node
find:
  - {as: lock, state: ha.lost_agent_lock, on: same}
  - {as: end, state: node.ended, where: {manner: [open, unknown]}, on: same, between: [lock.start, lock.start + 3m]}
  # The log of a later boot can also end within these minutes, and an expiry has a rule of its own.
  - {as: single, absence: {any: [{state: node.ended, where: {manner: [clean, unclean]}, on: same, between: [lock.start, end.start]}, {event: [watchdog_expired, watchdog_client_died, softdog_reboot], on: same, between: [end.start - 1m, end.start]}]}, coverage: best_effort}
  - {as: claim, state: node.fence_claimed, where: {acknowledged: "yes"}, on: same, between: [lock.start - 2m, lock.start + 10m]}
  - {as: ended, absence: {state: node.up_since, on: same, between: [claim.start, claim.start]}, coverage: best_effort}
proof: [lock, claim]
start: lock.start
end: claim.end
causes: lock-loss
diagnose:
  - text: "Check whether {node} has booted again"
    on: "{node}"
    command: "journalctl --list-boots"
    expect: "a boot that began after {end.start}. If the node does not respond, power it on and watch its console."
avoid:
  - text: "Do not start HA guests of {node} manually on another node. A guest that runs twice can corrupt its disks"
    while: offline
fix:
  - text: "Collect the logs of {node} and analyze them together with these logs"
    aim: diagnose
    on: "your own machine"
    command: "pveforensics analyze --ssh root@{node}"
    reaches: "{node}"
why: |
  An active LRM that has lost its lock stops updating the watchdog, which expires 60 seconds after the last update.
  Before Proxmox VE 9, the messages of watchdog-mux rarely reach the disk.
not_to_confuse:
  - "An LRM that regained its lock in time, in which case the log continues."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: log ends after the lock loss and the peers acknowledge the fence
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:13:14 alpha pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
      beta: |
        Mar 14 02:13:21 beta pve-ha-crm[1950]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 02:14:21 beta pve-ha-crm[1950]: node 'alpha': state changed from 'unknown' => 'fence'
        Mar 14 02:15:21 beta pve-ha-crm[1950]: successfully acquired lock 'ha_agent_alpha_lock'
        Mar 14 02:15:21 beta pve-ha-crm[1950]: fencing: acknowledged - got agent lock for node 'alpha'
        Mar 14 02:15:21 beta pve-ha-crm[1950]: node 'alpha': state changed from 'fence' => 'unknown'
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the lock came back
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:13:14 alpha pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
        Mar 14 02:13:50 alpha pmxcfs[1411]: [status] notice: node has quorum
        Mar 14 02:13:55 alpha pve-ha-lrm[1900]: successfully acquired lock 'ha_agent_alpha_lock'
        Mar 14 02:13:55 alpha pve-ha-lrm[1900]: status change lost_agent_lock => active
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: nobody else's log is there
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:13:14 alpha pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
    expect: {could_not_check: true}
