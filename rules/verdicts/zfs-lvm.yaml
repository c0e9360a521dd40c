# ZFS and LVM: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [zfs_pool_suspended, storage.pool_suspended]
  verdict: trouble
  diagnose: [pools, kernel-log]
  rules: [pool-suspended]
- kinds: [storage.pool_resumed]
  verdict: depends
  when: It is good news if all devices are back. The pool is suspended again if the I/O errors continue.
  diagnose: [pools]
  rules: [pool-suspended]
- kinds: [zfs_panic, storage.zfs_not_loaded]
  verdict: trouble
  diagnose: [kernel-log, versions]
- kinds: [zfs_deadman, storage.zed_event]
  where: {class: {contains: statechange}, vdev_state: ONLINE}
  means: A device of a ZFS pool is online.
  verdict: harmless
- kinds: [zfs_deadman, storage.zed_event]
  where: {class: {contains: statechange}, vdev_state: OFFLINE}
  means: A device of a ZFS pool was taken offline.
  verdict: depends
  when: >-
    It is expected if an administrator took the device offline. The pool has less redundancy until the device is back.
  diagnose: [pools]
  rules: [pool-degraded]
- kinds: [zfs_deadman, storage.zed_event]
  where: {class: {contains: [statechange, removed]}}
  means: The state of a device in a ZFS pool changed, for example because the device failed or disappeared.
  verdict: trouble
  diagnose: [pools]
  rules: [pool-degraded]
- kinds: [zfs_deadman, storage.zed_event]
  where: {class: {contains: delay}}
  means: An I/O request to a device of a ZFS pool was slow.
  verdict: depends
  when: An isolated delay can occur under heavy load. Recurring delays on one device indicate that it is failing.
  diagnose: [pools, load]
  rules: [disk-slows-pool]
- kinds: [zfs_deadman, storage.zed_event]
  where: {class: {contains: deadman}}
  means: An I/O request to a ZFS pool has been hanging for minutes.
  verdict: trouble
  diagnose: [pools, blocked]
- kinds: [storage.zed_event]
  where: {class: {contains: resilver}}
  means: A resilver of a ZFS pool started or finished.
  verdict: depends
  when: It is expected after a disk was replaced or added. Otherwise, a disk had dropped out of the pool.
  diagnose: [pools]
- kinds: [zfs_deadman]
  signatures: [zed-event]
  means: ZFS reported an I/O, checksum or data error in a pool.
  verdict: trouble
  diagnose: [pools, kernel-log]
- signatures: [zed-everyday]
  where: {class: {contains: [vdev., fail, error, corrupt, zpool, log_replay, authentication]}}
  means: ZFS reported an event that can indicate a problem with a pool or one of its devices.
  verdict: depends
  when: It is harmless only if the pool is online and has no errors.
  diagnose: [pools]
- kinds: [storage.dataset_missing]
  verdict: trouble
  diagnose: [pools, datasets]
  rules: [pool-missing, volume-not-found]
- kinds: [storage.zfs_error, storage.dataset_busy]
  verdict: trouble
  diagnose: [pools, datasets]
- kinds: [storage.mount_refused]
  verdict: trouble
  diagnose: [pools, datasets]
  rules: [storage-offline]
- kinds: [storage.pool_missing, storage.pool_foreign]
  verdict: trouble
  diagnose: [pools, disks]
  rules: [pool-missing]
- kinds: [storage.import_failed]
  verdict: depends
  when: It is harmless if the pool was imported in another way, or was removed intentionally.
  diagnose: [pools, disks]
  rules: [base-service-failed]
- signatures: [thin-lowwater]
  means: A thin pool reached its low water mark, which prompts LVM to check its usage.
  verdict: depends
  when: It is harmless if the pool still has enough free space. Writes stop once the pool is full.
  diagnose: [lvm]
  rules: [thin-pool-full]
- kinds: [storage.thin_filling]
  where: {percent: {below: 90}}
  verdict: depends
  when: The pool still accepts writes at this level. It needs more space if its usage keeps growing.
  diagnose: [lvm]
  rules: [thin-pool-full]
- signatures: [thin-readonly]
  where: {mode: write}
  means: A thin pool returned to normal write mode.
  verdict: harmless
- signatures: [thin-readonly]
  means: A thin pool switched to read-only or failure mode because it is full or damaged.
  verdict: trouble
  diagnose: [lvm, kernel-log]
  rules: [thin-pool-full]
- kinds: [storage.thin_filling, storage.thin_full]
  verdict: trouble
  diagnose: [lvm]
  rules: [thin-pool-full]
- kinds: [storage.thin_metadata_full]
  verdict: trouble
  diagnose: [lvm, kernel-log]
  rules: [thin-pool-metadata-full]
- kinds: [storage.thin_damaged]
  verdict: trouble
  diagnose: [lvm, kernel-log]
  rules: [thin-pool-damaged]
- kinds: [storage.snapshot_lost]
  verdict: trouble
  diagnose: [lvm, kernel-log]
- kinds: [storage.lvm_disk_missing]
  verdict: trouble
  diagnose: [volume-groups, disks]
  rules: [volume-group-incomplete]
- kinds: [storage.vg_twice]
  verdict: trouble
  diagnose: [volume-groups, disks]
  rules: [volume-group-twice]
- kinds: [storage.vg_missing]
  verdict: trouble
  diagnose: [volume-groups, disks]
  rules: [storage-offline]
- kinds: [storage.zed_event]
  verdict: harmless
