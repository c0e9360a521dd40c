id: requirement-image
rules: requirement-unmet
when: need.fields.thing=image
subject: "{guest} {need.fields.option}"
answers: guest-start-failed
stage: guests
goal: Make the disk {need.fields.resource} of {label} usable.
cautions:
  - Do not delete the image or restore a backup over {guest}, because the image has its newest data.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered a corrupt qcow2 image, with and without HA.
  stopped_when: the VM was running
steps:
  - role: check
    text: Find the process that has the image open.
    when: need.fields.problem=in_use
    on: "{node}"
    command: timeout -k 5 20 pvesm path {need.fields.resource} | xargs fuser -v
    expect: It lists a program such as `qemu-nbd`, `qemu-img` or `kvm`.
    otherwise: If the storage is shared, run the command on the other nodes. If no node lists a program, skip to {next_step}.
    skip_past: end-process
  - role: change
    name: end-process
    text: Let that process finish, or end it cleanly. For `qemu-nbd`, unmount its file systems first. For `kvm`, shut down its VM, and detach the disk from all VMs but one.
    when: need.fields.problem=in_use
  - role: check
    text: Check that the storage has space for a copy of the image.
    when: need.fields.problem=damaged
    on: "{node}"
    command: timeout -k 5 20 pvesm status --storage {need.fields.storage}
    expect: "`Available` is well above the size of the disk."
    otherwise: Free up space, and repeat this check.
  - {include: keep-guest-stopped, when: need.fields.defect=damaged}
  - role: protect
    text: Copy the image, because a repair can discard data.
    when: need.fields.problem=damaged
    on: "{node}"
    command: pvesm path {need.fields.resource} | xargs -I% cp --backup=numbered --sparse=always % %.damaged
  - role: change
    text: Repair the image if the copy is complete. If the repair fails, restore the last backup under a new ID.
    when: need.fields.problem=damaged
    on: "{node}"
    command: pvesm path {need.fields.resource} | xargs -I% cmp % %.damaged && pvesm path {need.fields.resource} | xargs qemu-img check -f qcow2 -r all
  - role: change
    text: Copy the volume to another storage, because a repair can discard data. Then repair it with `qemu-img check -r all`.
    when: [need.fields.defect=damaged, need.fields.problem=damaged_volume]
  - role: check
    text: Check the real format and the backing file of the image.
    when: need.fields.problem=wrong_format|no_backing_file
    on: "{node}"
    command: timeout -k 5 20 pvesm path {need.fields.resource} | xargs qemu-img info
    expect: The output has `file format`, and `backing file` for a linked clone.
    otherwise: Stop, and keep the image. Restore the last backup under a new ID.
  - role: change
    text: If the format is `raw` and `fdisk -l` finds no partitions in the file, the header is likely destroyed. In that case, restore the last backup under a new ID and start that VM instead. Without a backup, attempt a recovery only on a copy of the file.
    when: need.fields.problem=wrong_format
  - role: change
    text: If the image is intact in another format, give the file and `{need.fields.option}` of {guest} the extension of that format.
    when: need.fields.problem=wrong_format
  - role: change
    text: Move the unchanged base image back to the path of the backing file, or restore it from a backup of the template.
    when: need.fields.problem=no_backing_file
examples:
  - name: a qcow2 image is marked as corrupt
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/101.conf: "name: db\nonboot: 1\nscsi0: local:101/vm-101-disk-0.qcow2\n"
      alpha/task-qmstart-101.log: |
        kvm: -drive file=/var/lib/vz/images/101/vm-101-disk-0.qcow2,if=none,id=drive-scsi0: qcow2: Image is corrupt; cannot be opened read/write
        TASK ERROR: start failed: QEMU exited with code 1
    expect: {commands: [cp --backup, qemu-img check]}
