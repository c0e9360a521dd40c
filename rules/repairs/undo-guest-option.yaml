id: undo-guest-option
stage: guests
goal: Undo the change of the option `{key}` of {label}.
steps:
  - role: check
    text: Check that the previous path still exists.
    when: paths
    on: "{node}"
    command: ls -l {paths}
    expect: the device or the current files of {label}.
    otherwise: Stop. Set `{key}` to the path that has them now.
  - role: change
    text: Set `{key}` back to its previous value.
    when: old
    on: "{node}"
    command: "{tool} set {vmid} --{key} {old}[[ --{also_lowered} {lowered_to}]]"
  - role: change
    text: Remove `{key}`, which was not set before.
    unless: old
    on: "{node}"
    command: "{tool} set {vmid} --delete {key}"
  - role: verify
    text: Verify that the change is no longer pending.
    when: is_pending
    on: "{node}"
    command: "{tool} pending {vmid}"
    expect: no line that begins with `new` for `{key}`.
examples:
  - name: a pending change names a missing bridge
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/101.conf: |
        net0: virtio=BC:24:11:00:01:01,bridge=vmbr0
        [PENDING]
        net0: virtio=BC:24:11:00:01:01,bridge=vmbr7
    expect: {commands: ["qm set 101 --net0 virtio=BC:24:11:00:01:01,bridge=vmbr0"]}
