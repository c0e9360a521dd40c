id: lun-errors
split_from: [disk-errors, disk-vanished, several-disks-fail]
class: storage_failure
title: "{disk.fields.transport} LUN {disk.fields.dev} on {node} {disk.fields.lost}"
summary: '{node} logged errors for {disk.fields.dev}[[, starting at {disk.start}]][[: "{disk.quote}"]]. The kernel had attached it through {disk.fields.transport}, so it is a LUN of a storage server and no local disk.[[ The LUN holds {disk.fields.storages}.]]'
phrases:
  disk.fields.transport: {iscsi: iSCSI, fc: Fibre Channel}
  disk.fields.lost: {"yes": "was detached", "": "had I/O errors"}
headline:
  subject: "{disk.fields.transport} LUN {disk.fields.dev}[[ of storage {disk.fields.lun_storage}]][[ on {node}]]"
  says: "{disk.fields.lost}"
  since: "has been failing"
  now: "is failing"
  reason: "{disk.fields.transport} LUN {disk.fields.dev}[[ on {elsewhere}]] {disk.fields.lost}"
course: fault
intermittent: true
criticality: high
severity_reason: "guests on a LUN hang or get I/O errors while its requests fail, unless another path works"
confidence: 0.9
check: {name: "I/O errors of LUNs", fallback: true}
per: node
merge: 1h
find:
  - {as: disk, state: disk.failing, where: {transport: {not: ""}, remote: "", phase: ""}, on: same}
guests: "{disk.fields.guests}"
impact: {effect: unknown, text: "Stored on the LUN that had errors"}
diagnose:
  - text: "Check the iSCSI session of {disk.fields.dev}, and its target"
    on: "{node}"
    command: "iscsiadm -m session -P 3 | grep -E 'Target:|Portal:|Session State|scsi disk'"
    where: {transport: iscsi}
    expect: "`LOGGED_IN`, and the state `running` for the disk. A target can stay logged in although it does not complete requests."
  - text: "Check the paths of {disk.fields.dev}"
    on: "{node}"
    command: "multipath -ll"
    where: {transport: fc}
    expect: "every path shows `active ready`."
avoid:
  - text: "Do not repair a file system on this LUN until its requests work again"
fix:
  - text: "Check the log, load, free space and disks of the storage server[[ {disk.fields.portal}]], and then the path to it"
    aim: restore
why: |
  A LUN has a device name like a local disk, but its errors come from the storage server or from the path to it.
not_to_confuse:
  - "Errors during a logged loss of the connection, which is reported as an outage of the storage."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_open_iscsi
examples:
  - name: a disk of an iSCSI host
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:00 alpha kernel: scsi host9: iSCSI Initiator over TCP/IP
        Mar 14 02:01:00 alpha kernel: sd 9:0:0:1: [sdf] Attached SCSI disk
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha kernel: I/O error, dev sdf, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: another disk
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:00 alpha kernel: scsi host9: iSCSI Initiator over TCP/IP
        Mar 14 02:01:00 alpha kernel: sd 9:0:0:1: [sdf] Attached SCSI disk
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha kernel: I/O error, dev sda, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
