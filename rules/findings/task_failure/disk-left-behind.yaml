id: disk-left-behind
class: task_failure
title: "Disk {left.fields.volume} could not be removed[[ on {node}]]"
summary: "Disk {left.fields.volume} could not be removed: “{left.fields.reason}”."
headline:
  subject: "Disk {left.fields.volume}"
  says: "could not be removed"
  detail: "{left.fields.reason}"
check: "Failed disk removals"
course: event
criticality: low
severity_reason: "a leftover disk only takes up storage space"
confidence: 0.9
per: node
merge: 0s
find:
  - {as: left, event: task.disk_left, on: same}
diagnose: []
avoid:
  - text: "Do not delete disk {left.fields.volume} if a guest refers to it, because a new guest may have reused the VMID"
fix:
  - text: "Remove disk {left.fields.volume} in the content view of its storage"
    aim: restore
    requires:
      text: "Check whether disk {left.fields.volume} still exists and whether a guest configuration refers to it"
      on: "{node}"
      command: "timeout -k 5 20 pvesm list {left.fields.storage}; grep -r -- {left.fields.volume} /etc/pve/nodes"
      expect: "the storage lists the disk, and no configuration file mentions it."
why: |
  A task can end with `OK` although it could not remove a disk. The leftover disk uses space and can conflict with a new
  guest that has the same VMID.
not_to_confuse:
  - "A disk that a later attempt removed."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html
examples:
  - name: the storage's lock was held
    files:
      alpha/task-qmdestroy-101.log: |
        trying to acquire lock...
        Could not remove disk 'local-lvm:vm-101-disk-0', check manually: can't lock file '/var/lock/pve-manager/pve-storage-local-lvm' - got timeout
        TASK OK
    expect: {fires: {nodes: [alpha]}}
  - name: it was removed
    files:
      alpha/task-qmdestroy-101.log: |
        trying to acquire lock...
          Logical volume "vm-101-disk-0" successfully removed.
        TASK OK
    expect: {fires: false}
  - name: no log of tasks
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
