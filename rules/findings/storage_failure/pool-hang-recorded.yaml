id: pool-hang-recorded
split_from: pool-errors-recorded
class: storage_failure
title: "ZFS pool {reports.fields.pool}[[ on {node}]] {reports.fields.worst}"
summary: "`zpool events`[[ on {node}]] shows that pool {reports.fields.pool} {reports.fields.worst}.[[ The reports name {reports.fields.devices}.]] They can date from any time since the last boot."
phrases:
  reports.fields.worst: {hung: had hung I/O, suspended: was suspended after I/O failures}
check:
  name: "Hung I/O in the ZFS event queue"
  fallback: true
component: zfs
course: event
headline:
  subject: "ZFS pool {reports.fields.pool}[[ on {node}]]"
  says: "{reports.fields.worst} at some time since the last boot"
  consequence: "[[The reports name {reports.fields.devices}.]]"
criticality: medium
severity_reason: "every guest on the pool stalls while its I/O hangs"
confidence: 0.95
per: node
find:
  - {as: reports, snapshot: zpool_events, where: {worst: [hung, suspended]}, on: same}
  - as: unlogged
    absence:
      any:
        - {event: [zfs_deadman, storage.zed_event], where: {pool: "{reports.fields.pool}", class: [deadman, io_failure]}, on: same}
        - {state: [storage.offline, storage.degraded], where: {storage: "{reports.fields.pool}"}, on: same}
    coverage: best_effort
diagnose:
  - text: "Check the disks of pool {reports.fields.pool} for errors and slow I/O"
    on: "{node}"
    command: "timeout -k 5 20 zpool status -s {reports.fields.pool}"
    expect: "all disks are `ONLINE`, and their counters are 0."
prevent:
  - text: "Check the cables, the controller and the SMART data of the disks in pool {reports.fields.pool}"
why: |
  ZFS creates a `deadman` report when a request has been waiting for five minutes, and an `io_failure` report when it
  suspends a pool. The kernel keeps these reports even if ZED is not running.
not_to_confuse:
  - "Reports about a disk that has since been replaced."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_zfs
examples:
  - name: a hung request
    files:
      alpha/output.txt: |
        TIME                           CLASS
        Mar  4 2026 02:13:05.650012575 ereport.fs.zfs.deadman
                pool = "tank"
                vdev_path = "/dev/sdb1"
    expect: {fires: {nodes: [alpha]}}
  - name: a slow request
    files:
      alpha/output.txt: |
        TIME                           CLASS
        Mar  4 2026 02:13:05.650012575 ereport.fs.zfs.delay
                pool = "tank"
                vdev_path = "/dev/sdb1"
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
