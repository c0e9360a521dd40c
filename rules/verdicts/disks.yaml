# Disks and file systems: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [filesystem_recovery]
  verdict: depends
  when: >-
    It is expected after a crash or a reset, and when a snapshot of a running guest is mounted. On a file system of the
    node, it indicates an unclean shutdown.
  diagnose: [boots, kernel-log]
- kinds: [filesystem_dirty]
  verdict: depends
  when: The flag stays set until fsck clears it, so it matters only if other messages also indicate an unclean shutdown.
  diagnose: [boots]
- kinds: [storage.disk_error]
  where: {what: SATA link down}
  means: The kernel found no disk on a SATA port.
  verdict: depends
  when: >-
    The kernel logs this for every empty port, for example at boot. It is a fault only if a disk should be on that port.
  diagnose: [disks]
- kinds: [storage.disk_error]
  where: {what: hard resetting link}
  means: The kernel reset a SATA link.
  verdict: depends
  when: >-
    An isolated reset can occur when a disk wakes up or is plugged in. It is a fault if it recurs or the disk also
    reports errors.
  diagnose: [kernel-log, smart]
  rules: [disk-errors]
- kinds: [storage.disk_error, storage.disk_lost]
  where: {what: {contains: [disable, Synchronize Cache]}}
  verdict: depends
  when: It is expected only if the disk was unplugged intentionally. Otherwise, the disk or its connection failed.
  diagnose: [disks, kernel-log]
  rules: [disk-vanished]
- kinds: [storage.disk_error]
  where: {what: {contains: FAILED Result}}
  verdict: depends
  when: >-
    It is harmless if the next line names a query, such as one for SMART data. If that line names a read or a write, the
    disk or its connection failed.
  diagnose: [kernel-log, smart]
  rules: [disk-errors]
- kinds: [storage.disk_error, storage.disk_timeout, disk_io_error]
  verdict: trouble
  diagnose: [kernel-log, smart]
  rules: [disk-errors]
- kinds: [storage.disk_lost]
  verdict: trouble
  diagnose: [disks, kernel-log]
  rules: [disk-vanished]
- kinds: [filesystem_readonly, storage.fs_error, storage.fs_unrepaired, filesystem.not_mounted]
  verdict: trouble
  diagnose: [kernel-log, mounts]
  rules: [filesystem-damaged]
- kinds: [filesystem.mount_failed]
  verdict: trouble
  diagnose: [kernel-log, mounts]
  rules: [requirement-unmet]
- signatures: [smartd-silent]
  verdict: depends
  when: It is expected if the disk was removed or does not support SMART. Otherwise, the disk is not responding.
  diagnose: [disks, smart]
- kinds: [disk.health_warning]
  verdict: trouble
  diagnose: [smart, disks]
  rules: [disk-unhealthy]
- kinds: [hardware.controller_error]
  verdict: trouble
  diagnose: [kernel-log, disks]
  rules: [disk-controller-fails]
- signatures: [raid-controller-degraded, lvm-raid-disk-out]
  verdict: trouble
  diagnose: [kernel-log, disks]
  rules: [raid-degraded]
- kinds: [storage.raid_degraded]
  verdict: trouble
  diagnose: [raid, disks]
  rules: [raid-degraded]
- kinds: [storage.device_too_small, storage.table_refused]
  verdict: trouble
  diagnose: [kernel-log, disks]
  rules: [disk-seen-too-small]
- kinds: [storage.device_without_room, storage.nvme_asleep]
  verdict: trouble
  diagnose: [kernel-log, disks]
- kinds: [filesystem.mounted, filesystem_clean, storage.copies_rejoined, storage.device_resized, storage.disk_attached, storage.disk_link_up, storage.disk_query, storage.mount_changed, storage.share_mounted, storage.thin_active, storage.thin_unmonitored]
  verdict: harmless
