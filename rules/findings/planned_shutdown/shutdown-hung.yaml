id: shutdown-hung
class: planned_shutdown
title: "{node} hung during a requested shutdown"
summary: "A requested {hung.fields.by} of {node}[[ began at {asked.start} and]] did not finish. The last record of that boot is from {hung.start}[[, and {hung.fields.unit} had not stopped in time]]. {hung.fields.reset_by} at {hung.end}."
headline:
  says: "hung during a requested {hung.fields.by}"
  consequence: "[[The unit {hung.fields.unit} did not stop in time.]]"
  reason: "the node[[ {elsewhere}]] hung during a requested {hung.fields.by}"
phrases:
  hung.fields.by: {unknown: "shutdown", poweroff: "shutdown", kexec: "reboot"}
  hung.fields.reset_by:
    "": "It booted again"
    watchdog: "Its BMC recorded a reset by the hardware watchdog"
    hand: "Its BMC recorded a manual reset or power cycle"
course: event
criticality: medium
severity_reason: "a requested shutdown did not finish, which prolonged the downtime"
confidence: 0.9
check: "Hang during a shutdown"
per: node
find:
  - {as: hung, state: node.hung, on: same}
  - {as: asked, state: node.stopping, on: same, between: [hung.start, hung.start], optional: true}
start: asked.start
end: hung.end
diagnose:
  - text: "Check which units had not stopped when the log of {node} ended"
    on: "{node}"
    command: "journalctl --until {hung.end} -r -n 100 | tac"
    expect: "a unit that `timed out`. This is usually a mount whose server does not respond."
avoid: []
fix: []
prevent:
  - text: "Prevent an unreachable share from blocking the shutdown. Stop its guests and unmount it before its server goes down"
    on: "{node}"
    where: {unit: {contains: ".mount"}}
why: |
  A shutdown waits for each unit to stop. If a unit hangs, the node may need a reset, and unwritten data on a hung
  mount can be lost.
not_to_confuse:
  - "Fencing. In a planned shutdown, HA closes its watchdog first."
  - "A node that completed its shutdown and stayed powered off for a while."
references:
  - https://www.freedesktop.org/software/systemd/man/latest/systemd-system.conf.html
examples:
  - name: a share does not let go, and somebody resets the node
    files:
      alpha/ipmi-sel.txt: |
        1 | 03/14/2026 | 02:40:22 | System Boot Initiated #0x5a | Initiated by hard reset | Asserted
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
        Mar 14 02:12:10 alpha corosync[974]:   [MAIN  ] Corosync Cluster Engine exiting normally
        Mar 14 02:13:40 alpha systemd[1]: mnt-pve-nas.mount: Unmounting timed out. Terminating.
        Mar 14 02:16:40 alpha systemd[1]: mnt-pve-nas.mount: Mount process still around after SIGKILL. Ignoring.
        Mar 14 02:41:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:41:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the hardware watchdog ends it
    files:
      alpha/ipmi-sel.txt: |
        1 | 03/14/2026 | 02:22:22 | Watchdog2 #0x03 | Hard reset | Asserted
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
        Mar 14 02:12:10 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:12:10 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:24:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:24:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha]}}
  - name: a machine that records each start as a reset
    files:
      alpha/ipmi-sel.txt: |
        1 | 03/14/2026 | 02:12:50 | System Boot Initiated #0x5a | Initiated by hard reset | Asserted
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
        Mar 14 02:12:10 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:12:10 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
  - name: only the new boot is in the log
    lines:
      alpha: |
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {could_not_check: true}
