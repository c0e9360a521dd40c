id: device-without-room
class: storage_failure
title: "The storage backing {full.fields.dev}[[ on {node}]] ran out of space"
summary: "{full.fields.dev}[[ on {node}]] rejected writes[[ from {full.start}]][[ to {full.end}]] because the array or thin pool that backs it had no free space. This error does not indicate a defective disk."
course: fault
headline:
  subject: "The storage backing {full.fields.dev}[[ on {node}]]"
  says: "ran out of space"
  since: "has been full"
  now: "is full"
  reason: "the storage backing {full.fields.dev}[[ on {elsewhere}]] ran out of space"
check: "Free space behind thin-provisioned devices"
criticality: high
severity_reason: "writes that need new blocks on this device fail"
confidence: 0.93
per: node
merge: 1h
find:
  - {as: full, event: storage.device_without_room, on: same}
look:
  - text: "See which disk it is, and whose array or pool it comes from"
    on: "{node}"
    command: "lsblk -o NAME,SIZE,VENDOR,MODEL,TRAN {full.fields.dev}"
hold:
  - text: "Order no new disk: this one is well, it only has no room"
press:
  - text: "Make room on the array or thin pool that it lies on, then start the guests again that reported errors"
why: |
  An array may promise more room than it has. When the last block is taken, writes fail at once for all that lies on it.
not_to_confuse:
  - "`critical medium error`: there the disk itself is broken."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: an array has no room left
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: critical space allocation error, dev sdc, sector 409600 op 0x1:(WRITE) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a sector cannot be read
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: critical medium error, dev sdc, sector 409600 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
