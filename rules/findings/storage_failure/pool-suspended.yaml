id: pool-suspended
class: storage_failure
title: "ZFS pool {store.fields.pool}[[ on {node}]] was {store.fields.how}"
summary: "ZFS pool {store.fields.pool}[[ on {node}]] was {store.fields.how}[[ (detected at {store.start})]].[[ Affected devices: {store.fields.devices}.]] In this state, all I/O to the pool hangs or fails.[[ The logs also show delays or failures of {store.fields.blocked}.]][[ The kernel logged a SATA error at about the same time: “{sata.quote}”.]][[ `zpool status` reports {store.fields.data_errors}.]][[ A USB device disconnected at about the same time: “{usb.quote}”.]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: fault
headline:
  subject: "ZFS pool {store.fields.pool}[[ on {node}]]"
  says: "was {store.fields.how}"
  since: "has been {store.fields.how}"
  now: "is {store.fields.how}"
  recovered: "resumed I/O"
  because: "[[{store.fields.unusable} became unusable]]"
  consequence: "[[A USB device disconnected from {usb.node} at about that time.]][[ The SATA link of {link.fields.port} went down at about that time.]][[ So did that of {other.fields.port}.]]"
  reason: "ZFS pool {store.fields.pool}[[ on {elsewhere}]] was {store.fields.how}"
phrases:
  store.fields.how: {faulted: "faulted or unavailable"}
impact: {effect: unknown, text: "Disk on the failed pool"}
check:
  name: "Suspended or faulted ZFS pools"
  outputs: [zpool_status]
component: zfs
criticality: catastrophic
severity_reason: "all I/O to the pool hangs or fails"
confidence: 0.96
per: node
merge: 10m
find:
  - {as: store, state: storage.offline, where: {kind: [zfs, zfspool], how: [suspended, faulted]}, on: same}
  - {as: usb, event: hardware.usb_gone, on: same, between: [store.start - 1m, store.start + 10s], optional: true}
  - {as: sata, event: storage.disk_error, where: {port: {contains: ata}}, on: same, between: [store.start - 1m, store.start + 10s], optional: true}
  - {as: link, event: storage.disk_error, where: {what: SATA link down}, on: same, between: [store.start - 1m, store.start + 10s], optional: true}
  - {as: other, event: storage.disk_error, where: {what: SATA link down, port: {not: "{link.fields.port}"}}, on: same, between: [link.at, store.start + 10s], optional: true}
causes:
  - name: disk
    cause: hardware
    prior: 0.3
    for:
      - {weight: 2.0, because: "a disk of the node had I/O errors", state: disk.failing, dependency: true, on: same}
      - {weight: 2.0, because: "`zpool status` shows a failed or missing device", snapshot: zpool_status, rows: {state: [FAULTED, UNAVAIL, REMOVED]}, on: same}
      - {weight: 1.5, because: "a USB device of the node disconnected", event: hardware.usb_gone, on: same, between: [store.start - 1m, store.start + 10s]}
    decided_by: "the output of `smartctl -a` for each disk of the pool, and the cables and controller of any missing disk"
  - name: path
    cause: storage_stall
    prior: 0.0
    for:
      - {weight: 3.0, because: "the node lost an iSCSI session or all paths to a storage", event: [storage.iscsi_down, storage.iscsi_lost, storage.all_paths_down], on: same}
    decided_by: "whether the devices are attached through iSCSI, a USB bridge or a controller that was reset"
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check which devices of the pool are faulted or missing"
    on: "{node}"
    command: "timeout -k 5 20 zpool status -v[[; journalctl _TRANSPORT=kernel --since {store.start} --no-pager | head -n 100]]"
avoid:
  - text: "Do not export or force-import the pool or reboot {node} until the devices are available again, because pending writes are held only in memory"
fix:
  - text: "Restore access to the faulted or missing devices, then resume the pool with `zpool clear`"
    aim: restore
    on: "{node}"
    command: "zpool clear {store.fields.pool}"
    caution: "Run this only when `zpool status` finds all devices. If one is missing, the pool is suspended again, and pending writes can be lost."
    while: lasting
prevent:
  - text: "If pool {store.fields.pool} has no redundancy, rebuild it as a mirror or RAIDZ. Set up SMART and ZED email alerts, so that a failing disk is replaced in time"
    cause: hardware
why: |
  A suspended pool blocks every process that accesses it, including `zfs` and pvestatd. On a node with HA, this can
  trigger a watchdog reset. A pool without redundancy fails when any one of its disks fails.
not_to_confuse:
  - "The date of the last scrub or resilver in `zpool status`, which does not indicate when the failure occurred."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_zfs
examples:
  - name: the kernel suspends it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a dump shows it, and tells no time
    files:
      alpha/zpool.txt: |2
          pool: tank
         state: SUSPENDED
        status: One or more devices are faulted in response to IO failures.
          scan: resilvered 0B in 00:00:00 with 0 errors on Mon Sep  1 13:03:19 2025
        config:

                NAME        STATE     READ WRITE CKSUM
                tank        UNAVAIL      0     0     0  insufficient replicas
                  sdb       ONLINE       0     0     0
                  sdc       FAULTED      8   126     0  too many errors

        errors: List of errors unavailable: pool I/O is currently suspended
    expect: {fires: {nodes: [alpha], cause: hardware}}
  - name: a healthy pool
    files:
      alpha/zpool.txt: |2
          pool: tank
         state: ONLINE
          scan: scrub repaired 0B in 00:10:00 with 0 errors on Sun Mar  8 00:34:01 2026
        config:

                NAME        STATE     READ WRITE CKSUM
                tank        ONLINE       0     0     0
                  sdb       ONLINE       0     0     0

        errors: No known data errors
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
