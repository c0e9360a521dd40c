id: data-lost-in-pool
class: storage_failure
title: "ZFS pool {lost.fields.pool}[[ on {node}]] has permanent data errors[[ on disks of {guests}]]"
summary: "`zpool status`[[ on {node}]] lists data in pool {lost.fields.pool} that ZFS could not repair[[, including {lost.fields.files}]].[[ The first checksum or data error in this pool was logged at {lost.start}.]]"
course: fault
kind: state
headline:
  subject: "ZFS pool {lost.fields.pool}[[ on {node}]]"
  says: "reported permanent data errors"
  since: "has had permanent data errors"
  now: "has permanent data errors"
  consequence: "[[The damage affects disks of {guests}.]]"
  reason: "data in ZFS pool {lost.fields.pool}[[ on {elsewhere}]] was damaged"
  weight: 10
impact: {effect: data_lost, text: "Damaged data on its disk or in a snapshot", harm: damages_data}
check:
  name: "Permanent ZFS data errors"
  outputs: [zpool_status]
component: zfs
criticality: high
severity_reason: "ZFS has no intact replica from which to repair the data"
confidence: 0.95
per: node
find:
  - {as: lost, state: pool.data_lost, on: same}
guests: "{lost.fields.guests}"
causes:
  - {name: hardware, cause: hardware, prior: 1.0, decided_by: "the SMART data and cables of the pool's disks, and the result of a memory test"}
  - {name: unknown, cause: unknown, prior: 0.0, decided_by: "the result of a memory test"}
diagnose:
  - text: "List the damaged files and guest disks, and check the error counters of each disk"
    on: "{node}"
    command: "timeout -k 5 20 zpool status -v {lost.fields.pool}"
    expect: "`No known data errors`. Otherwise, the damaged files are listed below `errors:`. A name such as `vm-100-disk-0` is a guest disk."
avoid:
  - text: "Do not delete backups of the affected guests, because newer backups can contain the damage or fail"
fix:
  - text: "Restore the listed files and disks that belong to this node or its guests from a backup that predates the damage"
    aim: restore
    caution: "Restore nothing for a listed snapshot, or for a volume of a guest that runs on another node, because the guest's own disk may be intact. Check inside the guest that its files can still be read. Restore a guest to a new VMID, because a restore over the existing guest deletes its newer data. If a guest is replicated, check its replica first, because that can be intact and newer than any backup."
prevent:
  - text: "Test the memory of {node}, replace any disk that has errors, then scrub the pool twice to clear the error list"
why: |
  ZFS reports a permanent error when it has no intact copy of a block. A guest that reads such a block gets an I/O
  error, which can stop the guest or damage its file system.
not_to_confuse:
  - "Checksum errors that ZFS repaired. In that case, `zpool status -v` lists no files."
references:
  - https://openzfs.github.io/openzfs-docs/msg/ZFS-8000-8A
examples:
  - name: the end of a status names a guest's disk, and the log one disk
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha zed[4101]: eid=51 class=checksum pool='tank' vdev=sda1 algorithm=fletcher4 size=16384 offset=81920 priority=4 err=52 flags=0x1000b0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/zpool-status.txt: |
        errors: Permanent errors have been detected in the following files:

                tank/data/vm-140-disk-1:<0x1>
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a pool of one disk
    files:
      alpha/zpool-status.txt: |2
          pool: tank
         state: ONLINE
        status: One or more devices has experienced an error resulting in data
                corruption.  Applications may be affected.
        config:

                NAME        STATE     READ WRITE CKSUM
                tank        ONLINE       0     0     0
                  sda1      ONLINE       0     0     6

        errors: Permanent errors have been detected in the following files:

                /tank/dump/old.vma.zst
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: all is well
    files:
      alpha/zpool-status.txt: |2
          pool: tank
         state: ONLINE
        config:

                NAME        STATE     READ WRITE CKSUM
                tank        ONLINE       0     0     0
                  sda1      ONLINE       0     0     0

        errors: No known data errors
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
