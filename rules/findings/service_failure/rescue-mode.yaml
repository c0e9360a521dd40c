id: rescue-mode
class: service_failure
title: "{node} entered rescue mode"
summary: "{node} entered rescue mode[[ at {rescue.start}]], which an administrator normally requests. This mode provides a shell at the console, without cluster services or guests.[[ The node completed a normal boot at {normal.start}.]]"
check: "Boots into rescue mode"
course: fault
headline:
  says: "was in rescue mode"
  many: "were in rescue mode"
  since: "has been in rescue mode"
  since_many: "have been in rescue mode"
  now: "is in rescue mode"
  now_many: "are in rescue mode"
  recovered: "completed a normal boot"
  consequence: "Neither cluster services nor guests run in this mode."
  reason: "the node[[ {elsewhere}]] entered rescue mode"
criticality: medium
severity_reason: "a node in rescue mode runs neither cluster services nor guests"
confidence: 0.95
per: node
merge: 10m
find:
  - {as: rescue, event: boot.rescue_mode, on: same}
  - {as: normal, event: boot_target_multiuser, on: same, between: [rescue.start + 2s, rescue.start + 7d], pick: first, optional: true}
end: normal.start
# The span can include a reboot, so the report gives no duration.
intermittent: true
diagnose:
  - text: "Check whether the kernel command line contains `single`, `rescue` or `1`"
    on: "the console of {node}"
    command: "cat /proc/cmdline; systemctl list-units --type=target --no-pager"
avoid: []
fix:
  - text: "Continue the normal boot"
    aim: restore
    on: "the console of {node}"
    command: "systemctl default"
    while: lasting
    caution: "This also starts the cluster services and the guests."
why: |
  The other nodes treat a node in rescue mode as offline. It stays in this mode until an administrator continues the
  boot or reboots it.
not_to_confuse:
  - "Emergency mode, which a node enters automatically when a file system is missing."
references:
  - https://www.freedesktop.org/software/systemd/man/latest/systemd.special.html
examples:
  - name: started with single on the command line
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:00:21 alpha systemd[1]: Reached target rescue.target - Rescue Mode.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a normal start
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:00:21 alpha systemd[1]: Reached target multi-user.target - Multi-User System.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
