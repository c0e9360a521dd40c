# Storage activation: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- signatures: [st-iscsi-scan]
  verdict: trouble
  diagnose: [iscsi, storages]
- signatures: [st-server-unresolved]
  verdict: trouble
  diagnose: [hosts, storage-conf]
- signatures: [st-rbd-pool-unlisted]
  verdict: trouble
  diagnose: [ceph, storage-conf]
- signatures: [st-package-missing]
  verdict: trouble
  diagnose: [versions, storage-conf]
- signatures: [st-plugin-not-loaded]
  verdict: trouble
  diagnose: [storages, versions]
- signatures: [st-key-unusable]
  verdict: trouble
  diagnose: [storage-keys, storage-conf]
- signatures: [st-definition-invalid]
  verdict: trouble
  diagnose: [storage-conf]
- signatures: [st-other-file-system]
  verdict: trouble
  diagnose: [mounts, storage-conf]
- signatures: [st-target-not-configured]
  verdict: trouble
  diagnose: [storage-conf, iscsi]
- signatures: [st-rbd-image]
  verdict: trouble
  diagnose: [ceph, kernel-log]
- signatures: [st-lun-missing]
  verdict: trouble
  diagnose: [iscsi, storages]
- signatures: [st-lv-not-refreshed]
  verdict: trouble
  diagnose: [lvm, volume-groups]
- signatures: [st-image-unreadable]
  verdict: trouble
  diagnose: [storages, kernel-log]
- signatures: [st-snapshot-chain]
  verdict: trouble
  diagnose: [failed-tasks, storages]
- signatures: [st-image-missing]
  verdict: trouble
  diagnose: [storages, mounts]
- signatures: [st-volume-change-failed]
  verdict: trouble
  diagnose: [failed-tasks, storages]
- kinds: [storage.content_directory_failed]
  verdict: trouble
  diagnose: [storages, mounts]
- kinds: [storage.setup_error]
  verdict: trouble
  diagnose: [storages, storage-conf]
- kinds: [storage.volume_error]
  verdict: trouble
  diagnose: [storages, failed-tasks]
- kinds: [storage.mountpoint_differs]
  verdict: depends
  when: It is harmless for VM disks. Containers on this storage cannot find their volumes under the configured path.
  diagnose: [storage-conf, datasets]
- kinds: [storage.ceph_setting_ignored]
  verdict: depends
  when: It is harmless if the storage is active and does not need the ignored setting.
  diagnose: [storages, storage-conf]
