id: requirement-capacity
rules: requirement-unmet
when: need.fields.thing=cpu|memory
unless: need.fields.role=dormant|refuted
subject: "{guest} {need.fields.option} {need.fields.resource}"
answers: guest-start-failed
stage: guests
goal: Fit the setting `{need.fields.option}` of {label} to {node}.
goal_many: Fit the CPU and memory settings of {every_guest} to {every_node}.
table: {Guest: guest, Node: node, Option: need.fields.option, New value: need.fields.new_value}
steps:
  - role: change
    text: Lower the setting. If the guest needs more than this, migrate it to a node that has enough instead.
    when: need.fields.new_value
    on: "{node}"
    command: "qm set {vmid} --{need.fields.option} {need.fields.new_value}[[ --{need.fields.also_lowered} {need.fields.lowered_to}]]"
  - role: change
    text: Lower `{need.fields.option}` of {guest} to less than {need.fields.actual}, or migrate it to a larger node.
    unless: need.fields.new_value
  - include: verify-guest-option
examples:
  - name: too many cores
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        cores: 8
        sockets: 2
    expect: {commands: [qm set 100 --cores 2]}
