id: leftover-lost-writes
stage: leftovers
goal: Check the file system and the data of {name}, which lost writes.
goal_many: Check the file systems and the data of {subjects}, which lost writes.
cautions:
  - Do not check a file system while it is mounted or while the storage below it is full or failing, because that can destroy data.
tested: {extent: none, limits: "No file system with lost writes was checked in the lab."}
steps:
  - role: check
    text: Check that the storage works and has free space.
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
    expect: The storage is `active` and not full.
    otherwise: Stop, and repair the storage first.
  - role: protect
    text: Back up {name}, and keep the backups from before the outage.
  - role: change
    text: Shut down {name} in a maintenance window, run {checks}, and start it again. Exit code 1 means that errors were corrected, although `pct` calls it a failure.
    acts: [restart guest]
    when: vmid
    risks: data_loss
  - role: change
    text: Unmount {name} in a maintenance window, and check its file system even if that is marked clean. For ext4, use `e2fsck -f`.
    unless: vmid
    risks: data_loss
  - role: verify
    text: Verify the databases and the files that were written during the outage. A file system check does not detect missing contents.
    expect: The applications report no damaged data.
    otherwise: Restore only the damaged data from a backup. A restore over a whole guest would also delete its intact newer data.
examples:
  - name: a full pool rejected writes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: device-mapper: thin: 253:4: switching pool to out-of-data-space (error IO) mode
        Mar 14 02:14:00 alpha kernel: JBD2: Detected IO errors while flushing file data on dm-9-8
        Mar 14 02:30:00 alpha kernel: device-mapper: thin: 253:4: switching pool to write mode
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [/dev/dm-9], never: [pct fsck]}
