id: directory-not-marked-as-mount
class: misconfiguration
title: "Storage {bomb.fields.storage} is not marked as a mount point"
summary: "Storage {bomb.fields.storage} uses {bomb.fields.path}, a separate file system on {node}, but `is_mountpoint` is not set. If that file system is not mounted, Proxmox VE writes to the empty directory below it."
check: "Mount points of directory storages"
course: fault
criticality: low
severity_reason: "it only matters when the file system is not mounted"
confidence: 0.85
per: node
find:
  - {as: bomb, state: config.mounts, where: {present: "yes"}, on: same}
storages: "{bomb.fields.storage}"
look:
  - text: "See whether its disk is mounted now"
    on: "{bomb.node}"
    command: "findmnt -D"
    expect: "The path of {bomb.fields.storage} in the last column. Missing: mount it first, or its guests lose their disks by the next step."
hold: []
press: []
later:
  - text: "If the file system is mounted, mark the storage as a mount point (`pvesm set` with `--is_mountpoint yes`)"
    follows_check: true
why: |
  After a boot without that disk the folder is there and empty. The nightly backup then fills the root file system; with a full root pmxcfs
  cannot write, the HA lock is not renewed, and the node is fenced.
not_to_confuse:
  - "Network storage below /mnt/pve, which PVE mounts itself."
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
