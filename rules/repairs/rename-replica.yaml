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
  # The run that has overwritten the disks has also made them the only current replica.
  - role: check
    text: Check that the guest has not moved, and that no run has reached {target} since {data_since}.
    on: "{source}"
    command: pvesr status --guest {vmid}
    expect: "`Target` is `local/{target}`, `Enabled` is `No`, the state is not `SYNCING`, and `LastSync` is `-` or earlier than that."
    otherwise: >-
      If the job is missing or has another target, stop and collect again, because the disks on {target} may be in use.
      If it is enabled or syncing, disable it, let the run end, and repeat this check.
      If only `LastSync` is later, the disks are now a current replica. Rename nothing, and skip to {next_step}.
    skip_past: check-space
  - role: change
    each: disks
    text: Rename the disks on {target}. This preserves their data under names that replication ignores. For a disk that an earlier attempt has renamed, the command fails and changes nothing.
    on: "{target}"
    command: zfs rename {dataset} {aside}
  - role: check
    name: check-space
    text: Check that all disks are renamed and that {target} has space for a full sync.
    on: "{target}"
    # The `AVAIL` of a container's volume is only what its quota leaves, so the pools are listed too.
    command: zfs list -o name,used,avail,written | grep -e '^[^/]*$' -e -{vmid}-disk-
    expect: each replicated disk has the prefix `old-`, and the pool's `AVAIL` exceeds their `USED`.
    otherwise: Give any other replicated disk an unused name that begins with `old-`, or free up space without deleting these disks. Then repeat this check.
  - role: change
    text: Enable replication again. If you have renamed the disks, its next run is a full sync.
    on: "{source}"
    command: pvesr enable {job}
