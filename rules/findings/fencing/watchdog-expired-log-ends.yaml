id: watchdog-expired-log-ends
class: fencing
title: "The watchdog of {node} expired at the end of its log"
summary: "{node} logged[[ at {expiry.at}]] that its watchdog had expired or was no longer updated. Without updates, a watchdog resets the node within 10 s. The node's log ends within a minute of that line."
headline:
  says: "was reset by its watchdog[[ {ha.fields.manner}]]"
  many: "were reset by their watchdogs[[ {ha.fields.manner}]]"
  reason: "the watchdog reset the node[[ {elsewhere}]]"
phrases:
  ha.fields.manner: {"*": "(fenced)"}
course: event
criticality: catastrophic
severity_reason: "a watchdog reset stops every guest on the node without a shutdown"
confidence: 0.9
confidence_when:
  - {add: 0.07, because: "watchdog-mux exited, or the kernel reported that the watchdog was left running", when: {event: [watchdog_mux_exit_active, kernel_watchdog_not_stopped], on: same, between: [expiry.at - 5s, expiry.at + 30s]}}
  - {add: 0.05, because: "the HA manager fenced the node", when: {state: node.fence_claimed, where: {acknowledged: "yes"}, on: same, between: [expiry.at - 3m, expiry.at + 5m]}}
component: ha
check: "Watchdog expiry at the end of a log"
per: node
find:
  - {as: expiry, event: [watchdog_expired, watchdog_client_died, softdog_reboot], on: same}
  - {as: end, state: node.ended, where: {manner: [open, unknown]}, on: same, between: [expiry.at - 5s, expiry.at + 1m]}
  # The log of the next boot can also end within that minute.
  - {as: single, absence: {state: node.ended, where: {manner: unclean}, on: same, between: [expiry.at, end.start]}, coverage: best_effort}
  - {as: ended, absence: {state: node.up_since, on: same, between: [expiry.at, expiry.at]}, coverage: best_effort}
  # watchdog-mux runs on every node, so a reset is a fence only with a sign of HA.
  - as: ha
    all:
      - {state: node.ended, on: same, between: [end.start, end.start]}
      - any:
          - {event: [watchdog_expired, watchdog_client_died], on: same, between: [expiry.at - 1m, expiry.at + 1m]}
          - {state: [ha.armed, ha.lost_agent_lock, node.fence_claimed], on: same, between: [expiry.at - 3m, expiry.at + 3m]}
    optional: true
merge: 2m
start: expiry.at
end: end.start
causes: lock-loss
diagnose:
  - text: "Check whether {node} has booted again"
    on: "{node}"
    command: "journalctl --list-boots"
    expect: "a boot that began after {expiry.at}. If the node does not respond, power it on and watch its console."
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
  After watchdog-mux stops updating the watchdog, the reset cannot be averted and follows within 10 seconds.
not_to_confuse:
  - "`watchdog did not stop!` alone, which is also logged at the end of a normal shutdown."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: the software watchdog speaks for itself
    lines:
      alpha: |
        Mar 14 02:14:09 alpha kernel: softdog: Initiating system reboot
    expect: {fires: {nodes: [alpha]}}
  - name: the excerpt stops at the expiry
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:13:14 alpha pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
        Mar 14 02:14:09 alpha watchdog-mux[812]: client (PID 1900) watchdog expired - disable watchdog updates
        Mar 14 02:14:11 alpha kernel: watchdog: watchdog0: watchdog did not stop!
    expect: {fires: {nodes: [alpha]}}
  - name: the warning was averted
    lines:
      alpha: |
        Mar 14 02:13:14 alpha pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 02:13:59 alpha watchdog-mux[812]: client (PID 1900) watchdog is about to expire
        Mar 14 02:14:03 alpha watchdog-mux[812]: client (PID 1900) watchdog was updated before expiring
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: only the warning appears in the log
    lines:
      alpha: |
        Mar 14 02:13:14 alpha pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 02:13:59 alpha watchdog-mux[812]: client (PID 1900) watchdog is about to expire
    expect: {could_not_check: true}
