id: watchdog-averted
class: near_miss
check: "Watchdog expiry warnings"
component: ha
title: "The watchdog[[ on {node}]] almost expired"
summary: "The watchdog[[ on {node}]] was about to expire[[ at {close.start}]]. It was updated in time."
headline:
  says: "came within seconds of a watchdog reset"
criticality: medium
severity_reason: "the node was about 10 s from being fenced"
confidence: 0.97
course: event
per: node
find:
  - {as: close, state: node.watchdog_expiring, where: {outcome: averted}, on: same}
causes: lock-held-up
look:
  - text: "Read what held the renewal of the lock up"
    on: "{node}"
    command: "journalctl -u pve-ha-lrm -u pve-ha-crm -u pve-cluster -u corosync --until {close.end} -n 200 --no-pager"
    expect: "`Retransmit List` or a link that is down: the network. `status update error` or long gaps: the disk or the load of the node."
hold:
  - text: "Add no backup or migration to {node} until the reason is known: next time it may not be fed in time"
press: []
why: |
  The warning comes 50 seconds after the last renewal, ten before the node is given up.
not_to_confuse:
  - "A warning that is followed by the expiry."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: updated before expiring
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:13:59 alpha watchdog-mux[812]: client (PID 1900) watchdog is about to expire
        Mar 14 02:14:03 alpha watchdog-mux[812]: client (PID 1900) watchdog was updated before expiring
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: it did expire
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:13:59 alpha watchdog-mux[812]: client (PID 1900) watchdog is about to expire
        Mar 14 02:14:09 alpha watchdog-mux[812]: client (PID 1900) watchdog expired - disable watchdog updates
    expect: {fires: false}
  - name: the log ends at the warning
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:13:59 alpha watchdog-mux[812]: client (PID 1900) watchdog is about to expire
    expect: {could_not_check: true}
