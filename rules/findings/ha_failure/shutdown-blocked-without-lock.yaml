id: shutdown-blocked-without-lock
class: ha_failure
title: "The shutdown of the HA agent[[ on {node}]] was blocked because it had lost its HA lock"
summary: "The HA agent (LRM)[[ on {node}]] had lost its lock with active HA guests, and it could not follow a request to stop[[ at {blocked.start}]]. In this state the LRM waits for the watchdog to reset the node. The logs do not confirm that reset."
headline:
  subject: "The shutdown of the HA agent[[ on {node}]]"
  says: "was blocked"
  because: "the LRM had lost its HA lock"
  consequence: "The watchdog normally resets a node in this state."
  reason: "the shutdown of the HA agent[[ on {elsewhere}]] was blocked"
component: ha
check:
  name: "Shutdown blocked by a lost HA lock"
  fallback: true
course: event
criticality: high
severity_reason: "a watchdog reset stops the remaining guests without a shutdown"
confidence: 0.9
per: node
merge: 10m
find:
  - {as: blocked, event: lrm_shutdown_blocked, on: same}
  - as: unexplained
    absence:
      any:
        - {state: node.ended, where: {manner: unclean}, on: same, between: [blocked.start - 1m, blocked.start + 3m]}
        - {state: ha.lost_agent_lock, where: {regained: "yes"}, on: same, between: [blocked.start, blocked.start]}
        - {state: node.watchdog_expiring, on: same, between: [blocked.start - 1m, blocked.start + 3m]}
    coverage: best_effort
diagnose:
  - text: "Check how the previous boot ended, and whether the node had quorum"
    on: "{node}"
    command: "journalctl --since {blocked.start} -n 100 --no-pager"
avoid: []
fix: []
prevent:
  - text: "Before you shut down the whole cluster, stop the HA guests and then pve-ha-lrm on all nodes while the cluster has quorum"
why: |
  An LRM without its lock can neither stop nor migrate its guests, and it no longer updates the watchdog.
not_to_confuse:
  - "A shutdown that is slow because guests are still being migrated."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: only the log of the LRM
    lines:
      alpha: |
        Mar 14 02:12:00 alpha pve-ha-lrm[1900]: got shutdown request with shutdown policy 'conditional'
        Mar 14 02:12:00 alpha pve-ha-lrm[1900]: shutdown LRM, stop all services
        Mar 14 02:12:30 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
        Mar 14 02:12:30 alpha pve-ha-lrm[1900]: got shutdown request in state 'lost_agent_lock' - detected 1 running services
    expect: {fires: {count: 1}}
  - name: the lock is kept
    lines:
      alpha: |
        Mar 14 02:12:00 alpha pve-ha-lrm[1900]: shutdown LRM, stop all services
    expect: {fires: false}
  - name: only one unrelated line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
