# Replication deletes or rolls back any volume that has the name of a guest's disk (pve-manager:PVE/CLI/pvesr.pm),
# so the clones do not. That of a VM is writable, because a file system must replay its journal after a crash.
id: read-saved-data
stage: leftovers
goal: Copy the data that you need from the saved disks of {guest} on {target}, without changing them.
goal_many: Copy the data that you need from the saved disks of {every_guest}, without changing them.
tested:
  extent: repair
  version: OpenZFS 2.1.11 with the replication code of Proxmox VE 8.4
  limits: It covered a container, and a VM with ext4 and XFS after a crash. No clone was attached to another VM.
  stopped_when: the disks had not been renamed
steps:
  - role: check
    text: Check that the saved disks exist.
    on: "{target}"
    command: zfs list -o name,used {saved}
    expect: each of them is listed.
    otherwise: Use the actual name of a disk that was saved under another one. Leave out these steps for a guest that had nothing to save, and continue.
  - role: change
    each: disks
    when: is_vm
    text: Clone a snapshot of each saved VM disk, and work only on the clone. Do not boot a clone with a network, because it has the addresses of the running VM.
    on: "{target}"
    command: zfs snapshot {aside}@rescue && zfs clone {aside}@rescue {clone}
  - role: change
    each: disks
    when: is_vm
    text: >-
      List the partitions, mount one with `mount -o ro,X-mount.mkdir /dev/PARTITION /mnt/rescue`, and copy the files that you need.
      For LVM, ZFS or encryption, or if you do not trust the guest, attach the clone to a spare VM without a network instead.
    on: "{target}"
    command: udevadm settle && lsblk -o name,size,fstype,label /dev/zvol/{clone}
  - role: change
    each: disks
    unless: is_vm
    text: >-
      Mount a read-only clone of each saved container volume below /mnt, and copy the files that you need.
      The user and group IDs of an unprivileged container are shifted there, usually by 100000.
    on: "{target}"
    command: zfs snapshot {aside}@rescue && zfs clone -o readonly=on -o acltype=posixacl -o mountpoint=/mnt/{clone} {aside}@rescue {clone}
  - role: change
    each: disks
    text: Unmount or detach what you have opened manually, and remove the clones and their snapshots. The saved disks remain.
    on: "{target}"
    command: zfs destroy {clone} && zfs destroy {aside}@rescue
afterward:
  - Keep the `old-` volumes until you have checked the copied data.
  - Returning a guest to its saved disks instead is a separate alternative in the appendix of the report, with several minutes of downtime.
examples:
  - name: a VM whose disk is about to be saved
    base: recovered-onto-replica
    expect:
      commands:
        - zfs list -o name,used rpool/data/old-vm-100-disk-0
        - zfs clone rpool/data/old-vm-100-disk-0@rescue rpool/data/old-clone-100-disk-0
        - /dev/zvol/rpool/data/old-clone-100-disk-0
        - zfs destroy rpool/data/old-clone-100-disk-0 && zfs destroy rpool/data/old-vm-100-disk-0@rescue
      never: [data/vm-100-, qm, mountpoint]
  - name: no node was lost
    base: replicated-ha-guest
    expect: {repair: false}
