id: guest-start-unexplained
stage: guests
restores: "running:{guest}"
goal: Start {label} from the shell, and correct the error that this prints.
goal_many: Start {subjects} from the shell, and correct the errors that this prints.
goal_when:
  - text: "Check the custom {every_hooks:hook|hooks} {every_hooks} of {every_label}, and then start the {subjects:container|containers} from the shell with debug output."
    when: hooks
    unless: is_vm
  - text: "Check the hook script of {every_label}, and then start {subjects:it|them} from the shell to see the error."
    when: hooks
  - text: "Start {every_label} from the shell with debug output, and correct the first error in it."
    unless: is_vm
steps:
  - {include: check-guest-storage}
  - role: check
    text: Check that the source of the bind mount of {guest} has its data. The container cannot start if the source is missing.
    each: bind_sources
    on: "{node}"
    command: timeout -k 5 20 ls -A {item}
    expect: The files that the container uses are listed.
    otherwise: Do not start the container on an empty directory. Mount its file system or move the directory back, and repeat this check.
  - role: check
    text: Check the changed options of {guest} ({edited_options}), because the logs show no successful start with them.
    when: edited_options
    on: "{node}"
    command: "{tool} config {vmid}"
    expect: Each has the intended value, and what it refers to exists on the node.
    otherwise: Correct that option without removing a disk or mount point that the guest needs, and repeat this check.
  - role: change
    text: Start {every_guest} with debug output. The first lines with “produced output” or “ERROR” give the reason.
    unless: is_vm
    on: "{node}"
    command: pct start {vmid} --debug
  - role: change
    text: Start {every_guest} from the shell, which shows the errors of QEMU.
    when: is_vm
    on: "{node}"
    command: qm start {vmid}
  - role: verify
    text: Verify the start.
    on: "{node}"
    command: "{tool} status {vmid}"
    expect: "`status: running`."
    otherwise: Compare the first error with `{tool} config {vmid}`, and check `journalctl -n 50` for messages of the kernel or AppArmor.
examples:
  - name: no line gives a reason
    files:
      alpha/task.log: |
        __lxc_start: 2119 Failed to spawn container "305"
        TASK ERROR: startup for container '305' failed
    expect: {commands: [pct start 305 --debug]}
