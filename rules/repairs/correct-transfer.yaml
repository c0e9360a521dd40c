# Changes one setting on which a migration or a replication run has failed.
id: correct-transfer
steps:
  - role: change
    when: error=local-cdrom
    text: Eject {volume} from {guest}, unless the guest is still reading from it.
    on: "{source}"
    command: qm set {vmid} --{option} none,media=cdrom
  - role: check
    when: error=bind-mount
    text: Check that the target node[[ {target}]] has the same data in {volume}, because a migration does not copy a bind mount.
    expect: the directory is the same share on both nodes, or you have copied it.
    otherwise: Stop. The container would run without its data.
  - role: change
    when: error=bind-mount
    text: Mark the bind mount as shared. If the change stays pending, restart the container.
    acts: [restart guest]
    on: "{source}"
    command: pct set {vmid} --{option} {new_value}
  - role: change
    when: error=volume-not-replicable
    text: Exclude {volume} ({option}) from replication. If it is on local storage and {guest} must be able to fail over, move it to the ZFS storage instead.
    on: "{source}"
    command: "{tool} set {vmid} --{option} {new_value}"
  - role: change
    when: error=volume-not-replicable
    unless: is_vm
    text: If {guest} is running, run `pct reboot {vmid}` at a suitable time. Until then, the change stays pending, and replication keeps failing.
    on: "{source}"
  - role: change
    when: error=storage-not-on-node
    text: If {excluded} has the pool or share of storage {storage}, add it to the nodes of that storage. Otherwise, move the disks of {every_guest} to a storage that both nodes have.
    on: "{source}"
    command: pvesm set {storage} --nodes {new_value}
  - role: change
    when: error=storage-disabled
    text: Enable storage {storage}, unless it was disabled for work that is still in progress.
    on: "{source}"
    command: pvesm set {storage} --disable 0
  - role: change
    when: error=bridge-missing
    text: Under System > Network, create the bridge {bridge} in the same network as on {source}, and apply the configuration.
    on: "{target}"
