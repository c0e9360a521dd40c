id: disk-seen-too-small
class: storage_failure
title: "Disk {small.fields.storage}[[ on {node}]] appeared smaller than the volumes on it"
summary: "The kernel of {node} found that a volume extends beyond the end of disk {small.fields.storage}[[ at {small.start}]]. Either the node had not rescanned the disk after it was enlarged, or the disk was shrunk. The node cannot activate such a volume."
course: fault
headline:
  subject: "Disk {small.fields.storage}[[ on {node}]]"
  says: "appeared smaller than the volumes on it"
  since: "has appeared smaller than the volumes on it"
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
look:
  - text: "Compare the size of the disk with that on the other nodes and on the storage server"
    on: "every node"
    command: "lsblk -o NAME,SIZE,WWN,VENDOR,MODEL"
    expect: "Smaller on {node} alone: it only has to ask for the size again. Smaller everywhere: the disk itself was cut, so enlarge it again before anything is written."
hold:
  - text: "Do not run `pvresize` on {node} before it sees the full size: it would cut the volume group to the old one"
press:
  - text: "Let {node} ask its disks for their size again, and with multipath the map too (`multipathd resize map`); guests go on running"
    on: "{node}"
    command: "echo 1 | tee /sys/class/scsi_device/*/device/rescan"
    haste: off
why: |
  Each node asks for the size of a LUN once, when it logs in. After the LUN was enlarged, only nodes that rescan it know the new part; guests
  with disks there start on these nodes alone.
not_to_confuse:
  - "A failed disk: this one reads and writes well as far as it reaches."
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
