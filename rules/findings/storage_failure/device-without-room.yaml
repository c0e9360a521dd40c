id: device-without-room
class: storage_failure
title: "The storage backing {full.fields.dev}[[ on {node}]] ran out of space"
summary: "{full.fields.dev}[[ on {node}]] rejected writes because the storage that backs it could not allocate space.[[ The problem was detected at {full.start}.]] This error does not indicate a defective disk."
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
diagnose:
  - text: "Identify the device and the array or thin pool that provides it"
    on: "{node}"
    command: "lsblk -o NAME,SIZE,VENDOR,MODEL,TRAN {full.fields.dev}"
avoid:
  - text: "Do not replace the disk because of this error, which indicates only a lack of space"
fix:
  - text: "Free up space on the array or thin pool that backs the device, then restart the guests that reported errors"
    acts: [restart guest]
    aim: restore
why: |
  A thin-provisioned array can offer more capacity than it has. When its last free block is allocated, writes that need
  new blocks fail on all of its volumes.
not_to_confuse:
  - "The message `critical medium error`, which indicates a defective disk."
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
