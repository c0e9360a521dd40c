id: zfs-not-loaded
class: service_failure
title: "The ZFS kernel module[[ on {node}]] was not loaded"
summary: "The ZFS kernel module[[ on {node}]] was not loaded[[ at {missing.start}]]: “{missing.quote}”. ZFS pools and the guests stored on them are unavailable without it."
check: "Errors about a missing ZFS kernel module"
component: zfs
course: fault
headline:
  subject: "The ZFS kernel module[[ on {node}]]"
  says: "was not loaded"
  since: "has not been loaded"
  now: "is not loaded"
  consequence: "ZFS pools and the guests stored on them are unavailable without it."
  reason: "the ZFS module[[ on {elsewhere}]] was not loaded"
criticality: high
severity_reason: "ZFS pools are unavailable without the kernel module"
confidence: 0.9
per: node
merge: 1d
find:
  - {as: missing, event: storage.zfs_not_loaded, on: same}
causes:
  - {name: configuration, cause: configuration, prior: 1.0, decided_by: "the running kernel against the installed kernel packages"}
diagnose:
  - text: "Check which kernel is running and which kernels are installed"
    on: "{node}"
    command: "uname -r && proxmox-boot-tool kernel list"
    expect: "the running kernel ends in `-pve`. These kernels include ZFS."
avoid:
  - text: "Do not create a new pool. A missing kernel module does not damage the existing pools"
fix:
  - text: "Boot {node} into a Proxmox VE kernel from the boot menu, then check that the pools are imported"
    aim: restore
why: |
  Proxmox VE kernels include the ZFS module. It can be missing with a Debian kernel or after an interrupted upgrade.
not_to_confuse:
  - "A pool that is not imported while ZFS itself works."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_zfs
examples:
  - name: no memory for it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: ZFS: Failed to Load ZFS Filesystem v2.3.1-pve1, rc = -12
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: it is loaded
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: ZFS: Loaded module v2.3.1-pve1, ZFS pool version 5000, ZFS filesystem version 5
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
