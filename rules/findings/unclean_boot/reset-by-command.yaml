id: reset-by-command
class: unclean_boot
title: "{node} was forced down by `{typed.fields.command}`"
summary: "{typed.fields.user} ran `{typed.fields.command}` on {node}[[ at {typed.at}]]. This command stops the machine without shutting down its guests and services.[[ The node booted again at about {end.end}.]]"
headline:
  says: "was forced down by `{typed.fields.command}`"
  many: "were forced down by reboot or power-off commands"
  reason: "`{typed.fields.command}` forced the node[[ {elsewhere}]] down"
course: event
criticality: high
severity_reason: "a node stopped without a clean shutdown, which can lose unwritten data"
check: "Forced reboot command"
per: node
find:
  - {as: end, verdict: boot-end, is: [reset]}
  - {as: typed, event: forced_reboot_typed, on: same, between: [end.start - 1m, end.end], pick: last}
proof: [typed, end]
causes:
  - name: operator
    cause: operator
    prior: 0.0
    for:
      - {weight: 3.0, stated: true, because: "a forced reboot, a forced power-off or a SysRq reset was logged", event: [forced_reboot_typed, sysrq_reboot], on: same, between: [end.start - 1m, end.end]}
    decided_by: "the login records of the node"
  - {name: unknown, cause: unknown, prior: -1.0, decided_by: "the shell history of the node"}
diagnose:
  - text: "Check the ZFS pools on {node}"
    on: "{node}"
    command: "timeout -k 5 20 zpool status -x"
    expect: "`all pools are healthy`, or `no pools available` on a node without ZFS."
fix:
  - text: "Check the file systems and databases of any guests that were running on {node}"
    aim: protect_data
prevent:
  - text: "Reboot with `systemctl reboot`, which stops guests and services first. Force a reboot only if that hangs"
why: |
  `reboot -f` and similar commands skip the shutdown, so guests, databases and file systems can lose unwritten data.
  HA treats the node as failed and recovers its guests after about two minutes.
not_to_confuse:
  - "A watchdog reset. The HA manager logs `fence` and `acknowledged` in both cases."
references:
  - https://www.freedesktop.org/software/systemd/man/latest/systemctl.html
examples:
  - name: somebody typed reboot -f through sudo
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/home/admin ; USER=root ; COMMAND=/usr/sbin/reboot -f
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:31 alpha kernel: [    3.100000] EXT4-fs (dm-1): recovery complete
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha], cause: operator}}
  - name: an ordered reboot, typed as well
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/home/admin ; USER=root ; COMMAND=/usr/sbin/reboot
        Mar 14 02:12:11 alpha systemd-logind[702]: System is rebooting.
        Mar 14 02:12:20 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
  - name: the log ends with the command
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/home/admin ; USER=root ; COMMAND=/usr/sbin/reboot -f
    expect: {could_not_check: true}
