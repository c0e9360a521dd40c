id: watchdog-not-fed
class: ha_failure
title: "The watchdog[[ on {node}]] may no longer have been updated"
summary: "A watchdog or fencing problem[[ on {node}]] was logged[[ at {unfed.start}]]: “{unfed.quote}”. An armed watchdog that is not updated resets its node within about a minute. It is unknown whether that happened."
headline:
  because: "[[{mux.fields.unit} {mux.fields.ended}]]"
  says: "may have stopped updating its watchdog"
  many: "may have stopped updating their watchdogs"
  consequence: "It is unknown whether a reset followed."
  reason: "a watchdog or fencing problem was logged[[ on {elsewhere}]]"
check: "Failed watchdog updates"
course: event
criticality: high
severity_reason: "an armed watchdog that is not updated resets the node"
confidence: 0.85
per: node
merge: 10m
find:
  - {as: unfed, event: [ha_watchdog_error, corosync_watchdog_stopped, watchdog_mux_exit_active, kernel_watchdog_not_stopped, lrm_exit_without_lock, lrm_fence_requested], on: same}
  - as: known
    absence:
      any:
        - {state: node.ended, where: {manner: [clean, unclean]}, on: same, between: [unfed.start - 3m, unfed.end + 3m]}
        # The kernel logs `watchdog did not stop!` at the end of every clean reboot, and a log of errors may show nothing else of it.
        - {state: node.left_watchdog_running, on: same, between: [unfed.start, unfed.start]}
        - {state: [node.stopping, node.watchdog_expiring, ha.lost_agent_lock], on: same, between: [unfed.start - 3m, unfed.end + 3m]}
        - {event: [watchdog_expired, watchdog_client_died], on: same, between: [unfed.start - 3m, unfed.end + 3m]}
    coverage: best_effort
  - {as: mux, state: service.down, where: {unit: watchdog-mux, ended: [crash, unknown]}, on: same, between: [unfed.start - 5s, unfed.start], optional: true}
phrases:
  mux.fields.ended: {crash: crashed, unknown: was killed}
diagnose:
  - text: "Check that watchdog-mux and the HA services are running"
    on: "{node}"
    command: "systemctl status watchdog-mux pve-ha-lrm pve-ha-crm --no-pager"
    expect: "all three services are `active (running)`."
avoid:
  - text: "Do not restart watchdog-mux while {node} has HA guests, because that resets the node"
fix:
  - text: "Migrate the guests off {node} while it is still running"
    aim: restore
    while: lasting
why: |
  The HA services send an update to watchdog-mux every few seconds. If the updates stop, the watchdog resets the node so
  that other nodes can recover its guests.
not_to_confuse:
  - "A service that closes its watchdog cleanly (`watchdog closed (disabled)`)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: the pipe is broken
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-lrm[1900]: watchdog update failed - Broken pipe
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the log ends with the lock given up
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-lrm[1900]: node need to be fenced - releasing agent_lock
    expect: {fires: {nodes: [alpha]}}
  - name: at an orderly reboot
    lines:
      alpha: |
        Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
        Mar 14 02:12:10 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:12:11 alpha kernel: watchdog: watchdog0: watchdog did not stop!
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
    expect: {fires: false}
  - name: a log of errors shows only the end of a reboot
    lines:
      alpha: |
        Mar 14 02:12:11 alpha kernel: watchdog: watchdog0: watchdog did not stop!
        -- Boot 5f0d3c9e8b1a4f7e9c2d6b8a1e4f7c3d --
        Mar 14 02:13:30 alpha smartd[702]: Device: /dev/nvme0, number of Error Log entries increased from 3 to 4
    expect: {fires: false}
  - name: an error of HA precedes the end of the boot
    lines:
      alpha: |
        Mar 14 02:12:01 alpha pve-ha-lrm[1900]: watchdog update failed - Broken pipe
        Mar 14 02:12:11 alpha kernel: watchdog: watchdog0: watchdog did not stop!
        -- Boot 5f0d3c9e8b1a4f7e9c2d6b8a1e4f7c3d --
        Mar 14 02:13:30 alpha smartd[702]: Device: /dev/nvme0, number of Error Log entries increased from 3 to 4
    expect: {fires: {nodes: [alpha]}}
  - name: it is given back
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-lrm[1900]: watchdog closed (disabled)
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
