# The bundle does not show the names of the disks, or that the guest has usable disks on one other node.
id: newer-data-undecided
stage: data
goal: Keep replication from overwriting the newest data of {guest} on {target}.
goal_many: Keep replication from overwriting the newest data of {subjects}.
goal_when:
  - text: "Disable replication {every_enabled_jobs:job|jobs} {every_enabled_jobs} before {every_target} {every_target:returns|return}, because HA restarts {every_guest} from older data. Then save the newer data on {every_target}."
    when: [enabled_jobs, awaits_recovery]
  - text: "Disable replication {every_enabled_jobs:job|jobs} {every_enabled_jobs}, and save any newer data that is left of {subjects}."
    when: [enabled_jobs, may_be_gone]
  - text: "Disable the replication of {every_guest}, and save any newer data that is left on {every_target}."
    when: may_be_gone
  # This goal needs no condition. It applies as soon as one of the subjects has an enabled job.
  - text: "Disable replication {every_enabled_jobs:job|jobs} {every_enabled_jobs} before {every_enabled_jobs:it overwrites|they overwrite} the newest data of {subjects}."
forbids:
  - {text: "pvesr enable {item}", each: jobs}
  - {text: "pvesr schedule-now {item}", each: jobs}
  - "migrate {vmid}"
  - "{tool} migrate {vmid}"
  - "ha-manager migrate {guest}"
  - "ha-manager relocate {guest}"
tested:
  extent: repair
  version: Proxmox VE 9.1.7 with zfs-fuse 0.7.0
  limits: It covered a target that was down.
  stopped_when: the job was still syncing
steps:
  - {include: hold-replication}
  - {include: check-replica-unused, when: can_compare}
  - role: check
    decides: true
    when: can_compare
    text: >-
      Check whether {target} has data of its own. It does if a disk there (a name without `@` or `old-`) has a `WRITTEN` above 0,
      or a snapshot with a `GUID` that {source} lacks.
    on: both nodes
    command: zfs list -t all -o name,written,guid | grep -e NAME -e -{vmid}-
    expect: >-
      {target} has such data. Only if the guest is running on {source} and not on {target},
      rename all of its disks on {target} with the prefix `old-`.
    otherwise: >-
      If either node lists no volume, stop and collect again, because its pool may not be imported.
      If every disk on {target} has a `WRITTEN` of 0 and only snapshots that {source} has too,
      there is nothing to save. Rename nothing, run `pvesr enable` for the job, undo any changes to HA, and stop.
  - role: check
    unless: [can_compare, target_is_down]
    text: Check which disks on {target} hold data that was never replicated.
    on: "{target}"
    command: zfs list -t all -o name,written,creation | grep -e NAME -e -{vmid}-
    expect: >-
      `WRITTEN` is above 0 for such a disk. Only if the guest is running on another node and not on {target},
      rename all of its disks on {target} with the prefix `old-`.
    otherwise: Stop, and collect a complete bundle from all nodes. Keep the job disabled until the new report enables it.
  - role: protect
    text: >-
      Once {target} is online and the guest is running on another node, collect again from both for the steps that
      rename the disks on {target}. Only after that, run `pvesr enable` and undo any changes to HA.
    hands_over: true
    allow: {check: the next report has the checks that precede the quoted command}
examples:
  - name: the pool of the storage is unknown
    base: recovered-onto-replica
    files:
      alpha/etc/pve/nodes/beta/qemu-server/100.conf: |
        name: web
        scsi0: local-zfs:vm-100-disk-0,size=32G
        scsi1: other:vm-100-disk-0,size=32G
    expect: {commands: [pvesr disable 100-0], never: [zfs rename, pvesr enable]}
  - name: all names are known
    base: recovered-onto-replica
    expect: {repair: false}
