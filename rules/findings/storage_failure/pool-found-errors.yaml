id: pool-found-errors
class: storage_failure
title: "ZFS pool {error.fields.pool}[[ on {node}]] reported I/O or checksum errors"
summary: "ZFS[[ on {node}]] logged I/O or checksum errors in pool {error.fields.pool}[[, starting at {error.start}]].[[ The first checksum error that names a device was on {member.fields.vdev}.]][[ A scrub finished at {scrub.start}.]][[ The error reports in `zpool events` name {reports.fields.devices}.]]"
course: fault
headline:
  subject: "ZFS pool {error.fields.pool}[[ on {node}]]"
  says: "reported I/O or checksum errors"
  since: "has reported I/O or checksum errors"
  now: "has I/O or checksum errors"
  consequence: "[[A scrub ran on pool {scrub.fields.pool}.]]"
  reason: "ZFS pool {error.fields.pool}[[ on {elsewhere}]] reported errors"
check: "ZFS I/O and checksum errors"
component: zfs
criticality: medium
severity_reason: "ZFS can repair such errors only while an intact replica exists"
confidence: 0.9
per: node
merge: {within: 12h, on: same}
find:
  - as: error
    any:
      - {event: [zfs_deadman, storage.zed_event], where: {class: [checksum, io, data, probe_failure, ereport.fs.zfs.checksum, ereport.fs.zfs.io, ereport.fs.zfs.data, ereport.fs.zfs.probe_failure]}, on: same}
      - {event: storage.disk_error, where: {error: "52"}, on: same}
  - {as: scrub, event: storage.zed_event, where: {class: [scrub_finish], pool: "{error.fields.pool}"}, on: same, between: [error.start, error.end + 2d], optional: true}
  - {as: member, event: [zfs_deadman, storage.zed_event], where: {class: [checksum, ereport.fs.zfs.checksum], pool: "{error.fields.pool}", vdev: {not: ""}}, on: same, between: [error.start, error.end + 12h], pick: first, optional: true}
  - as: known
    absence:
      any:
        - {state: disk.failing, on: same, between: [error.start - 10m, error.end + 10m]}
        - {state: [storage.offline, storage.degraded], where: {storage: "{error.fields.pool}"}, on: same}
    coverage: best_effort
  - {as: reports, snapshot: zpool_events, where: {pool: "{error.fields.pool}", errors: {above: 0}}, on: same, pick: last, optional: true}
  - {as: listed, state: [pool.data_lost, pool.replica_damaged], where: {pool: "{error.fields.pool}"}, on: same, optional: true}
storages: "{error.fields.pool}"
causes:
  - {name: hardware, cause: hardware, prior: 1.0, decided_by: "the SMART data, cables and controller of the pool's disks, and the result of a memory test"}
diagnose:
  - text: "Check which disk has errors and whether any files are damaged"
    on: "{node}"
    command: "timeout -k 5 20 zpool status -v {error.fields.pool}"
    expect: "`No known data errors`, which means that ZFS found no damage that it could not repair. Any listed files are damaged."
avoid:
  - text: "Do not clear the error counters until you have used them to identify the disk"
fix:
  - text: "Restore any damaged files and disks that belong to this node or its guests from a backup"
    aim: restore
    where: {listed.fields.pool: ""}
    caution: "Restore nothing for a listed snapshot, or for a volume of a guest that runs on another node, because the guest's own disk may be intact. Check inside the guest that its files can still be read. Restore a guest to a new VMID, because a restore over the existing guest deletes its newer data. If a guest is replicated, check its replica first, because that can be intact and newer than any backup."
    follows_check: true
  - text: "Replace a disk if it has read or write errors or bad SMART data. If there are only checksum errors, test the memory and check the cables and the controller first"
    aim: restore
    follows_check: true
why: |
  In a mirror or RAIDZ vdev, ZFS repairs an error from the redundant data. Data is lost if errors affect all copies of a
  block.
not_to_confuse:
  - "A scrub that finished without errors."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_zfs
examples:
  - name: checksums in a scrub
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha zed[4711]: eid=21 class=scrub_start pool='tank'
        Mar 14 02:15:07 alpha zed[4712]: eid=22 class=data pool='tank' priority=4 err=52 flags=0x808081 bookmark=54:3:0:11
        Mar 14 02:15:09 alpha zed[4713]: eid=23 class=data pool='tank' priority=4 err=52 flags=0x808081 bookmark=54:3:0:11
        Mar 14 02:25:07 alpha zed[4714]: eid=24 class=scrub_finish pool='tank'
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: checksums of two disks
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha zed[4711]: eid=21 class=scrub_start pool='tank'
        Mar 14 02:15:07 alpha zed[4712]: eid=22 class=checksum pool='tank' vdev=sdc1 size=131072 offset=8192 priority=4 err=52 flags=0x100080
        Mar 14 02:15:09 alpha zed[4713]: eid=23 class=checksum pool='tank' vdev=sdd1 size=131072 offset=8192 priority=4 err=52 flags=0x100080
        Mar 14 02:25:07 alpha zed[4714]: eid=24 class=scrub_finish pool='tank'
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a clean scrub
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha zed[4711]: eid=21 class=scrub_start pool='tank'
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:25:07 alpha zed[4714]: eid=24 class=scrub_finish pool='tank'
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
