id: watchdog-running-out
class: ha_failure
title: "{node} was at risk of a watchdog reset when its log ended"
summary: "Shortly before the log of {node} ends, it states: “{late.quote}”. Unless HA recovers, the watchdog resets the node within about a minute. It is unknown whether that happened."
headline:
  says: "was at risk of a watchdog reset"
  many: "were at risk of a watchdog reset"
  consequence: "The log ends before the outcome."
check: "Pending watchdog reset"
component: ha
course: event
criticality: high
severity_reason: "an armed watchdog that is not updated resets the node"
confidence: 0.85
per: node
merge: 3m
find:
  - as: late
    any:
      - {state: node.watchdog_expiring, where: {outcome: unknown}, on: same}
      - {state: ha.lost_agent_lock, where: {regained: {not: "yes"}}, on: same}
  - {as: last, state: node.ended, where: {manner: [open, unknown]}, on: same, between: [late.start, late.start + 70s]}
  - as: known  # Each of these has a finding that says more.
    absence:
      any:
        - {state: node.ended, where: {manner: [clean, unclean]}, on: same, between: [late.start, last.start]}
        - {state: [service.down, service.blocked], where: {unit: [pve-cluster, corosync]}, on: same, between: [late.start, last.start]}
        - {state: [node.inquorate, node.stopping, node.network_trouble], on: same, between: [late.start - 10s, last.start]}
        - {state: node.fence_claimed, where: {acknowledged: "yes"}, on: same, between: [late.start - 2m, late.start + 10m]}
        - {event: [watchdog_expired, watchdog_client_died], on: same, between: [late.start, last.start]}
    coverage: best_effort
end: late.start
diagnose:
  - text: "Check whether {node} was reset, and that its HA services are running"
    on: "{node}"
    command: "uptime -s; systemctl status pve-cluster watchdog-mux pve-ha-lrm pve-ha-crm --no-pager"
    expect: "the boot time is earlier than the warning, and all services are `active (running)`."
avoid:
  - text: "Do not restart watchdog-mux while {node} has HA guests, because that resets the node"
fix: []
why: |
  The LRM updates the watchdog only while it holds its lock in /etc/pve. The watchdog expires 60 s after the last update.
not_to_confuse:
  - "A warning after which the log continues for more than a minute. That node was not reset."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: the log ends with the warning
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:00:10 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:00:45 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:14:00 alpha watchdog-mux[812]: client (PID 1900) watchdog is about to expire
    expect: {fires: {nodes: [alpha]}}
  - name: the log ends after the loss of the lock
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:00:10 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:00:40 alpha watchdog-mux[812]: Watchdog driver 'Software Watchdog', version 0
        Mar 14 02:00:45 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:14:00 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
    expect: {fires: {nodes: [alpha]}}
  - name: the log continues
    lines:
      alpha: |
        Mar 14 02:00:10 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:00:45 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:14:00 alpha watchdog-mux[812]: client (PID 1900) watchdog is about to expire
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
