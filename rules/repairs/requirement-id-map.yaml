id: requirement-id-map
rules: requirement-unmet
when: need.fields.thing=idmap|id_file
unless: need.fields.role=dormant
subject: "{guest} {need.fields.option} {need.fields.resource}"
answers: guest-start-failed
stage: guests
goal: Correct the ID map of {label}.
goal_many: Correct the ID maps of {every_guest}.
steps:
  - role: change
    text: Allow root to map these host IDs.
    when: need.fields.problem=not_granted
    on: "{node}"
    command: "echo {need.fields.expected} >> /etc/{need.fields.resource}"
  - role: change
    text: In /etc/pve/lxc/{vmid}.conf, split the `lxc.idmap` ranges so that only one of them contains ID {need.fields.actual}. Keep the host IDs of all other IDs, or their files become inaccessible.
    when: need.fields.problem=mapped_twice
  - include: verify-guest-option
examples:
  - name: a host ID is not granted
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: |
        hostname: media
        onboot: 1
        lxc.idmap: u 1000 1000 1
    expect: {commands: ["echo root:1000:1 >> /etc/subuid"]}
