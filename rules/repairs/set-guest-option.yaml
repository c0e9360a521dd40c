id: set-guest-option
steps:
  - role: change
    text: Correct the configuration of {every_guest}.
    when: need.fields.new_value
    unless: need.fields.option=lxc.mount.entry
    on: "{node}"
    command: "{tool} set {vmid} --{need.fields.option} {need.fields.new_value}[[ --{need.fields.also_lowered} {need.fields.lowered_to}]]"
  - role: change
    text: "In /etc/pve/lxc/{vmid}.conf on {node}, replace {need.fields.resource} with {need.fields.candidate} in the `lxc.mount.entry` line."
    when: [need.fields.candidate, need.fields.option=lxc.mount.entry]
