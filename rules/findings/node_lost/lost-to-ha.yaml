id: lost-to-ha
class: node_lost
check: "Nodes that went silent and were fenced"
component: ha
title: "HA lost contact with {node} and fenced it"
summary: "The HA manager reported {node} as lost[[ {claim.when}]] and acquired its lock[[ by {claim.end}]]. The log of {node} ends[[ at {end.at}]], and no lost lock, watchdog message or shutdown was detected before that. A power loss or a freeze is possible, but neither is confirmed."
headline:
  logged: true
  says: "stopped responding to the HA manager"
  many: "stopped responding to the HA manager"
  consequence: "No shutdown or watchdog message was detected in the node's log."
  reason: "the node[[ {elsewhere}]] stopped responding to the HA manager"
criticality: high
severity_reason: "HA declared a node dead, which interrupts every guest on it"
confidence: 0.7
course: event
per: node
find:
  - {as: claim, state: node.fence_claimed, where: {acknowledged: "yes", planned: "no", own_log: "yes"}, on: same}
  - {as: end, state: node.ended, where: {manner: [open, unknown]}, on: same, between: [claim.start - 15m, claim.start + 30s], pick: last}
  - {as: ended, absence: {state: node.up_since, on: same, between: [claim.start, claim.start]}, coverage: best_effort}
  - {as: quiet, absence: {any: [{state: ha.lost_agent_lock, on: same, between: [end.start - 3m, end.start + 1s]}, {event: [watchdog_expired, watchdog_client_died, watchdog_about_to_expire, watchdog_mux_exit_active], on: same, between: [end.start - 3m, end.start + 1s]}, {state: node.inquorate, on: same, between: [end.start - 3m, end.start + 1s]}]}, coverage: best_effort}
start: claim.start
end: claim.end
causes:
  - name: power-loss
    cause: power_loss
    prior: 0.2
    for:
      - {weight: 4.0, because: "a UPS reported a power failure", event: ups_power_failure, on: any, between: [claim.start - 30m, claim.end]}
    asks_for: bmc_log
    decided_by: "the node's BMC event log"
  - {name: kernel-panic, cause: kernel_panic, prior: -0.3, decided_by: "a crash record (`ls /sys/fs/pstore /var/lib/systemd/pstore`) or the serial console"}
  - {name: network, cause: network, prior: -0.8, asks_for: node_log, decided_by: "the node's journal, where a network failure first appears as a lost HA lock"}
  - {name: unknown, cause: unknown, prior: 0.5, decided_by: "the node's own journal for the preceding five minutes, and its BMC event log"}
diagnose:
  - text: "Check the BMC event log of {node} for power, temperature and reset events"
  - text: "Check whether {node} is running, and when it last booted"
    on: "{node}"
    command: "uptime -s; journalctl --list-boots"
avoid:
  - text: "Do not start the HA guests of {node} manually, because a guest that runs on two nodes can corrupt its disks"
    while: offline
fix:
  - text: "Collect the logs of {node} once it is running again, and analyze again"
    aim: diagnose
    on: "your own machine"
    command: "pveforensics analyze --ssh root@{node}"
    reaches: "{node}"
why: |
  The HA manager acknowledges fencing when the node's lock expires, two minutes after its last renewal. A node that
  loses only its network usually logs the lost lock before its watchdog resets it. A node that loses power logs nothing.
not_to_confuse:
  - "A watchdog reset, which is usually preceded by a lost lock or a watchdog message."
  - "A planned shutdown, after which the HA manager logs the same messages."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: the node's log stops in ordinary work and the manager fences it
    lines:
      alpha: |
        Mar 14 02:10:01 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:10:05 alpha pve-ha-lrm[1900]: successfully acquired lock 'ha_agent_alpha_lock'
        Mar 14 02:10:05 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:12:01 alpha pvestatd[1820]: status update time (5.123 seconds)
      beta: |
        Mar 14 02:10:01 beta CRON[2202]: (root) CMD (true)
        Mar 14 02:12:20 beta pve-ha-crm[1880]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 02:13:20 beta pve-ha-crm[1880]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 02:13:20 beta pve-ha-crm[1880]: node 'alpha': state changed from 'unknown' => 'fence'
        Mar 14 02:14:20 beta pve-ha-crm[1880]: fencing: acknowledged - got agent lock for node 'alpha'
    expect: {fires: {nodes: [alpha]}}
  - name: the node lost its lock first
    lines:
      alpha: |
        Mar 14 02:10:01 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:10:05 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:12:11 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
      beta: |
        Mar 14 02:12:20 beta pve-ha-crm[1880]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 02:13:20 beta pve-ha-crm[1880]: node 'alpha': state changed from 'unknown' => 'fence'
        Mar 14 02:14:20 beta pve-ha-crm[1880]: fencing: acknowledged - got agent lock for node 'alpha'
    expect: {fires: false}
  - name: the fence is pending when the log ends
    lines:
      beta: |
        Mar 14 02:12:20 beta pve-ha-crm[1880]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 02:13:20 beta pve-ha-crm[1880]: node 'alpha': state changed from 'unknown' => 'fence'
    expect: {could_not_check: true}
