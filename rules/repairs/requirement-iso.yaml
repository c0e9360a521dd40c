id: requirement-iso
rules: requirement-unmet
when: need.fields.thing=iso
unless: need.fields.role=dormant
subject: "{guest} {need.fields.option} {need.fields.resource}"
answers: guest-start-failed
stage: guests
goal: Eject the missing ISO image from {label}.
goal_many: Eject the missing ISO images from {every_guest}.
table: {Guest: guest, Node: node, Option: need.fields.option, New value: need.fields.new_value}
steps:
  - role: change
    text: Eject the image from {every_guest}. If it is still needed, upload {need.fields.resource} again instead.
    on: "{node}"
    command: "qm set {vmid} --{need.fields.option} {need.fields.new_value}"
  - include: verify-guest-option
examples:
  - name: a deleted image
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        ide2: local:iso/a.iso,media=cdrom,size=600M
    expect: {commands: ["qm set 100 --ide2 none,media=cdrom"]}
