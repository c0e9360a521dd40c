id: diverged-replica
title: A replica has diverged from its source
rules: [no-common-snapshot, replica-diverged]
facts: replication
sentences:
  - text: "{restored.at}, {guests} was restored from a backup."
    link: restored from a backup
  - text: "The restore gave it new disks without snapshots, while the replica of its earlier disks remained[[ on {target}]]."
    when: restored
  - text:
      - {text: "{volumes.at}, job {job} found no common snapshot of {volumes} on the source and the replica.", when: is_first}
      - "{failure.at}, {failure}[[{reason}]]."
      - "{failure}[[{reason}]]."
    link: [no common snapshot, unusable]
    covers: [replica-diverged, no-common-snapshot, job-failing-by-state]
    topic: failure
  - text: "Replication sends only the changes since a common snapshot, so without one it cannot update the replica."
    topic: explanation
  - role: effect
    text: "Retries do not clear this error. Until the replica is resynchronized, a failover would lose all changes since the last successful sync."
    when: is_ongoing
  - role: effect
    text: "The earlier replica is still on {set_aside_on} as {set_aside}. It uses space until you destroy it, so check first that its data is not needed."
    link: earlier replica
examples:
  - name: the job finds no common snapshot
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-101-disk-0
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect:
      says: ["At 02:13:07, job 101-0 found no common snapshot of local-zfs:vm-101-disk-0", sends only the changes]
      never: working again
