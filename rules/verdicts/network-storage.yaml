# Network storage and Ceph: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- signatures: [st-rados-failed, st-rbd-output]
  verdict: trouble
  diagnose: [ceph, storage-keys, storage-conf]
- kinds:
    - storage.offline
    - storage.unreachable
    - storage.not_mounted
    - storage.mount_failed
    - storage.rbd_error
    - storage.plugin_error
    - storage.mount_killed
  verdict: trouble
  diagnose: [storages, storage-conf]
  rules: [storage-offline]
- kinds: [storage.pbs_error]
  verdict: trouble
  diagnose: [storages, storage-conf]
  rules: [backup-server-offline, backup-server-backs-up-itself]
- kinds: [storage.full]
  verdict: trouble
  diagnose: [storages, volume-groups]
- kinds: [storage.deactivate_failed, task.disk_left, guest.volume_missing]
  verdict: trouble
  diagnose: [storages, failed-tasks]
- kinds: [config.setting_ignored]
  verdict: trouble
  diagnose: [journal]
- kinds: [storage.type_unknown, guest.storage_disabled]
  verdict: trouble
  diagnose: [storage-conf]
- kinds: [guest.storage_not_on_node, guest.storage_undefined]
  verdict: trouble
  diagnose: [storage-conf]
  rules: [volume-not-found]
- kinds: [storage.nfs_down, storage.nfs_stale, storage.cifs_down]
  verdict: trouble
  diagnose: [storages, blocked]
  rules: [nas-not-responding]
- kinds: [storage.smb_error]
  verdict: trouble
  diagnose: [storages]
  rules: [storage-refuses-login]
- kinds: [storage.nfs_files_replaced]
  verdict: depends
  when: Some servers cause it while files are moved. If the storage has become unusable, it must be mounted again.
  diagnose: [storages]
  rules: [storage-offline]
- kinds: [storage.ceph_key_refused]
  verdict: trouble
  diagnose: [storages]
  rules: [ceph-key-refused]
- kinds: [storage.iscsi_down, storage.iscsi_lost, storage.iscsi_connect_failed]
  verdict: trouble
  diagnose: [iscsi, paths]
  rules: [iscsi-lost]
- kinds: [storage.iscsi_first_retry]
  verdict: depends
  when: Isolated retries are harmless. Many of them indicate an overloaded target or a queue that is too short.
  diagnose: [iscsi]
- kinds: [storage.iscsi_no_allocation_status]
  verdict: depends
  when: It is harmless unless reads or writes also fail, because QEMU then treats the blocks as allocated.
  diagnose: [iscsi]
- kinds: [storage.paths_remaining]
  where: {count: "0"}
  means: A multipath device has no active path left.
  verdict: depends
  when: It is expected only if the LUN was deleted. Otherwise, all I/O to the device is blocked or fails.
  diagnose: [paths]
  rules: [san-lost]
- kinds: [storage.paths_remaining]
  verdict: depends
  when: It is harmless if the number equals the number of configured paths. A lower number means that a path is down.
  diagnose: [paths]
  rules: [path-lost]
- kinds: [storage.path_failed]
  verdict: depends
  when: >-
    It is expected if the LUN was deleted or the storage is under maintenance. Otherwise, the device has lost a path.
  diagnose: [paths]
  rules: [path-lost]
- kinds: [storage.all_paths_down, storage.fc_lost]
  verdict: trouble
  diagnose: [paths, kernel-log]
  rules: [san-lost]
- kinds: [storage.network_disk_lost]
  verdict: trouble
  diagnose: [kernel-log, storages]
  rules: [storage-offline]
- kinds: [storage.copies_apart]
  verdict: trouble
  diagnose: [kernel-log, storages]
  rules: [drbd-copies-apart]
- kinds: [storage.ceph_down]
  verdict: depends
  when: >-
    It is expected when a Ceph daemon or its node restarts, and the client then reconnects. If it continues, Ceph is
    unreachable.
  diagnose: [ceph]
  rules: [ceph-unreachable]
- kinds: [storage.ceph_osd]
  verdict: depends
  when: It also occurs in normal operation. It matters only if Ceph is unhealthy or a storage is offline at that time.
  diagnose: [ceph]
- kinds: [storage.ceph_osd_away, storage.ceph_daemon_down]
  verdict: depends
  when: It is expected while the daemon or its node is restarted intentionally. Otherwise, the daemon or its network failed.
  diagnose: [ceph, osds]
  rules: [ceph-unhealthy]
- kinds: [storage.ceph_flags_of_part]
  verdict: depends
  when: It is expected during maintenance. A forgotten `noout` keeps Ceph from rebuilding the data of an OSD that fails.
  diagnose: [ceph, osds]
  rules: [ceph-told-not-to-heal]
- kinds: [storage.ceph_health]
  where: {code: [OSDMAP_FLAGS, OSD_DOWN, OSD_HOST_DOWN, MON_DOWN, PG_DEGRADED]}
  verdict: depends
  when: >-
    It is expected during planned maintenance if it clears afterward. Otherwise, Ceph has lost redundancy or may not
    restore it.
  diagnose: [ceph, osds]
  rules: [ceph-unhealthy]
- kinds:
    - storage.ceph_health
    - storage.ceph_osd_unheard
    - storage.ceph_osd_failed
    - storage.ceph_osd_slow
    - storage.ceph_mon_alone
    - storage.ceph_mon_damaged
  verdict: trouble
  diagnose: [ceph, osds]
  rules: [ceph-unhealthy]
- kinds: [storage.ceph_daemon_refused]
  verdict: trouble
  diagnose: [ceph]
  rules: [daemon-start-limit]
- kinds: [storage.ceph_osd_damaged, storage.ceph_database_corrupt]
  verdict: trouble
  diagnose: [ceph, osds]
  rules: [ceph-osd-store-unusable]
- kinds: [storage.ceph_mon_no_space]
  verdict: trouble
  diagnose: [space, ceph]
- kinds:
    - storage.nfs_up
    - storage.iscsi_up
    - storage.path_restored
    - storage.paths_back
    - storage.lun_deleted
    - storage.fc_back
    - storage.ceph_healthy
    - storage.ceph_mon_quorum
    - storage.ceph_session_established
  verdict: harmless
