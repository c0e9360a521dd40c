id: thin-pool-full
class: storage_failure
title: "LVM thin pool {store.fields.storage}[[ on {node}]] filled up"
summary: "Thin pool {store.fields.storage}[[ on {node}]] ran out of data space[[ at {store.start}]].[[ Message: “{store.quote}”.]][[ The command output shows {store.fields.paused_names} as paused after an I/O error (`io-error`).]][[ Guests with disks on it: {store.fields.lying}.]]"
course: fault
headline:
  subject: "LVM thin pool {store.fields.storage}[[ on {node}]]"
  says: "filled up"
  since: "has been full"
  now: "is full"
  recovered: "accepted writes again"
  consequence: "[[QEMU paused {store.fields.paused_names} after an I/O error.]]"
  reason: "thin pool {store.fields.storage}[[ on {elsewhere}]] filled up"
phrases:
  store.fields.storage: {LVM: "(unnamed)"}
impact: {effect: unknown, text: "Affected by the full thin pool"}
check: "Thin pool data space"
component: lvm
criticality: catastrophic
severity_reason: "writes that need new blocks hang or fail for all guests on the pool"
criticality_when:
  - {to: medium, because: "the pool accepted writes again within 30 s", when: {state: storage.offline, where: {how: full, brief: "yes", closed_by: back, storage: "{store.fields.storage}"}, on: same, between: [store.start, store.start]}}
confidence: 0.95
per: node
merge: 1h
find:
  - {as: store, state: storage.offline, where: {kind: lvmthin, how: full}, on: same}
guests: ["{store.fields.guests}", "{store.fields.paused}"]
storages: "{store.fields.ids}"
look:
  - text: "See how full data and metadata are, and how much room the volume group has left"
    on: "{node}"
    command: "lvs -a -o+data_percent,metadata_percent; vgs"
    expect: "`Data%` or `Meta%` near 100: still full. `VFree`: room to grow."
hold:
  - text: "Start and restore nothing on the pool. After its first minute writes have failed: paused guests need `qm resume` once there is room, read-only file systems a check"
press:
  - text: "Grow the pool with `lvextend` if the volume group has room, else remove snapshots or unused disks of guests"
    haste: off
why: |
  A thin pool can be promised to more guests than it holds. When it is full all of them get write errors or hang; full metadata can damage the pool.
not_to_confuse:
  - "A warning at a fill level below 100 %."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_lvm
examples:
  - name: out of data space
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: device-mapper: thin: 253:4: switching pool to out-of-data-space (queue IO) mode
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: eighty-five percent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha dmeventd[812]: WARNING: Thin pool pve-data-tpool data is now 85.02% full.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
