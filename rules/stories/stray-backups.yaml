id: stray-backups
title: Backups filled the root file system
rules: backups-on-system-disk
facts: stray_backups
sentences:
  - role: trigger
    text: "{creator.at}, {creator} created the backup job {job} for storage {storages}."
  - text: "Without a disk at {stray.fields.mount}, the backups to storage {storages} were written to the root file system."
    topic: explanation
  - text:
      - "{failure.at}, {failure}."
      - "{failure}."
    topic: failure
    covers: file-system-full
  - role: effect
    text: "{blocked.at}, pmxcfs could not write its database. It then refuses all changes to /etc/pve until it is restarted."
    covers: cfs-lock-timeout
  - role: effect
    text: "{missed.at}, {missed}."
  - role: effect
    text: "The backup job {job} is now disabled, so it creates no backups."
    when: is_disabled
    topic: explanation
examples:
  - name: the disk was unmounted
    lines:
      alpha: |
        Mar 14 01:00:00 alpha systemd[1]: Unmounted mnt-backup.mount - /mnt/backup.
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvescheduler[2524]: INFO: starting new backup job: vzdump 101 --mode snapshot --quiet 1 --storage backup
        Mar 14 02:13:07 alpha pmxcfs[1411]: [database] crit: commit transaction failed: database or disk is full#010
    files:
      alpha/etc/pve/storage.cfg: "dir: backup\n\tpath /mnt/backup\n\tcontent backup\n"
    expect: {says: [Without a disk at /mnt/backup, pmxcfs could not write], never: [created, disabled]}
