id: requirement-pool
rules: requirement-unmet
when: need.fields.thing=pool|dataset|vg|thinpool
unless: need.fields.role=dormant
subject: "{need.fields.resource} on {node}"
answers: [storage-offline, pool-missing, guest-start-failed]
stage: storage
goal: Bring back {need.fields.resource} on {node}.
cautions:
  - Do not create {need.fields.resource} again and do not wipe any disk, because that destroys its data.
tested:
  extent: repair
  version: Proxmox VE 9.1.7 with zfs-fuse 0.7.0
  limits: It covered an exported pool, with and without an HA guest.
  stopped_when: the pool had been imported
steps:
  - role: check
    text: Check whether the pool can be imported.
    when: need.fields.thing=pool
    on: "{node}"
    command: timeout -k 5 60 zpool import
    expect: "{need.fields.resource} is listed as `ONLINE`, and no other system has accessed it."
    otherwise: If `zpool list` already shows the pool, skip to {next_step}. If it does not, stop, reconnect its disks, and make sure that no other host uses the pool.
    skip_past: import
  - role: change
    name: import
    text: Import the pool.
    when: need.fields.thing=pool
    on: "{node}"
    command: zpool import {need.fields.resource}
  - role: change
    text: Reconnect the disks of volume group {need.fields.resource} if `lsblk` lacks them, and check that the filter in /etc/lvm/lvm.conf accepts them.
    when: need.fields.thing=vg
  - role: change
    text: If {need.fields.resource} was renamed[[ to {need.fields.similar}]], correct the name in /etc/pve/storage.cfg. If it belongs to other nodes, restrict its storage to those.
    unless: need.fields.thing=pool
  - role: verify
    text: Verify the storage.
    when: need.fields.storage
    on: "{node}"
    command: timeout -k 5 20 pvesm status --storage {need.fields.storage}
    expect: The status is `active`.
examples:
  - name: a pool is not imported
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        scsi0: tank:vm-100-disk-0
      alpha/etc/pve/storage.cfg: |
        zfspool: tank
            pool tank
            content images
      alpha/commands/zfs-list.txt: |
        NAME    USED  AVAIL  REFER  MOUNTPOINT
        rpool   10G   90G    96K    /rpool
    expect: {commands: [zpool import tank], never: [zpool create]}
