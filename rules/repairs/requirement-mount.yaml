id: requirement-mount
rules: requirement-unmet
when: [need.fields.mount, need.fields.thing=mount|device]
unless: need.fields.role=dormant
subject: "{need.fields.resource} on {node}"
answers: [storage-offline, guest-start-failed]
stage: storage
goal: Mount {need.fields.mount} on {node}.
cautions:
  - Do not format the disk, and do not remove `is_mountpoint` from its storage.
steps:
  - role: check
    text: Find the disk, because {need.fields.resource} does not exist.
    when: need.fields.thing=device
    on: "{node}"
    command: timeout -k 5 20 lsblk -f
    expect: The file system is listed. If its UUID or name has changed, correct it in /etc/fstab.
    otherwise: Check the cable and the power of the disk.
  - role: check
    text: Check that no data was written to the directory while nothing was mounted there.
    on: "{node}"
    command: timeout -k 5 20 find {need.fields.mount} -xdev -type f | head
    expect: No file is listed.
    otherwise: Shut down the guests that use these files, and move the files elsewhere, because the mount would hide them.
  - role: change
    text: Mount the file system. If systemd finds no such unit, first add the file system to /etc/fstab.
    on: "{node}"
    command: systemctl daemon-reload && systemctl start {need.fields.mount}
  - role: verify
    text: Verify the mount.
    on: "{node}"
    command: findmnt {need.fields.mount}
    expect: The file system is listed.
  - role: change
    text: Restart the running containers that have a bind mount from {need.fields.mount}, so that they see the mounted file system.
    when: need.fields.effect=no_data
examples:
  - name: the disk of a storage is not mounted
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        scsi0: usb:100/vm-100-disk-0.raw
      alpha/proc/self/mounts: |
        /dev/sda3 / ext4 rw,relatime 0 0
        proc /proc proc rw,relatime 0 0
    expect: {commands: [systemctl start /mnt/usb, findmnt /mnt/usb]}
