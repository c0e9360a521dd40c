id: requirement-mount
rules: requirement-unmet
when: [need.fields.mount, need.fields.thing=mount|device]
unless: need.fields.role=dormant
subject: "{need.fields.resource} on {node}"
answers: [storage-offline, guest-start-failed]
stage: storage
goal: Check the disk or share of {need.fields.mount} on {node}, and then mount it.
goal_when:
  - text: "Check the file system of {need.fields.mount} on {node}. If it is damaged, copy the disk before you repair and mount it."
    when: need.fields.problem=bad_superblock|inconsistent
  - text: "Reconnect the disk of {need.fields.mount} on {node}, and then mount it."
    when: need.fields.problem=device_absent
  - text: "Enable the entry of {need.fields.mount} in /etc/fstab on {node}, and then mount it."
    when: need.fields.problem=commented_out
cautions:
  - Do not format the disk, and do not remove `is_mountpoint` from its storage.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered a destroyed ext4 superblock, with and without an HA guest.
  stopped_when: the disk was mounted elsewhere
steps:
  - role: check
    text: Check that {need.fields.mount} is still not mounted.
    on: "{node}"
    command: findmnt -t noautofs {need.fields.mount}
    expect: No output.
    otherwise: If its files are readable, stop. If they are not, check that the guests that use it can start again, shut them down, and unmount it. Then repeat this check.
  - role: check
    text: Find the disk, because {need.fields.resource} does not exist.
    when: need.fields.thing=device
    on: "{node}"
    command: timeout -k 5 20 lsblk -f
    expect: The file system is listed. If its UUID or name has changed, correct it in /etc/fstab.
    otherwise: Check the cable and the power of the disk, and repeat this check.
  - role: change
    text: Reconnect the disk. If `lsblk -f` lists it under another name or UUID, enter that in /etc/fstab or in the mount unit of {need.fields.mount}.
    when: need.fields.problem=device_absent
  - role: change
    text: Compare the type in /etc/fstab or in the mount unit with `lsblk -f`. Correct it, or install the driver of that file system.
    when: need.fields.problem=unknown_type
  - role: change
    text: Check the cable and the SMART status of the disk. If reads still fail, copy it with `ddrescue` before any repair.
    when: need.fields.problem=unreadable
  - role: check
    text: Check that {need.fields.actual} is still the right disk, because device names can change at boot.
    when: [need.fields.problem=bad_superblock|inconsistent, need.fields.actual]
    on: "{node}"
    command: timeout -k 5 20 lsblk -o NAME,SIZE,FSTYPE,UUID,MOUNTPOINT {need.fields.actual}
    expect: The size fits, `FSTYPE` is `ext4` or empty, and `MOUNTPOINT` is empty.
    otherwise: Do not run `e2fsck`. Unmount the disk if it is mounted elsewhere. Enter the UUID of the right disk in /etc/fstab, or use the repair tool of its file system. Then skip to {next_step}.
    skip_past: repair
  - role: check
    text: Check the file system without changing it.
    when: [need.fields.problem=bad_superblock|inconsistent, need.fields.actual]
    on: "{node}"
    command: e2fsck -f -n {need.fields.actual} | cut -c 1-100 | head -n 20
    expect: It finds errors in an ext4 file system, or uses a backup superblock.
    otherwise: Correct the device, type and options in /etc/fstab or in the mount unit. The kernel log names a bad option. Then skip to {next_step}.
    skip_past: repair
  - role: protect
    text: Unless the data has a current backup, copy the disk with `ddrescue`, because a repair can discard data. Replace the disk first if the kernel logs I/O errors.
    when: need.fields.problem=bad_superblock|inconsistent
  - role: change
    text: Repair the file system.
    when: [need.fields.problem=bad_superblock|inconsistent, need.fields.actual]
    on: "{node}"
    command: e2fsck -f -y {need.fields.actual}
  - role: change
    name: repair
    text: Repair the file system with `e2fsck` or `xfs_repair`.
    when: need.fields.problem=inconsistent
    unless: need.fields.actual
  - role: check
    text: Check that no data was written to the directory while nothing was mounted there.
    on: "{node}"
    command: timeout -k 5 20 find {need.fields.mount} -xdev -type f | head
    expect: No file is listed.
    otherwise: Shut down the guests that use these files, and move the files elsewhere, because the mount would hide them. Check first that these guests can start again. Then repeat this check.
  - role: change
    text: Check why the entry of {need.fields.mount} in /etc/fstab was disabled. If it still names the right disk or share, remove the `#` before it.
    when: need.fields.problem=commented_out
    on: "{node}"
  - role: change
    text: Mount the file system.
    when: need.fields.problem=commented_out
    on: "{node}"
    command: systemctl daemon-reload && systemctl start {need.fields.mount}
  - role: change
    text: Mount the file system. If systemd finds no such unit, first add the file system to /etc/fstab.
    unless: need.fields.problem=commented_out
    on: "{node}"
    command: systemctl daemon-reload && systemctl start {need.fields.mount}
  - role: verify
    text: Verify the mount.
    on: "{node}"
    command: findmnt {need.fields.mount}
    expect: The file system is listed.
    otherwise: Collect again, because the log now has the reason.
  - role: change
    text: Restart the running containers that have a bind mount from {need.fields.mount}, so that they see the mounted file system. Check first that each has no lock and can start again.
    acts: [restart guest]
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
    expect: {commands: [findmnt -t noautofs /mnt/usb, -type f, systemctl start /mnt/usb, findmnt /mnt/usb]}
