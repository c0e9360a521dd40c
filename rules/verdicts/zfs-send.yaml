# The verdicts for syncoid, znapzend and `zfs send`.
- kinds: [zfs_send.diverged]
  verdict: trouble
  diagnose: [snapshots]
  rules: [zfs-send-diverged]
- signatures: [syncoid.target-busy]
  verdict: depends
  when: It is harmless if a later run updates the replica.
  diagnose: [snapshots]
  rules: [zfs-send-failed]
- kinds: [zfs_send.failed, zfs_send.run_failed]
  verdict: trouble
  diagnose: [snapshots]
  rules: [zfs-send-failed]
- kinds: [zfs_send.started, zfs_send.finished, zfs_send.command]
  verdict: harmless
