id: self-fence-undated
class: fencing
title: "{node} was reset by its watchdog at an unknown time"
summary: "The watchdog of {node} expired, and the next lines belong to a new boot. The log has no dates, so the time of the reset is unknown."
headline:
  says: "was reset by its watchdog (fenced)"
  many: "were reset by their watchdogs (fenced)"
  reason: "the watchdog reset the node[[ {elsewhere}]]"
course: event
criticality: catastrophic
severity_reason: "a watchdog reset stops every guest on the node without a shutdown"
confidence: 0.95
component: ha
check: "Watchdog reset in a log without dates"
per: node
find:
  - {as: reset, state: node.expired_undated, on: same}
start: reset.start
end: reset.end
causes: lock-loss
look:
  - text: "Get the same log with dates"
    on: "{node}"
    command: "journalctl --since '30 days ago' -o short-iso --no-pager"
  - text: "See whether all cluster links work now"
    on: "{node}"
    command: "corosync-cfgtool -n"
    expect: "`connected` for every link of every node."
hold: []
press: []
why: |
  A node with running HA services must renew its lock in the cluster file system. If it cannot for 60 seconds, its watchdog resets
  it. The order of the lines shows that, even where none of them has a date.
not_to_confuse:
  - "A planned reboot, before which the log names the targets of a shutdown."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: a boot follows the expiry
    lines:
      alpha: |
        [ 5120.000000] alpha pmxcfs[1411]: [status] notice: node lost quorum
        [ 5181.000000] alpha watchdog-mux[812]: client watchdog expired - disable watchdog updates
        [    0.000000] alpha kernel: Linux version 6.8.12-9-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC
        [    2.100000] alpha systemd[1]: Started systemd-journald.service - Journal Service.
    expect: {fires: {nodes: [alpha]}}
  - name: a reboot in good order
    lines:
      alpha: |
        [ 5120.000000] alpha pvestatd[1502]: status update time (5.102 seconds)
        [ 5181.000000] alpha systemd[1]: Reached target reboot.target - System Reboot.
        [    0.000000] alpha kernel: Linux version 6.8.12-9-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC
    expect: {could_not_check: true}
  - name: an ordinary day, with dates
    lines:
      alpha: |
        Mar 14 02:00:40 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:14 alpha pvestatd[1502]: status update time (5.102 seconds)
        Mar 14 02:20:00 alpha CRON[2202]: (root) CMD (true)
    expect: {fires: false}
