id: storage-without-inodes
class: storage_failure
title: "Storage {store.fields.storage}[[ on {node}]] has no free inodes"
summary: "The file system {store.fields.mount}[[ on {node}]] has no free inodes, so no file can be created on storage {store.fields.storage}."
headline:
  subject: "Storage {store.fields.storage}"
  says: "could not create files"
  since: "has been unable to create files"
  now: "cannot create files"
  nodes_after: on
  because: "the file system {store.fields.mount} has no free inodes"
  reason: "storage {store.fields.storage} has no free inodes"
check: {name: "Free inodes of storages", fallback: true}
course: fault
kind: state
criticality: medium
severity_reason: "backups and new disks fail although space is free"
confidence: 0.97
per: node
find:
  - {as: store, state: storage.without_inodes, on: same}
fix:
  - text: "Find the directory with the most files, and move or archive those that are not needed"
    aim: restore
    on: "{node}"
    command: "timeout -k 5 120 du -x --inodes --max-depth=4 {store.fields.mount} | sort -n | tail -n 20"
    while: lasting
why: |
  ext4 has a fixed number of inodes, and each file takes one. The error is `No space left on device`.
not_to_confuse:
  - "A file system without free blocks, which `df -h` shows."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_directory
examples:
  - name: no inode is free
    files:
      alpha/etc/pve/storage.cfg: |
        dir: local
            path /var/lib/vz
            content backup
      alpha/proc/self/mounts: |
        /dev/sda3 / ext4 rw,relatime 0 0
        proc /proc proc rw,relatime 0 0
      alpha/commands/inodes.txt: |
        ### [alpha] query inodes ###
        # began 2026-03-14T02:30:00+0000, limit 10 s
        mount=/	total=65536	available=0
        # ended 2026-03-14T02:30:00+0000, ok, exit 0
    expect: {fires: {nodes: [alpha]}}
  - name: inodes are free
    files:
      alpha/etc/pve/storage.cfg: |
        dir: local
            path /var/lib/vz
            content backup
      alpha/proc/self/mounts: |
        /dev/sda3 / ext4 rw,relatime 0 0
        proc /proc proc rw,relatime 0 0
      alpha/commands/inodes.txt: |
        ### [alpha] query inodes ###
        # began 2026-03-14T02:30:00+0000, limit 10 s
        mount=/	total=65536	available=900
        # ended 2026-03-14T02:30:00+0000, ok, exit 0
    expect: {fires: false}
  - name: no inode usage
    base: three-nodes
    expect: {could_not_check: true}
