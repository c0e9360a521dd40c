id: zfs-panic
class: kernel_crash
title: "ZFS on {node} panicked"
summary: "The ZFS module on {node} panicked[[ at {panic.start}]]. After such a panic, I/O to the pool usually hangs until the node is rebooted."
headline:
  subject: "ZFS[[ on {node}]]"
  says: "panicked"
  since: "has panicked at least once"
  now: "is in a panic state"
  reason: "ZFS[[ on {elsewhere}]] panicked"
  consequence: "I/O to the pool usually hangs until the node is rebooted."
course: fault
criticality: high
severity_reason: "I/O to the pool usually hangs until the node is rebooted"
confidence: 0.95
check: "ZFS panic"
component: zfs
per: node
merge: 10m
find:
  - {as: panic, event: zfs_panic, on: same}
diagnose:
  - text: "Review the panic message and the kernel messages before it"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --until {panic.end} -r -n 100 | tac"
avoid:
  - text: "Do not import the pool read-write if the panic recurs on import. Import it read-only and copy the data off first"
fix:
  - text: "Migrate the guests away from {node}, then reboot it to release any threads that hang on the pool"
    aim: restore
    standalone: "Shut down the guests of {node}, then reboot it to release any threads that hang on the pool"
    while: same_boot
prevent:
  - text: "If the fault began with a new kernel, boot the previous kernel once (`proxmox-boot-tool kernel pin` with its version and `--next-boot`, then `proxmox-boot-tool refresh`) and report the bug"
    follows_check: true
why: |
  After a ZFS panic, the pool can appear healthy while I/O to it hangs indefinitely. A clean shutdown can hang as
  well.
not_to_confuse:
  - "A suspended pool, whose devices failed."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_zfs
examples:
  - name: an assertion fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: PANIC at dbuf.c:1234:dbuf_evict_one()
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a pool is suspended
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
