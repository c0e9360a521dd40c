id: requirement-setting
rules: requirement-unmet
when: need.fields.thing=setting
subject: "{guest} {need.fields.option}"
answers: guest-start-failed
stage: guests
goal: Correct the setting `{need.fields.option}` of {label}.
goal_many: Correct the settings that keep {every_guest} from starting.
table: {Guest: guest, Node: node, Option: need.fields.option, New value: need.fields.new_value}
cautions:
  - text: If the hook provides or guards data that {every_guest} needs, fix it instead. `pct start {vmid} --debug` shows its error.
    when: need.fields.problem=script_fails
    unless: need.fields.option=hookscript
  - text: Do not change the owners of the files. To make a container unprivileged, restore a fresh backup under a new ID with `--unprivileged 1`.
    when: need.fields.problem=wrong_owner
  - text: Windows can lose its network settings when the machine version changes.
    when: need.fields.option=machine
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered `args` of an HA guest and an LXC hook, but no hibernated VM.
  stopped_when: the option had been removed
steps:
  - {include: check-guest-option, given: {option: "{need.fields.option}", value: "{need.fields.expected}", error: "{need.fields.actual}"}}
  - role: protect
    text: Keep a copy of the configuration.
    on: "{node}"
    command: cp --backup=numbered /etc/pve/{config_dir}/{vmid}.conf /root/
  - role: change
    text: Set a value with which {every_guest} can start.
    when: need.fields.new_value
    on: "{node}"
    command: "{tool} set {vmid} --{need.fields.option} {need.fields.new_value}"
  - role: change
    text: Remove the setting. If it is needed, add it again later with a corrected value.
    when: [need.fields.removes, is_vm]
    on: "{node}"
    command: qm set {vmid} --delete {need.fields.option}
  # `pct set` accepts neither raw LXC keys nor `unprivileged`. The expression changes nothing if the line has moved.
  - role: change
    text: Remove the line. If it is needed, add it again later with a corrected value.
    when: need.fields.removes
    unless: is_vm
    on: "{node}"
    command: sed -i {need.fields.removes} /etc/pve/lxc/{vmid}.conf
  - role: change
    text: Correct or remove `{need.fields.option}` in line {need.fields.file_line} of /etc/pve/{config_dir}/{vmid}.conf, as the error indicates.
    unless: [need.fields.removes, need.fields.new_value, need.fields.option=vmstate|hookscript]
  - role: change
    text: Fix the error that the script printed in the task log. The script may refuse the start intentionally. If it is no longer needed, run `{tool} set {vmid} --delete hookscript`.
    when: need.fields.option=hookscript
  - role: change
    text: Undo any change to the hardware of {guest} since its hibernation. Otherwise, run `qm unlock {vmid}` and `qm set {vmid} --delete vmstate`, which discards its unsaved work like a power loss.
    when: need.fields.option=vmstate
afterward:
  - text: Enable NUMA in the processor settings before you restore the setting.
    when: need.fields.problem=needs_numa
  - text: Proxmox VE does not set up the network of an unmanaged container. Set `ostype` to its real distribution, or restore {need.fields.actual} in it.
    when: need.fields.problem=wrong_distribution
examples:
  - name: QEMU no longer knows a custom argument
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/101.conf: "args: -no-hpet\nname: db\nonboot: 1\n"
      alpha/task-qmstart-101.log: "kvm: -no-hpet: invalid option\nTASK ERROR: start failed: QEMU exited with code 1\n"
    expect: {commands: [grep ^args, cp --backup, qm set 101 --delete args], says: ["-no-hpet: invalid option"]}
