id: requirement-container-files
rules: requirement-unmet
when: need.fields.thing=filesystem|guest_file
subject: "{guest} {need.fields.option}"
answers: guest-start-failed
stage: guests
goal: Repair the disk `{need.fields.option}` of {label}.
cautions:
  - text: Do not restore a backup over {guest}, because its disk may have the newest data.
    when: need.fields.problem=damaged|damaged_volume|truncated|missing|no_system
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered a damaged raw image of an HA container, and the commands for a thin volume.
  stopped_when: the container was mounted
steps:
  - {include: mind-replica, when: need.fields.problem=no_system|missing|not_executable|cannot_run}
  - role: check
    text: Check that the storage works and has free space.
    when: need.fields.problem=damaged|damaged_volume|no_space
    on: "{node}"
    command: timeout -k 5 20 pvesm status --storage {need.fields.storage}
    expect: The status is `active`, and `Available` is well above the size of the disk.
    otherwise: Repair the storage or free up space, and repeat this check.
  - {include: keep-guest-stopped, when: need.fields.defect=damaged}
  - role: protect
    text: Copy the image, because a repair can discard data.
    when: need.fields.problem=damaged
    on: "{node}"
    command: cp --backup=numbered --sparse=always {need.fields.expected} {need.fields.expected}.damaged
  - role: change
    text: Repair the file system if the copy is complete. If the repair fails, restore the last backup under a new ID.
    when: need.fields.problem=damaged
    on: "{node}"
    command: cmp {need.fields.expected} {need.fields.expected}.damaged && e2fsck -f -y {need.fields.expected}
  # An undo file is no alternative to a copy. e2fsck rejects it with the feature mmp, which every container volume has.
  - role: check
    text: Check that /var/lib/vz has space for a copy of the volume.
    when: need.fields.problem=damaged_volume
    on: "{node}"
    command: lsblk -d -o SIZE {need.fields.expected}; df -h /var/lib/vz
    expect: "`Avail` is well above `SIZE`."
    otherwise: If the device is missing, activate a logical volume with `lvchange -ay {need.fields.expected}`. Use a directory with enough space for the copy from here on, and continue.
  - role: protect
    text: Copy the volume, because a repair can discard data.
    when: need.fields.problem=damaged_volume
    on: "{node}"
    command: install -d -m 700 /var/lib/vz/damaged && cp --backup=numbered --sparse=always {need.fields.expected} /var/lib/vz/damaged/ct-{vmid}-{need.fields.option}.raw
  - role: change
    text: Repair the file system if the copy is complete. If the repair fails, restore the last backup under a new ID.
    when: need.fields.problem=damaged_volume
    on: "{node}"
    command: cmp {need.fields.expected} /var/lib/vz/damaged/ct-{vmid}-{need.fields.option}.raw && e2fsck -f -y {need.fields.expected}
  - role: change
    text: Enlarge the disk. Proxmox VE cannot shrink it later, so you may prefer to delete files after `pct mount {vmid}`.
    when: need.fields.problem=no_space
    on: "{node}"
    command: pct resize {vmid} {need.fields.option} +1G
  - role: change
    text: Copy {need.fields.expected} again if its transfer was interrupted. If the image was shrunk, extend a copy to the former size, and run `e2fsck -f` on that. Otherwise, restore the last backup under a new ID.
    when: need.fields.problem=truncated
    allow: {check: e2fsck runs only on a copy}
  - role: change
    text: Check that the disk or dataset of {need.fields.expected} is mounted, and that `rootfs` names the right volume. If the files were deleted, restore the last backup under a new ID.
    when: need.fields.problem=no_system
  - role: change
    text: Mount the files of the container.
    when: need.fields.thing=guest_file
    on: "{node}"
    command: pct mount {vmid}
  - role: change
    text: Make Proxmox VE leave {need.fields.resource} as it is.
    when: need.fields.problem=immutable
    on: "{node}"
    command: touch /var/lib/lxc/{vmid}/rootfs{need.fields.expected}
  - role: change
    text: Restore {need.fields.resource} below /var/lib/lxc/{vmid}/rootfs. It must lead to an executable init system, such as /lib/systemd/systemd or /bin/busybox. If more files are missing, restore the last backup under a new ID.
    when: need.fields.problem=missing|not_executable
  - role: change
    text: Check that {need.fields.resource} below /var/lib/lxc/{vmid}/rootfs fits the node's CPU architecture and has its interpreter. Restore what is missing, or restore the last backup under a new ID.
    when: need.fields.problem=cannot_run
  - role: change
    text: Unmount the files.
    when: need.fields.thing=guest_file
    on: "{node}"
    command: pct unmount {vmid}
examples:
  - name: the root file system has no valid superblock
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "hostname: media\nonboot: 1\nrootfs: local:200/vm-200-disk-0.raw\n"
      alpha/commands/container-disks.txt: "### [alpha] query container_disks ###\n# began 2026-03-14T02:30:00+0000, limit 10 s\nvmid=200\toption=rootfs\tpath=/var/lib/vz/images/200/vm-200-disk-0.raw\tstate=damaged\n# ended 2026-03-14T02:30:00+0000, ok, exit 0\n"
      alpha/task-vzstart-200.log: |
        run_buffer: 571 Script exited with status 32
        lxc_init: 845 Failed to run lxc.hook.pre-start for container "200"
        TASK ERROR: startup for container '200' failed
    expect: {commands: [pvesm status, pct status 200, cp --backup, e2fsck -f -y]}
