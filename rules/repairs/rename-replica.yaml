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
  - {include: check-replica-unused}
  # A sync discards only what was written before it, so its time proves nothing. Data in a snapshot that was never sent
  # does not count as `WRITTEN` of the disk.
  - role: check
    decides: true
    text: >-
      Check whether {target} has data of its own. It does if a disk there (a name without `@` or `old-`) has a `WRITTEN` above 0,
      or a snapshot with a `GUID` that {source} lacks.
    on: both nodes
    command: zfs list -t all -o name,written,guid | grep -e NAME -e -{vmid}-
    expect: "{target} has such data. A cloud-init volume does not count."
    otherwise: >-
      If either node lists no volume, stop and collect again, because its pool may not be imported.
      If every disk on {target} has a `WRITTEN` of 0 and only snapshots that {source} has too,
      there is nothing to save. Rename nothing, and skip to {next_step}.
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
    command: zfs list -o name,used,avail,written | grep -e '^[^/]*$' -e -{vmid}-
    expect: each replicated disk has the prefix `old-`, and the pool's `AVAIL` exceeds their `USED`.
    otherwise: Give any other replicated disk an unused name that begins with `old-`, or free up space without deleting these disks. Then repeat this check.
  - role: change
    text: Enable replication again. If you have renamed the disks, its next run to {target} is a full sync.
    on: "{source}"
    command: pvesr enable {job}
