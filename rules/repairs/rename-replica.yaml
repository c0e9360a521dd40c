# `pvesr status` lists only the jobs of local guests, so it also shows that the disks on the target are not in use.
id: rename-replica
steps:
  - {include: before-power-on, when: brings_target_back}
  - role: change
    when: brings_target_back
    text: Bring {target} back online if it is still down. If it cannot be repaired, keep its disks and the job disabled, but undo any changes to HA.
    acts: ["power on {target}"]
    changes: ["online {target}"]
  - role: check
    when: is_start_unproven
    text: Check that the guest has started from its replica.
    on: "{source}"
    command: "{tool} status {vmid}"
    expect: "`status: running`."
    otherwise: Stop, and collect again. The disks on {target} may be the only usable ones.
  - role: check
    text: Check that the guest has not moved and that no replication run is in progress.
    on: "{source}"
    command: pvesr status --guest {vmid}
    expect: "`Target` is `local/{target}`, `Enabled` is `No`, and the state is not `SYNCING`."
    otherwise: If the job is missing or syncing, stop and collect again. The disks on {target} may be in use.
  - role: change
    each: disks
    text: Rename the disks on {target}. This preserves their data under names that replication ignores.
    on: "{target}"
    command: zfs rename {dataset} {aside}
  - role: check
    text: Check that all disks are renamed and that {target} has space for a full sync.
    on: "{target}"
    # The `AVAIL` of a container's volume is only what its quota leaves, so the pools are listed too.
    command: zfs list -o name,used,avail,written | grep -e '^[^/]*$' -e -{vmid}-disk-
    expect: each replicated disk has the prefix `old-`, and the pool's `AVAIL` exceeds their `USED`.
    otherwise: If `LastSync` was after the collection, a disk without it is the new replica, so continue. If not, rename it or free up space first.
  - role: change
    text: Enable replication again. Its next run is a full sync.
    on: "{source}"
    command: pvesr enable {job}
