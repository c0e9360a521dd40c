id: watchdog-averted
class: near_miss
check: "Watchdog expiry warnings without a reset"
component: ha
title: "The watchdog[[ on {node}]] almost expired"
summary: "watchdog-mux[[ on {node}]] warned[[ at {close.start}]] that the watchdog was about to expire. It was updated in time."
headline:
  says: "came within seconds of a watchdog reset"
criticality: medium
severity_reason: "the watchdog was within about 10 s of expiring"
confidence: 0.97
course: event
per: node
find:
  - {as: close, state: node.watchdog_expiring, where: {outcome: averted}, on: same}
causes: lock-held-up
diagnose:
  - text: "Review the journal of {node} for the cause of the delayed watchdog update"
    on: "{node}"
    command: "journalctl -u pve-ha-lrm -u pve-ha-crm -u pve-cluster -u corosync --until {close.end} -r -n 200 | tac"
    expect: "no errors appear. `Retransmit List` or a link that is down points to the network. `status update error` or long gaps point to the disk or the load of the node."
avoid:
  - text: "Do not start additional backups or migrations on {node} until the cause is known, because a longer delay resets the node"
fix: []
why: |
  watchdog-mux logs this warning 50 s after the last update, which is 10 s before the watchdog expires.
not_to_confuse:
  - "A warning that is followed by the expiry of the watchdog."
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
