id: requirement-storage-disabled
rules: requirement-unmet
when: [need.fields.thing=storage, need.fields.problem=disabled]
unless: need.fields.role=dormant
subject: "{need.fields.resource} on {node}"
answers: [storage-offline, guest-start-failed]
stage: storage
goal: Check that {node} can reach the server or disk of storage {need.fields.resource}. Then enable the storage, and start the guests that need it.
steps:
  - include: check-before-enabling
    given: {storage: "{need.fields.resource}", server: "{need.fields.server}"}
  - role: change
    text: Enable the storage, unless it was disabled for work that is still in progress.
    on: "{node}"
    command: pvesm set {need.fields.resource} --disable 0
  - role: verify
    text: Verify the storage.
    on: "{node}"
    command: timeout -k 5 20 pvesm status --storage {need.fields.resource}
    expect: The status is `active`.
    otherwise: Disable it again until its server or disk works, and do not start its guests.
examples:
  - name: a directory
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        scsi0: old:100/vm-100-disk-0.raw
    expect: {commands: [pvesm set old --disable 0], never: [ping]}
  - name: a share
    base: node-with-listings
    files:
      alpha/etc/pve/storage.cfg: "cifs: old\n\tserver 192.0.2.9\n\tshare vms\n\tcontent images\n\tdisable\n"
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        onboot: 1
        scsi0: old:100/vm-100-disk-0.raw
    expect: {commands: [ping -c 3 192.0.2.9, pvesm set old --disable 0]}
