id: newer-data-on-replica
stage: data
goal: Save the data of {guest} that exists only on {target}.
goal_many: Save any newer data that is left of {subjects}.
goal_when:
  - text: "Disable replication {every_enabled_jobs:job|jobs} {every_enabled_jobs} before {every_target} {every_target:returns|return}, because HA restarts {every_guest} from older data. Then save the newer data on {every_target}."
    when: [enabled_jobs, awaits_recovery]
  - text: "Disable replication {every_enabled_jobs:job|jobs} {every_enabled_jobs}, and then save the data of {every_guest} that exists only on {every_target}."
    when: enabled_jobs
    unless: may_be_gone
  # This goal needs no condition. It applies as soon as one of the subjects has an enabled job.
  - text: "Disable replication {every_enabled_jobs:job|jobs} {every_enabled_jobs}, and save any newer data that is left of {subjects}."
  - text: "Save any newer data that is left of {subjects}."
    when: may_be_gone
forbids:
  - {text: "pvesr enable {item}", each: jobs}
  - {text: "pvesr schedule-now {item}", each: jobs}
  - "migrate {vmid}"
  - "{tool} migrate {vmid}"
  - "ha-manager migrate {guest}"
  - "ha-manager relocate {guest}"
afterward:
  - text: Once {target} has rejoined, run `pvesr schedule-now {job}` on {source}, and verify the sync with `pvesr status`.
    when: target_rejoins_later
tested:
  extent: repair
  version: Proxmox VE 9.1.7 with zfs-fuse 0.7.0
  limits: >-
    The check for data, its skip and the rename also ran on OpenZFS 2.1.11 for a VM and a container, with the data
    still there, only in an unsent snapshot, and overwritten. Each run of the job was typed as its ZFS commands there.
    With the data still there, both copies also survived two runs by the replication code of Proxmox VE 8.4.
  stopped_when: the job was still syncing
steps:
  - {include: hold-replication}
  - {include: rename-replica}
  - {include: verify-replication, unless: target_rejoins_later}
  - role: change
    when: ha_may_migrate
    unless: is_in_error
    text: Resume HA management.
    on: "{source}"
    command: ha-manager set {guest} --state started
  - role: change
    when: fails_back_by_rule
    unless: is_in_error
    text: Turn failback on again, which starts the migration to {target}.
    on: "{source}"
    command: ha-manager set {guest} --failback 1
  - role: change
    when: failback_group
    unless: is_in_error
    text: Turn failback on again once the jobs of all guests in the group are enabled again. This starts the migration to {target}.
    on: "{source}"
    command: ha-manager groupset {failback_group} --nofailback 0
examples:
  - name: the old node is still down, and the guest has several disks
    base: recovered-onto-replica
    files:
      alpha/etc/pve/nodes/beta/qemu-server/100.conf: |
        efidisk0: local-zfs:vm-100-disk-1,size=1M
        name: web
        scsi0: local-zfs:vm-100-disk-0,size=32G
        scsi1: local-zfs:vm-100-disk-2,replicate=0,size=32G
    expect:
      commands:
        - pvesr disable 100-0
        - pvesr status --guest 100
        - zfs rename rpool/data/vm-100-disk-0 rpool/data/old-vm-100-disk-0
        - zfs rename rpool/data/vm-100-disk-1 rpool/data/old-vm-100-disk-1
        - pvesr enable 100-0
      never: [vm-100-disk-2, schedule-now]
      says: [Bring alpha back online, is still trying to, nothing to save, the pool's]
  - name: automatic rebalancing
    base: recovered-onto-replica
    files:
      alpha/etc/pve/datacenter.cfg: "crs: ha=dynamic,ha-auto-rebalance=1\n"
    expect: {commands: [pvesr disable 100-0, --state ignored, zfs rename, pvesr enable 100-0, --state started]}
  - name: rebalancing on start
    base: recovered-onto-replica
    files:
      alpha/etc/pve/datacenter.cfg: "crs: ha-rebalance-on-start=1\n"
    expect: {commands: [--state ignored, zfs rename, --state started]}
  - name: failback without rebalancing
    base: recovered-onto-replica
    files:
      alpha/etc/pve/datacenter.cfg: "crs: ha=static,ha-auto-rebalance=0\n"
      alpha/etc/pve/ha/rules.cfg: |
        node-affinity: prefer-alpha
          nodes alpha:5,beta:3
          resources vm:100
    expect: {commands: [--failback 0, zfs rename, pvesr enable 100-0, --failback 1], never: [--state]}
  - name: the logs end before the recovery
    base: replicated-ha-guest
    lines:
      beta: |
        Mar 14 01:10:00 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 01:10:50 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 01:10:50 beta pve-ha-crm[2061]: node 'alpha': state changed from 'unknown' => 'fence'
    expect: {commands: [pvesr disable 100-0, ha-manager status, pvesr status, zfs rename, pvesr enable 100-0]}
  - name: no node was lost
    base: replicated-ha-guest
    expect: {repair: false}
  - name: the backup is newer than the replica
    base: recovered-onto-replica
    lines:
      alpha: |
        Mar 14 00:40:00 alpha pvescheduler[900]: INFO: Starting Backup of VM 100 (qemu)
        Mar 14 00:41:00 alpha pvescheduler[900]: INFO: Finished Backup of VM 100 (00:01:00)
    files:
      alpha/var/log/pve/replicate/100-0: |
        2026-03-14 00:15:00 100-0: start replication job
        2026-03-14 00:15:01 100-0: create snapshot '__replicate_100-0_1773447300__' on local-zfs:vm-100-disk-0
        2026-03-14 00:15:05 100-0: end replication job
    expect: {says: [Protect it from pruning]}
