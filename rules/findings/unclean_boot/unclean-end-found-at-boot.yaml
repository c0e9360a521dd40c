id: unclean-end-found-at-boot
class: unclean_boot
title: "{nodes} booted after an unclean shutdown"
summary: "The log of {nodes} begins with a boot[[ at {boot.start}]] that shows signs of an unclean shutdown ({boot.fields.signs}). No log of the previous boot shows when or why it ended."
headline:
  says: "booted after an unclean shutdown"
  reason: "the node[[ {elsewhere}]] went down unexpectedly"
check:
  name: "Unclean shutdown before the first logged boot"
  fallback: true
course: event
criticality: high
severity_reason: "a node stopped without a clean shutdown, which can lose unwritten data"
confidence: 0.85
per: node
merge: {within: 5m, on: any}
find:
  - {as: boot, state: node.first_boot, where: {manner: unclean}, on: same}
  - {as: unheard, absence: {state: node.unreachable, where: {manner: vanished, meanwhile: restarted}, on: same, between: [boot.start, boot.start]}, coverage: best_effort}
causes:
  - {name: unknown, cause: unknown, prior: 0.0, asks_for: node_log, decided_by: "the node's own journal of the previous boot (`journalctl -b -1`)"}
diagnose:
  - text: "Review the end of the previous boot of {node}"
    on: "{node}"
    command: "journalctl --until {boot.start} -r -n 200 | tac"
  - text: "If {node} has a BMC, save its event log and check it for power, temperature, hardware and reset events"
avoid: []
fix: []
why: |
  A shutdown closes the journal and unmounts all file systems. If the next boot finds them open, the node crashed, was
  reset or lost power. Only the log of the previous boot or the BMC can show which.
not_to_confuse:
  - "The recovery of a single file system whose disk or container had failed, which also follows a clean shutdown."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: the first boot finds the system journal open
    lines:
      alpha: |
        Mar 14 02:21:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:21:32 alpha systemd-journald[311]: File /var/log/journal/6204cbff/system.journal corrupted or uncleanly shut down, renaming and replacing.
        Mar 14 02:21:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the root file system is recovered
    lines:
      alpha: |
        Mar 14 02:21:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:21:31 alpha kernel: [    3.000000] EXT4-fs (dm-1): INFO: recovery required on readonly filesystem
        Mar 14 02:21:31 alpha kernel: [    3.100000] EXT4-fs (dm-1): recovery complete
        Mar 14 02:21:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: two file systems are recovered
    lines:
      alpha: |
        Mar 14 02:21:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:21:33 alpha systemd-fsck[233]: /dev/sdb1: recovering journal
        Mar 14 02:22:10 alpha kernel: [   40.100000] EXT4-fs (dm-8): recovery complete
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: one data disk is recovered, and the journal of a user was open
    lines:
      alpha: |
        Mar 14 02:21:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:21:31 alpha kernel: [    3.000000] EXT4-fs (dm-1): orphan cleanup on readonly fs
        Mar 14 02:21:33 alpha systemd-fsck[233]: /dev/sdb1: recovering journal
        Mar 14 02:21:50 alpha systemd-journald[311]: File /var/log/journal/6204cbff/user-1000.journal corrupted or uncleanly shut down, renaming and replacing.
    expect: {fires: false}
  - name: the previous boot is in the log
    lines:
      alpha: |
        Mar 14 02:12:00 alpha CRON[2203]: (root) CMD (true)
        Mar 14 02:21:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:21:32 alpha systemd-journald[311]: File /var/log/journal/6204cbff/system.journal corrupted or uncleanly shut down, renaming and replacing.
    expect: {fires: false}
  - name: only one unrelated line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
