id: disk-seen-too-small
class: storage_failure
title: "Disk {small.fields.storage}[[ on {node}]] appeared smaller than the volumes on it"
summary: "The kernel of {node} reported[[ at {small.start}]] that a volume extends beyond the end of disk {small.fields.storage}. This usually means that the disk was enlarged without a rescan on this node, or that it was shrunk. The node cannot activate such a volume."
course: fault
headline:
  subject: "Disk {small.fields.storage}[[ on {node}]]"
  says: "appeared smaller than the volumes on it"
  since: "has appeared smaller than the volumes on it at least once"
  now: "appears smaller than the volumes on it"
  recovered: "was detected with its new size"
  consequence: "The node may still have been using the old size of an enlarged disk."
  reason: "disk {small.fields.storage}[[ on {elsewhere}]] appeared smaller than the volumes on it"
check: "Disk size compared with its volumes"
criticality: medium
severity_reason: "guests with volumes beyond the detected end of the disk cannot start on this node"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: small, state: storage.degraded, where: {kind: lun}, on: same}
diagnose:
  - text: "Compare the size of the disk on all nodes and on the storage server"
    on: "every node"
    command: "lsblk -o NAME,SIZE,WWN,VENDOR,MODEL"
    expect: "the size is the same everywhere. If it is smaller only on {node}, a rescan is enough. If the disk itself was shrunk, enlarge it again before anything writes to it."
avoid:
  - text: "Do not run `pvresize` on {node} until the node detects the full size, because it would shrink the physical volume to the old size"
fix:
  - text: "Rescan the disks on {node}, and run `multipathd resize map` if multipath is used (guests can keep running)"
    aim: restore
    on: "{node}"
    command: "echo 1 | tee /sys/class/scsi_device/*/device/rescan"
    while: lasting
    urgency: off
why: |
  A node reads the size of a LUN when it logs in. After a LUN is enlarged, only nodes that rescan it can access the
  added space. Guests with disks in that space can start only on those nodes.
not_to_confuse:
  - "A failed disk. A disk with an outdated size works normally up to that size."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_lvm
examples:
  - name: a LUN was enlarged, and this node did not take note
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: device-mapper: table: 252:9: sdb too small for target: start=4299163648, len=419430400, dev_size=4294967296
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it takes note of the new size
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: sdb: detected capacity change from 4294967296 to 8589934592
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
