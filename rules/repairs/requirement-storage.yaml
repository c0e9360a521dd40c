id: requirement-storage
rules: requirement-unmet
when: need.fields.thing=storage
unless: [need.fields.role=dormant, need.fields.problem=disabled]
subject: "{need.fields.resource} on {node}"
answers: [storage-offline, guest-start-failed]
stage: storage
goal: Make storage {need.fields.resource} usable on {node}.
steps:
  - role: change
    text: Allow the content type.
    when: need.fields.problem=wrong_content
    on: "{node}"
    command: "pvesm set {need.fields.resource} --content {need.fields.actual},{need.fields.expected}"
  - role: change
    text: If {node} has the current data of {need.fields.resource}, add it to the nodes of that storage under Datacenter > Storage. Otherwise, the guests can run only on {need.fields.actual}.
    when: need.fields.problem=restricted
  - role: change
    text: Under Datacenter > Storage, add the existing pool, directory or share again with the ID {need.fields.resource}. Do not initialize or wipe its disks.[[ If it was renamed to {need.fields.similar}, correct the ID in the guests' configuration files instead.]]
    when: need.fields.problem=missing
  - role: change
    text: Alternatively, eject the image with `qm set {vmid} --{need.fields.option} {need.fields.new_value}`.
    when: [guest, need.fields.new_value]
  - role: verify
    text: Verify the storage.
    when: need.fields.storage
    on: "{node}"
    command: timeout -k 5 20 pvesm status --storage {need.fields.storage}
    expect: The status is `active`.
examples:
  - name: an undefined storage
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        scsi0: gone:100/vm-100-disk-0.raw
    expect: {commands: [pvesm status --storage gone], says: [Do not initialize]}
