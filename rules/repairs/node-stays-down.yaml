# The alternative to waiting for a node (pve-docs:pmxcfs.adoc, pvesr.adoc, pvecm.adoc).
id: node-stays-down
stage: quorum
goal: If {lost} cannot come back, continue on the rest of the cluster instead.
cautions:
  - text: Arming HA while {lost} {lost:is|are} down starts replicated guests without the writes since their last sync. Powering on {lost} first loses nothing, unless a guest was already started elsewhere.
    when: [is_disarmed, reversed]
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: HA groups and the restore of a VM were not tested.
  stopped_when: the node had returned
steps:
  - role: check
    text: Check that {lost} {lost:has|have} not returned.
    on: "{survivor}"
    command: corosync-quorumtool -l
    expect: "{lost} {lost:is|are} not listed."
    otherwise: Stop, and collect again. These steps would stop running guests or start them a second time.
  - role: check
    each: lost
    changes: ["not online {item}"]
    text: Confirm on site or through the BMC that {lost} {lost:is|are} powered off, and disconnect the power.
    expect: "{lost} cannot start again unnoticed."
    otherwise: Stop. With a node that is still running, these steps cause a split-brain and corrupt guest disks.
  - role: change
    when: votes
    text: Restore quorum by lowering the expected votes. This lasts until corosync restarts or a node joins.
    on: "{survivor}"
    command: pvecm expected {votes}
  - role: verify
    when: votes
    text: Verify the quorum.
    on: "{survivor}"
    command: pvecm status
    expect: "`Quorate: Yes`. Guests with the onboot option that were waiting for it now start."
  - role: protect
    each: reversed
    text: Disable replication, which would overwrite the newer data on {lost} after a return.
    on: "{survivor}"
    command: pvesr disable {job}
  - role: check
    each: restored
    when: may_have_disks
    text: Check whether another node has the current disks of {every_guest}, which the bundle does not show.
    expect: no other node has them.
    otherwise: Move the guest's configuration to that node's directory in /etc/pve/nodes, and start it. Leave that guest out of the remaining steps, and continue.
  - role: check
    each: restored
    when: [is_in_ha, age]
    text: Check that HA has not started {every_guest} on an outdated replica.
    on: "{survivor}"
    command: ha-manager status
    expect: it is not `started` on another node.
    otherwise: Stop, and collect again. The replica then has writes that no backup has.
  - role: protect
    each: restored
    when: is_in_ha
    text: Keep HA from starting the original of {every_guest} next to a restored copy. Leave it disabled for as long as that copy exists.
    on: "{survivor}"
    command: ha-manager set {guest} --state disabled
    hands_over: true
  # The file stays, because a new guest would otherwise get the VMID that the disks and backups still have.
  - role: protect
    each: restored
    when: starts_at_boot
    unless: is_ha
    text: Turn off “Start at boot” for {every_guest}, so that the original cannot start next to a restored copy.
    on: "{survivor}"
    command: sed -i '/^onboot:/d' /etc/pve/nodes/{old_node}/{config_dir}/{vmid}.conf

  # In pve-ha-manager 5.1.3, `rules set` fails without `--resources`, even if they do not change.
  - role: change
    each: relaxed
    when: kind=nodes
    text: Let HA use nodes outside the rule {rule}, unless a license or a device rules them out.
    on: "{survivor}"
    command: ha-manager rules set node-affinity {rule} --strict 0 --resources {resources}
  - role: change
    each: relaxed
    when: kind=group
    text: Let HA use nodes outside the group {rule}, unless a license or a device rules them out.
    on: "{survivor}"
    command: ha-manager groupset {rule} --restricted 0
  - role: change
    each: relaxed
    when: kind=apart
    text: Disable the HA rule {rule}, so that its guests may share a node.
    on: "{survivor}"
    command: ha-manager rules set resource-affinity {rule} --disable 1 --resources {resources}
  - {include: arm-ha}
  - role: verify
    each: recovered
    text: Verify that HA recovers {every_guest}.
    on: "{survivor}"
    command: ha-manager status
    expect: the state is `started` on another node within five minutes.
    otherwise: Collect again. HA does not recover a guest in the state `freeze`.
  - role: change
    each: recovered
    when: is_replica
    text: >-
      Check the data of {guest}, whose replica lacks the writes since the last sync[[ (up to {age})]].[[ Its backup of {newer_backup}
      may be newer than the replica, so protect that backup from pruning.]]

  - role: check
    each: moved
    when: is_stranded
    text: Check that {guest} is still on {old_node} and stopped.
    on: "{old_node}"
    command: "{tool} status {vmid}"
    expect: "`status: stopped`."
    otherwise: Stop, and collect again.
  - {include: leave-ha, each: moved, when: may_be_ha}
  - role: check
    each: moved
    when: may_be_recovered
    text: Check that HA had not yet moved {guest}.
    on: "{node}"
    command: ls /etc/pve/nodes/{old_node}/{config_dir}/{vmid}.conf
    expect: the file exists.
    otherwise: Stop, and collect again.
  - role: check
    each: moved
    when: newer_backup
    text: Compare the replica of {guest} with its backup of {newer_backup}, which may be newer than the last sync.
    expect: you can do without the writes that only the backup has.
    otherwise: Restore that backup under a new VMID without starting it, and reassign its newer disks to {guest} before the start. Then continue.
  - role: change
    each: moved
    when: is_incomplete
    unless: stays
    text: Move the configuration of {guest} to {node}[[, which has its data on {surviving}]].[[ A replica lacks up to {age} of writes.]]
    on: "{node}"
    command: mv /etc/pve/nodes/{old_node}/{config_dir}/{vmid}.conf /etc/pve/nodes/{node}/{config_dir}/
  - role: change
    each: moved
    unless: [is_replica, is_incomplete, stays]
    text: Move the configuration of {every_guest}, whose disks are on shared storage.
    on: "{node}"
    command: mv /etc/pve/nodes/{old_node}/{config_dir}/{vmid}.conf /etc/pve/nodes/{node}/{config_dir}/
  - role: change
    each: moved
    when: is_replica
    unless: [is_incomplete, stays]
    text: Move the configuration of {guest} to the node with its replica, which lacks the writes since the last sync[[ (up to {age})]].
    on: "{node}"
    command: mv /etc/pve/nodes/{old_node}/{config_dir}/{vmid}.conf /etc/pve/nodes/{node}/{config_dir}/
  - role: change
    each: moved
    when: lock=backup
    text: Remove the lock of the interrupted backup.
    on: "{node}"
    command: "{tool} unlock {vmid}"
  - role: check
    each: moved
    when: [is_incomplete, may_have_disks]
    text: Check whether {node} has the other volumes of {guest} too, which the bundle does not show.
    expect: they are missing or outdated.
    otherwise: Start the guest as it is. Leave it out of the remaining steps, and continue.
  # Without its EFI disk, a VM starts with default variables (qemu-server:src/PVE/QemuServer/OVMF.pm).
  - role: change
    each: moved
    when: [lost_firmware, lock=|backup]
    text: >-
      Detach `{lost_firmware}` from {guest}, because only {lost} has that firmware state, and add it again under Hardware. You may have to select the boot file
      in the firmware menu. An encrypted disk that relied on the TPM needs its recovery key.
    on: "{node}"
    command: qm set {vmid} --delete {lost_firmware}
  - role: change
    each: moved
    when: [lost_data, lock=|backup]
    text: >-
      Replace {lost_data} of {guest}, which only {lost} has. Restore a backup[[ such as that of {backed_up}]] under a new VMID, and do not start it or let it start at boot.
      Detach the lost {lost_data:disk|disks}, reassign the restored {lost_data:one|ones} to {guest}, and start {guest}. Never restore over {guest}, because that would erase {surviving}.
    on: "{node}"
  - {include: start-guest, each: moved, when: lock=|backup, unless: [obstacle, lost_data]}
  - role: change
    each: moved
    when: [obstacle, lock=|backup]
    text: "Adapt the configuration of {guest}, because {obstacle}. Then run `{tool} start {vmid}`."
    on: "{node}"
  - role: protect
    each: moved
    unless: lock=|backup
    text: Do not start {every_guest} yet. Collect again for the steps that remove the lock of the interrupted task.

  - role: change
    each: on_replica
    text: "Fix what keeps {guest} from starting on its replica[[ ({failure})]]. The replica lacks the writes since the last sync.[[ The backup of {newer_backup} is newer than the replica.]]"
    on: "{node}"
  - {include: clear-ha-error, each: on_replica, when: is_ha}
  - {include: start-guest, each: on_replica}

  - role: change
    each: restored
    when: [backup, is_vm]
    text: Restore {guest} as VM {new_vmid} from its backup of {backed_up}, or from any later one, and start it.[[ That backup is newer than the replica, which lacks up to {age} of writes.]]
    on: "{node}"
    command: qmrestore {backup} {new_vmid} --storage {storage} && qm start {new_vmid}
  - role: change
    each: restored
    when: backup
    unless: is_vm
    text: Restore {guest} as CT {new_vmid} from its backup of {backed_up}, or from any later one, and start it.[[ That backup is newer than the replica, which lacks up to {age} of writes.]]
    on: "{node}"
    command: pct restore {new_vmid} {backup} --storage {storage} && pct start {new_vmid}
  - role: change
    each: restored
    when: backed_up
    unless: backup
    text: Restore {guest} under a new VMID, and start it. Its last known backup is from {backed_up}, but may be stored on {lost}.
  - role: change
    each: restored
    unless: backed_up
    text: Move the physical disks of {every_guest} to another node, or restore a backup under a new VMID. The bundle shows no backup, but it can lack those that {lost} made, so check each backup storage with `pvesm list`.

  - role: protect
    when: reversed
    text: >-
      Before you ever power on {lost}, turn off HA failback and rebalancing for the replicated guests. Enable their jobs
      only after you have renamed their disks there with the prefix `old-`, which saves the newer data.
    hands_over: true
  - role: change
    each: moved
    when: may_be_ha
    text: Add {every_guest} to HA again once another node has the disks too.
    hands_over: true
  - role: protect
    each: relaxed
    text: Undo the change to {every_rule} once the cluster has enough nodes again.
  - role: protect
    text: >-
      Let {lost} return only with a working cluster network, and never lower the expected votes there. To retire a
      node, remove it with `pvecm delnode`, and reinstall it before it connects to this network again.
