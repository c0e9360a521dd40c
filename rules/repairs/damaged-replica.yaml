id: damaged-replica
rules: replica-damaged
answers: [pool-found-errors]
subject: "{damage.fields.dataset} on {node}"
stage: redundancy
goal: Replace the damaged replica of {guest} on {node} with a full sync from {damage.fields.source}.
goal_many: Replace the damaged replicas of {every_guest} with a full sync.
table: {Guest: guest, Job: damage.fields.job, Source: damage.fields.source, Target: node, Disk: damage.fields.dataset}
cautions:
  - Do not restore {every_guest} from a backup because of this damage, which is in a replica.
  - Do not migrate {every_guest} to {every_node} or rely on a failover until the full sync has finished.
tested: {extent: none, limits: "No replica has been damaged in the lab."}
steps:
  - role: check
    text: Check that the disks that {every_guest} uses are intact.
    on: "{damage.fields.source}"
    command: timeout -k 5 20 zpool status -v {damage.fields.pool}
    expect: "the pool is `ONLINE`, with `No known data errors`."
    otherwise: Stop, and keep the replica. It may have blocks that are damaged on the source.
  - role: check
    text: Check the disks that will receive the new replica, and their free space.
    on: "{node}"
    command: timeout -k 5 20 zpool status {damage.fields.pool}; zfs list -o name,used,avail {damage.fields.pool} {damage.fields.dataset}
    expect: "no disk has `READ` or `WRITE` errors, and the pool's `AVAIL` exceeds the `USED` of the replica."
    otherwise: Stop until you have replaced that disk or added space.
  - role: protect
    text: Disable replication, so that no run starts while you rename the replica.
    on: "{damage.fields.source}"
    command: pvesr disable {damage.fields.job}
  # `pvesr status` lists only the jobs of local guests, so it also shows that the replica is not in use.
  - role: check
    text: Check that the guest has not moved, and that its job is idle.
    on: "{damage.fields.source}"
    command: pvesr status --guest {vmid}
    expect: "job {damage.fields.job} has the `Target` `local/{node}`, and its state is not `SYNCING`."
    otherwise: If the job is missing or has another target, stop and collect again, because the disks on {node} may be in use. If it is syncing, let the run end, and repeat this check.
  - role: check
    text: Check that the replica holds no data of its own, because the next run overwrites the other disks of the guest.
    on: both nodes
    command: zfs list -t all -o name,written,guid | grep -e NAME -e -{vmid}-
    expect: >-
      each disk on {node} has a `WRITTEN` of 0, and {damage.fields.source} also has the `GUID` of its newest snapshot.
      Ignore the `WRITTEN` of snapshots, cloud-init volumes, and the volumes with the prefix `old-`.
    otherwise: Stop, leave the job disabled, and collect again.
  - role: change
    text: Rename the damaged replica. This keeps its data under a name that replication ignores.
    on: "{node}"
    command: zfs rename {damage.fields.dataset} {damage.fields.aside}
    expect: no error.
    otherwise: If that name exists, it belongs to other data, which you must keep. Use an unused name that begins with `old-`, and continue.
  - role: change
    text: Enable replication again, and start the full sync.
    on: "{damage.fields.source}"
    command:
      - pvesr enable {damage.fields.job}
      - pvesr schedule-now {damage.fields.job}
  - {include: verify-replication, given: {source: "{damage.fields.source}"}}
afterward:
  - Once the sync has succeeded, destroy the volume that you have just renamed on {node}, if `zpool status -v` lists it as damaged. Keep any other `old-` volume. Then scrub the pool twice to clear its list of errors.
examples:
  - name: the target lists the disk
    base: replicated-ha-guest
    files:
      beta/zpool-status.txt: |2
          pool: rpool
         state: ONLINE
        config:

                NAME        STATE     READ WRITE CKSUM
                rpool       ONLINE       0     0     0
                  sda1      ONLINE       0     0     6

        errors: Permanent errors have been detected in the following files:

                rpool/data/vm-100-disk-0:<0x1>
    expect:
      commands: [zpool status -v rpool, pvesr disable 100-0, pvesr status, zfs rename rpool/data/vm-100-disk-0 rpool/data/old-vm-100-disk-0, pvesr enable 100-0]
      never: [qmrestore, zfs destroy]
  - name: the node of the guest lists the disk
    base: replicated-ha-guest
    files:
      alpha/zpool-status.txt: |2
          pool: rpool
         state: ONLINE
        config:

                NAME        STATE     READ WRITE CKSUM
                rpool       ONLINE       0     0     0
                  sda1      ONLINE       0     0     6

        errors: Permanent errors have been detected in the following files:

                rpool/data/vm-100-disk-0:<0x1>
    expect: {repair: false}
