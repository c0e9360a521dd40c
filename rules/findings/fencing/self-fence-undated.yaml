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
diagnose:
  - text: "Export the journal of {node} with full timestamps"
    on: "{node}"
    command: "journalctl --since '30 days ago' -o short-iso --no-pager"
  - text: "Check the corosync links on {node}"
    on: "{node}"
    command: "corosync-cfgtool -n"
    expect: "every link shows `connected`. Any other state means the fault persists."
avoid: []
fix: []
why: |
  A node with active HA services must keep renewing its lock in pmxcfs (/etc/pve). If it fails to do so for 60
  seconds, its watchdog resets it.
not_to_confuse:
  - "A planned reboot, which is preceded by shutdown messages."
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
  - name: the node was rebooted cleanly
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