examples:
  - name: a guest on shared storage
    base: lost-node
    expect:
      commands: [mv /etc/pve/nodes/alpha/qemu-server/100.conf /etc/pve/nodes/beta/qemu-server/, qm start 100]
      never: [pvecm expected, pvesr]
      says: [alpha is powered off, pvecm delnode]
  - name: a replicated guest
    base: lost-node
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "memory: 2048\nonboot: 1\nscsi0: local-zfs:vm-100-disk-0\n"
      alpha/etc/pve/replication.cfg: "local: 100-0\n\ttarget beta\n\tsource alpha\n"
      beta/zfs-list.txt: |
        NAME  WRITTEN  TYPE
        rpool/data/vm-100-disk-0  0  volume
        rpool/data/vm-100-disk-0@__replicate_100-0_1773453600__  0  snapshot
    expect: {commands: [pvesr disable 100-0, mv /etc/pve, qm start 100], never: [pvesr enable], says: [up to 10 min]}
  - name: a guest with a local disk and a backup
    base: lost-node
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "memory: 2048\nonboot: 1\nscsi0: local-zfs:vm-100-disk-0\n"
      "alpha/var/log/pve/tasks/0/UPID:alpha:00001000:00002000:69B3CF10:vzdump:100:root@pam:": |
        INFO: starting new backup job: vzdump 100 --storage nas --compress zstd
        INFO: Starting Backup of VM 100 (qemu)
        INFO: creating vzdump archive '/mnt/pve/nas/dump/vzdump-qemu-100-2026_03_13-08_47_12.vma.zst'
        INFO: Finished Backup of VM 100 (00:01:00)
        TASK OK
    expect:
      commands: ["/^onboot:/d", "qmrestore nas:backup/vzdump-qemu-100-2026_03_13-08_47_12.vma.zst 101"]
      never: [qm start 100]
  - name: a strict rule leaves HA no node
    base: lost-node
    files:
      alpha/etc/pve/ha/resources.cfg: "vm: 100\n\tstate started\n"
      alpha/etc/pve/ha/rules.cfg: "node-affinity: pinned\n\tnodes alpha\n\tresources vm:100\n\tstrict 1\n"
    expect: {commands: [node-affinity pinned --strict 0 --resources vm:100, ha-manager status], never: [mv /etc/pve]}
  - name: the start on the replica failed, and a rule prefers the lost node
    base: failed-on-replica
    files:
      alpha/etc/pve/ha/rules.cfg: "node-affinity: home\n\tnodes alpha:2,beta:1\n\tresources vm:100\n"
    expect: {commands: [pvesr disable 100-0, --state disabled, --state started], says: [turn off HA failback]}
  - name: the storage of an HA guest is unknown
    base: lost-node
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "memory: 2048\nscsi0: san:vm-100-disk-0\n"
      alpha/etc/pve/storage.cfg: "dir: local\n\tpath /var/lib/vz\n\tcontent iso\n\nvendor: san\n\tcontent images\n"
      alpha/etc/pve/ha/resources.cfg: "vm: 100\n\tstate started\n"
    expect: {repair: false}
  - name: the node keeps logging
    base: lost-node
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:17:01 alpha CRON[2202]: (root) CMD (true)
    expect: {repair: false}
  - name: one of two nodes is left
    base: two-nodes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha corosync[1532]:   [QUORUM] Members[2]: 1 2
        Mar 14 02:10:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.30) was formed. Members left: 2
        Mar 14 02:10:00 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:10:00 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        Mar 14 03:17:01 alpha CRON[2201]: (root) CMD (true)
    expect: {commands: [pvecm expected 1], says: [beta is powered off]}
  - name: the other two nodes may have quorum
    base: three-nodes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
        Mar 14 02:10:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.30) was formed. Members left: 2 3
        Mar 14 02:10:00 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:10:00 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        Mar 14 03:17:01 alpha CRON[2201]: (root) CMD (true)
    expect: {repair: false}
