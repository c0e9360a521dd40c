id: directory-not-marked-as-mount
class: misconfiguration
title: "Storage {risk.fields.storage} is not marked as a mount point"
summary: "Storage {risk.fields.storage} uses {risk.fields.path}, a separate file system on {node}, but `is_mountpoint` is not set. If that file system is not mounted, Proxmox VE writes to the empty directory below it."
check: "Mount points of directory storages"
course: fault
criticality: low
severity_reason: "it only matters when the file system is not mounted"
confidence: 0.85
per: node
find:
  - {as: risk, state: config.mounts, where: {present: "yes"}, on: same}
storages: "{risk.fields.storage}"
diagnose:
  - text: "Check that the file system of the storage is mounted"
    on: "{risk.node}"
    command: "findmnt -D"
    expect: "the path of {risk.fields.storage} appears in the last column. If it does not, mount it before you set `is_mountpoint`, which would take the storage offline."
avoid: []
fix: []
prevent:
  - text: "If the file system is mounted, mark the storage as a mount point (`pvesm set` with `--is_mountpoint yes`)"
    follows_check: true
why: |
  If the disk is missing at boot, the mount point is an empty directory, and backups can fill the root file system.
  pmxcfs then cannot write, and a node with active HA can be fenced.
not_to_confuse:
  - "Network storage under /mnt/pve, which Proxmox VE mounts automatically."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_directory
examples:
  - name: a disk of its own, not marked
    files:
      alpha/etc/pve/storage.cfg: |
        dir: backup
          path /mnt/backup
          content backup
        dir: local
          path /var/lib/vz
          content iso
      alpha/df.txt: |
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   30G   60G  33% /
        /dev/sdb1            ext4  3.6T  1.2T  2.4T  34% /mnt/backup
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: it is marked
    files:
      alpha/etc/pve/storage.cfg: |
        dir: backup
          path /mnt/backup
          content backup
          is_mountpoint yes
        dir: local
          path /var/lib/vz
          content iso
      alpha/df.txt: |
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   30G   60G  33% /
        /dev/sdb1            ext4  3.6T  1.2T  2.4T  34% /mnt/backup
    expect: {fires: false}
  - name: a plain folder
    files:
      alpha/etc/pve/storage.cfg: |
        dir: backup
          path /mnt/backup
          content backup
        dir: local
          path /var/lib/vz
          content iso
      alpha/df.txt: |
        Filesystem           Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root ext4   94G   30G   60G  33% /
        tmpfs                tmpfs  16G   40M   16G   1% /dev/shm
    expect: {fires: false}
  - name: no df
    files:
      alpha/etc/pve/storage.cfg: |
        dir: backup
          path /mnt/backup
          content backup
        dir: local
          path /var/lib/vz
          content iso
    expect: {could_not_check: true}
