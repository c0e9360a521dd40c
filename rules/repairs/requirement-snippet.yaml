id: requirement-snippet
rules: requirement-unmet
when: need.fields.thing=hookscript|cicustom
unless: need.fields.role=dormant
subject: "{guest} {need.fields.option} {need.fields.resource}"
answers: guest-start-failed
stage: guests
goal: Make the snippet {need.fields.resource} usable for {label}.
goal_many: Make the snippets of {every_guest} usable.
steps:
  - role: change
    text: Make the script executable.
    when: need.fields.problem=not_executable
    on: "{node}"
    command: chmod u+x {need.fields.expected}
  - role: change
    text: Restore {need.fields.resource} on {node}. If {guest} no longer needs it, run `{tool} set {vmid} --delete {need.fields.option}` instead.
    when: need.fields.problem=missing
  - include: verify-guest-option
examples:
  - name: a script without permission
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        hookscript: local:snippets/a.sh
    expect: {commands: [chmod u+x /var/lib/vz/snippets/a.sh]}
