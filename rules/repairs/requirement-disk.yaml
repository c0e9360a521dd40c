id: requirement-disk
rules: requirement-unmet
when: need.fields.thing=volume
unless: [need.fields.role=dormant, need.fields.option=vmstate]
subject: "{guest} {need.fields.option} {need.fields.resource}"
stage: guests
starts: included
goal: Find the missing disk {need.fields.resource} of {label}.
goal_many: Find the missing disks of {every_guest}.
cautions:
  - Do not create an empty disk of the same name, and do not restore a backup over {every_guest}, because the data may still exist.
  - text: Do not stop {every_guest} if it is running, because its process may hold the last copy of a deleted disk.
    when: need.fields.role=risk
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered a renamed volume, with and without HA.
  stopped_when: the configuration had been corrected
steps:
  - {include: mind-replica}
  - {include: check-guest-option, given: {option: "{need.fields.option}", value: "{need.fields.resource}"}}
  - role: check
    text: Look for the volume under another name or on another node.[[ {node} has {need.fields.similar}.]]
    on: every node
    command: timeout -k 5 60 pvesm list {need.fields.storage} --vmid {vmid}
    expect: The disk is listed, but under another name or on another node.
    otherwise: Stop. If {node} lists {need.fields.resource} again, only start {guest}. If no node has the disk, check the other storages, and that the right disk is mounted. If the volume was deleted, restore the last backup under a new ID.
  - role: change
    risks: data_loss
    text: If {node} has the volume under another name, enter that name in the line `{need.fields.option}` of /etc/pve/{config_dir}/{vmid}.conf. If another node has it, first make sure that it is not an outdated replica. Do not start {guest} before that.
    last: true
examples:
  - name: a deleted disk
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        scsi0: local:100/vm-100-disk-0.raw,size=8G
    expect: {commands: [pvesm list local --vmid 100], never: [--delete, qm start]}
  - name: the mounted share lacks the disk
    base: guest-on-nas
    files:
      alpha/commands/referenced-paths.txt: "### [alpha] query referenced_paths ###\n# began 2026-03-14T02:20:00+0000, limit 20 s\npath=/mnt/pve/nas/images/100/vm-100-disk-0.qcow2\tvolume=nas:100/vm-100-disk-0.qcow2\tstate=missing\tparent=/mnt/pve/nas\tentries=0\tmount=/mnt/pve/nas\tfstype=nfs4\n"
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "memory: 2048\nonboot: 1\nscsi0: nas:100/vm-100-disk-0.qcow2\n"
    expect: {commands: [pvesm list nas]}
  - name: the share is not mounted, so its files are unknown
    base: guest-on-nas
    files:
      alpha/commands/referenced-paths.txt: "### [alpha] query referenced_paths ###\n# began 2026-03-14T02:20:00+0000, limit 20 s\npath=/mnt/pve/nas/images/100/vm-100-disk-0.qcow2\tvolume=nas:100/vm-100-disk-0.qcow2\tstate=missing\tparent=/mnt/pve/nas\tentries=0\tmount=/\tfstype=ext4\n"
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "memory: 2048\nonboot: 1\nscsi0: nas:100/vm-100-disk-0.qcow2\n"
    expect: {repair: false}
