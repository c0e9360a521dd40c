id: undo-zfs-command
stage: storage
goal: Undo the change of dataset {name}[[ on {node}]].
tested:
  extent: repair
  version: Proxmox VE 9.1.7 with zfs-fuse 0.7.0
  limits: It covered a renamed dataset with an HA container. The line of the pool's history was added to the bundle.
  stopped_when: the storage had been changed to the new name
steps:
  - role: check
    text: Confirm that {name} was not changed on purpose.
    expect: It has the current data, and its guests are meant to write to it.
    otherwise: Stop. A dataset that was set aside or write-protected may be the only good copy.
  - role: check
    text: Check that the dataset still has its new name, and that no storage has been changed to use it.
    when: key=name
    on: "{node}"
    command: zfs list -o name {new}; grep -x '\s*pool '{new} /etc/pve/storage.cfg
    expect: The dataset is listed, and no `pool` line follows.
    otherwise: Stop. Renaming it would take the disks away from the guests of that storage.
  - role: change
    text: Give the dataset its previous name.
    when: key=name
    on: "{node}"
    command: zfs rename {new} {old}
  - role: change
    text: Restore the previous value of `{key}`.
    unless: key=name
    on: "{node}"
    command: zfs set {key}={old} {name}
  - role: verify
    text: Verify the dataset.
    on: "{node}"
    command: zfs list -o name,avail,readonly {name}
    expect: It is listed, has space available and is not read-only.
examples:
  - name: the dataset of a storage was renamed
    base: node-with-listings
    files:
      alpha/etc/pve/storage.cfg: |
        zfspool: fast
            pool tank/guests
            content images
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        onboot: 1
        scsi0: fast:vm-100-disk-0
      alpha/commands/zfs-list.txt: |
        NAME USED AVAIL REFER MOUNTPOINT
        tank 8G 90G 96K /tank
        tank/vms 8G 90G 96K /tank/vms
        tank/vms/vm-100-disk-0 8G 90G 8G -
      alpha/commands/zpool-history.txt: |
        ### [alpha] query zpool_history ###
        # began 2026-03-14T02:30:00+0000, limit 10 s
        at=2026-03-14 01:00:00 UTC	action=zfs rename	arguments=tank/guests tank/vms
        # ended 2026-03-14T02:30:00+0000, ok, exit 0
    expect: {commands: [zfs rename tank/vms tank/guests]}
