id: thin-pool-full
class: storage_failure
title: "LVM thin pool {store.fields.storage}[[ on {node}]] filled up"
summary: "Thin pool {store.fields.storage}[[ on {node}]] ran out of data space[[ (detected at {store.start})]].[[ Message: “{store.quote}”.]][[ The command output shows {store.fields.paused_names} as paused after an I/O error (`io-error`).]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: fault
headline:
  subject: "LVM thin pool {store.fields.storage}[[ on {node}]]"
  says: "was full"
  since: "has been full"
  now: "is full"
  recovered: "accepted writes again"
  consequence: "[[QEMU paused {store.fields.paused_names} after an I/O error.]]"
  because: "[[{store.fields.overcommitted}]]"
  reason: "thin pool {store.fields.storage}[[ on {elsewhere}]] filled up"
  lead: "[[LVM had begun to warn at {store.fields.warned_at}.]][[ {store.fields.busiest} wrote nearly all of the data in the hour before.]]"
  mechanism: "[[The pool had {store.fields.size} for guest disks with a total size of {store.fields.promised}.]]"
phrases:
  store.fields.overcommitted: {"yes": "the pool was overcommitted"}
  store.fields.storage: {LVM: "(unnamed)"}
impact: {effect: unknown, text: "Affected by the full thin pool"}
check:
  name: "Thin pools out of data space"
  outputs: [lvs]
  denied_by_errors: [thin-pool-threshold]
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
diagnose:
  - text: "Check the data and metadata usage of the pool and the free space in the volume group"
    on: "{node}"
    command: "lvs -a -o+data_percent,metadata_percent; vgs"
    expect: "`Data%` and `Meta%` are well below 100. `VFree` shows the space that is available to extend the pool."
avoid:
  - text: "Do not start or restore guests on this pool until it has free space"
fix: []
prevent:
  - text: "Keep the total size of the guest disks within the thin pool, or monitor its data and metadata usage with an alert at 80%"
why: |
  A thin pool can be overprovisioned. When it fills up, writes that need new blocks hang and, by default, fail after 60
  s. Running out of metadata space can also damage the pool.
not_to_confuse:
  - "A usage warning below 100%."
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
