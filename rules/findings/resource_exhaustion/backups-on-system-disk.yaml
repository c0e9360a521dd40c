id: backups-on-system-disk
class: resource_exhaustion
title: "Backups filled the system disk of {node} because nothing was mounted at {stray.fields.mount}"
summary: "The root file system of {node} filled up[[ (logged at {stray.start})]]. Storage {stray.fields.storage} writes its backups to {stray.fields.path}. No disk was mounted at {stray.fields.mount}, so that directory was on the system disk."
course: fault
headline:
  subject: "The system disk of {node}"
  says: "was full"
  since: "has been full"
  now: "is full"
  recovered: "had free space again"
  because: "backups went to {stray.fields.path}, where no disk was mounted"
  reason: "backups filled the system disk[[ on {elsewhere}]]"
  consequence: "[[The backup job {stray.fields.disabled_job} has since been disabled, so it creates no backups.]]"
  weight: 6
check: "Backups written to an unmounted directory"
criticality: high
severity_reason: "pmxcfs, logs and locks need free space on the root file system"
criticality_when:
  - {to: catastrophic, because: "the HA watchdog of the node was armed, and pmxcfs cannot write without free space", when: {state: ha.armed, on: same, between: [stray.start, stray.start]}}
confidence: 0.9
per: node
storages: "{stray.fields.storage}"
find:
  - {as: stray, state: storage.unmounted, on: same}
diagnose:
  - text: "Check whether the backup disk is mounted and how much data the directory contains"
    on: "{node}"
    command: "lsblk -f; findmnt -T {stray.fields.path}; du -sh {stray.fields.path}"
    expect: "`findmnt` lists the backup disk. If it lists `/` and the directory is large, the backups are on the system disk."
avoid:
  - text: "Do not mount the disk until the directory is empty, because the files would be hidden and still use space on the system disk"
fix:
  - text: "Move the backups in {stray.fields.path}/dump to another disk, or delete those that also exist elsewhere, and then mount the disk"
    aim: prevent
    on: "{node}"
    command: "ls -lh {stray.fields.path}/dump"
    caution: "These files could be the only recent backups. Check before you delete any of them."
prevent:
  - text: "Configure storage {stray.fields.storage} to be active only while its disk is mounted"
    on: "{node}"
    command: "pvesm set {stray.fields.storage} --is_mountpoint {stray.fields.mount}"
    where: {mount_known: "yes"}
  - text: "Set `is_mountpoint` of storage {stray.fields.storage} to the mount point of its disk, which /etc/fstab shows, so that the storage is active only while the disk is mounted"
    where: {mount_known: "no"}
why: |
  Without `is_mountpoint`, Proxmox VE uses a directory storage even when its disk is not mounted. Backups then fill the
  root file system, which prevents pmxcfs from writing its database and the node from writing logs and HA locks.
not_to_confuse:
  - "A backup disk that is mounted but full. In that case, `df` lists it."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_directory
examples:
  - name: the disk is not mounted, and the nightly backup fills the root
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvescheduler[2524]: INFO: starting new backup job: vzdump 101 --mode snapshot --quiet 1 --storage backup
        Mar 14 02:13:07 alpha rsyslogd[812]: file '/var/log/syslog'[7] write error - see https://www.rsyslog.com/solving-rsyslog-write-errors/ for help OS error: No space left on device
    files:
      alpha/etc/pve/storage.cfg: |
        dir: backup
          path /mnt/backup
          content backup
      alpha/df.txt: |
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   90G     0 100% /
        tmpfs                tmpfs  16G   40M  16G   1% /dev/shm
    expect: {fires: {nodes: [alpha]}}
  - name: the disk fell off in the evening, and the half backup was deleted again
    lines:
      alpha: |
        Mar 14 01:00:00 alpha systemd[1]: Unmounted mnt-backup.mount - /mnt/backup.
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvescheduler[2524]: INFO: starting new backup job: vzdump 101 --mode snapshot --quiet 1 --storage backup
        Mar 14 02:13:07 alpha pmxcfs[1411]: [database] crit: commit transaction failed: database or disk is full#010
    files:
      alpha/etc/pve/storage.cfg: |
        dir: backup
          path /mnt/backup
          content backup
    expect: {fires: {nodes: [alpha]}}
  - name: the storage is a directory on the disk that fell off
    lines:
      alpha: |
        Mar 14 01:00:00 alpha systemd[1]: Unmounted srv-disk2.mount - /srv/disk2.
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvescheduler[2524]: INFO: starting new backup job: vzdump 101 --mode snapshot --quiet 1 --storage backup
        Mar 14 02:13:07 alpha pmxcfs[1411]: [database] crit: commit transaction failed: database or disk is full#010
    files:
      alpha/etc/pve/storage.cfg: |
        dir: backup
          path /srv/disk2/nightly
          content backup
    expect: {fires: {nodes: [alpha]}}
  - name: the disk was mounted again before the backup
    lines:
      alpha: |
        Mar 14 01:00:00 alpha systemd[1]: Unmounted mnt-backup.mount - /mnt/backup.
        Mar 14 01:10:00 alpha systemd[1]: Mounted mnt-backup.mount - /mnt/backup.
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvescheduler[2524]: INFO: starting new backup job: vzdump 101 --mode snapshot --quiet 1 --storage backup
        Mar 14 02:13:07 alpha pmxcfs[1411]: [database] crit: commit transaction failed: database or disk is full#010
    files:
      alpha/etc/pve/storage.cfg: |
        dir: backup
          path /mnt/backup
          content backup
      alpha/df.txt: |
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   40G   50G  45% /
        /dev/sdb1            ext4  3.6T  1.2T  2.4T  34% /mnt/backup
    expect: {fires: false}
  - name: the disk is mounted, and something else fills the root
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvescheduler[2524]: INFO: starting new backup job: vzdump 101 --mode snapshot --quiet 1 --storage backup
    files:
      alpha/etc/pve/storage.cfg: |
        dir: backup
          path /mnt/backup
          content backup
      alpha/df.txt: |
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   90G     0 100% /
        /dev/sdb1            ext4  3.6T  1.2T  2.4T  34% /mnt/backup
    expect: {fires: false}
  - name: "`df` was run only for the root file system, so other mounts are unknown"
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvescheduler[2524]: INFO: starting new backup job: vzdump 101 --mode snapshot --quiet 1 --storage backup
        Mar 14 02:13:07 alpha rsyslogd[812]: file '/var/log/syslog'[7] write error - see https://www.rsyslog.com/solving-rsyslog-write-errors/ for help OS error: No space left on device
    files:
      alpha/etc/pve/storage.cfg: |
        dir: backup
          path /mnt/backup
          content backup
      alpha/df.txt: |
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   90G     0 100% /
    expect: {fires: false}
  - name: no df
    lines:
      alpha: |
        Mar 14 02:00:02 alpha pvescheduler[2524]: INFO: starting new backup job: vzdump 101 --mode snapshot --quiet 1 --storage backup
    expect: {could_not_check: true}
