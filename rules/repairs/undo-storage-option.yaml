id: undo-storage-option
stage: storage
goal: Undo the change of the option `{key}` of storage {name}.
steps:
  - role: check
    text: Confirm that storage {name} is still meant to be used as before.
    expect: It is neither under maintenance nor being retired.
    otherwise: Stop. Move the guests and jobs to another storage instead.
  - {include: check-before-enabling, when: key=disable, given: {storage: "{name}"}}
  - role: change
    text: Restore the previous value of `{key}`.
    when: old
    on: "{node}"
    command: pvesm set {name} --{key} {old}
  - role: change
    text: Remove `{key}`, which was not set before.
    unless: old
    on: "{node}"
    command: pvesm set {name} --delete {key}
  - role: verify
    text: Verify the storage.
    on: "{node}"
    command: timeout -k 5 20 pvesm status --storage {name}
    expect: "`active`."
examples:
  - name: a storage was disabled after the last nightly check
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        onboot: 1
        scsi0: old:100/vm-100-disk-0.raw
      alpha/20260313T020000Z.baseline: |
        # Configuration baseline
        # schema: pveforensics.baseline/1
        # seen from 1773367200 to 1773367200
        file	/etc/pve/storage.cfg		0
        set	storage:old	type	dir
        set	storage:old	path	/srv/old
        set	storage:old	content	images
        # sha256 562045a2f57bd8696063553cfb7c6ee40d0c70c6cb1528a07462168ed55df1c8
    expect: {commands: [pvesm set old --delete disable]}
