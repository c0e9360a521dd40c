id: pool-errors-recorded
class: storage_failure
title: "ZFS[[ on {node}]] has error reports for pool {reports.fields.pool}"
summary: "`zpool events`[[ on {node}]] lists {reports.fields.worst} in pool {reports.fields.pool}.[[ The reports name {reports.fields.devices}.]] They can date from any time since the last boot."
phrases:
  reports.fields.worst: {errors: I/O or checksum errors, slow: slow I/O, lost: a lost disk}
check:
  name: "Error reports in the ZFS event queue"
  fallback: true
component: zfs
course: fault
reading: true
headline:
  subject: "ZFS pool {reports.fields.pool}[[ on {node}]]"
  says: "had error reports"
  since: "has had error reports"
  now: "has error reports"
criticality: low
severity_reason: "the reports do not show whether the errors persist"
confidence: 0.95
per: node
find:
  - {as: reports, snapshot: zpool_events, where: {worst: [errors, slow, lost]}, on: same}
  - as: unlogged
    absence:
      any:
        - {event: [zfs_deadman, storage.zed_event], where: {pool: "{reports.fields.pool}", class: [checksum, io, data, probe_failure, delay]}, on: same}
        - {state: [storage.offline, storage.degraded], where: {storage: "{reports.fields.pool}"}, on: same}
    coverage: best_effort
diagnose:
  - text: "Check whether any files in pool {reports.fields.pool} are damaged"
    on: "{node}"
    command: "timeout -k 5 20 zpool status -v {reports.fields.pool}"
    expect: "`No known data errors`. Any listed files are damaged."
avoid: []
fix: []
prevent:
  - text: "Check the cables and the SMART data of the disks in pool {reports.fields.pool}"
why: |
  The kernel keeps its latest ZFS reports even if ZED is not running or the error counters of the pool were cleared.
not_to_confuse:
  - "Errors of a disk that has since been replaced."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_zfs
examples:
  - name: a checksum error
    files:
      alpha/output.txt: |
        TIME                           CLASS
        Mar  4 2026 02:13:05.650012575 ereport.fs.zfs.checksum
                pool = "ovenpool"
                vdev_path = "/dev/disk/by-id/ata-ST4000NM0035_ZC1ABCD7-part1"
    expect: {fires: {nodes: [alpha]}}
  - name: a routine event
    files:
      alpha/output.txt: |
        TIME                           CLASS
        Mar  4 2026 02:13:05.650012575 sysevent.fs.zfs.trim_start
                pool = "ovenpool"
                vdev_path = "/dev/disk/by-id/ata-ST4000NM0035_ZC1ABCD7-part1"
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
