id: thin-pool-metadata-full
class: storage_failure
title: "Thin pool {store.fields.storage}[[ on {node}]] ran out of metadata space"
summary: "Thin pool {store.fields.storage}[[ on {node}]] ran out of metadata space[[ (detected at {store.start})]]. The kernel switches such a pool to read-only mode.[[ Message: “{store.quote}”.]][[ The command output shows {store.fields.paused_names} as paused after an I/O error (`io-error`).]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: fault
headline:
  subject: "LVM thin pool {store.fields.storage}[[ on {node}]]"
  says: "ran out of metadata space"
  since: "has been out of metadata space"
  now: "is out of metadata space"
  recovered: "accepted writes again"
  consequence: "A pool with full metadata becomes read-only."
  reason: "thin pool {store.fields.storage}[[ on {elsewhere}]] ran out of metadata space"
phrases:
  store.fields.storage: {LVM: "(unnamed)"}
impact: {effect: unknown, text: "Affected by the full thin pool"}
check:
  name: "Thin pools out of metadata space"
  outputs: [lvs]
component: lvm
criticality: catastrophic
severity_reason: "a pool without metadata space cannot allocate blocks for any guest"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: store, state: storage.offline, where: {kind: lvmthin, how: metadata}, on: same}
guests: ["{store.fields.guests}", "{store.fields.paused}"]
storages: "{store.fields.ids}"
diagnose:
  - text: "Check the metadata usage of the pool and the free space in the volume group"
    on: "{node}"
    command: "lvs -a -o+lv_health_status,metadata_percent; vgs"
    expect: "`Meta%` is well below 100. `VFree` shows the space that is available for a larger metadata volume and for a repair."
avoid:
  - text: "Do not start guests or create snapshots on this pool"
fix:
  - text: "Copy the guest disks that can still be read to another storage. Then stop the guests, deactivate the pool, save a copy of its metadata, run `lvconvert --repair` and `lvextend --poolmetadatasize`, activate it and check the guest file systems"
    acts: [restart guest]
    aim: restore
    follows_check: true
    urgency: off
prevent:
  - text: "Remove snapshots that are no longer needed, because each one uses metadata space regardless of the free data space"
why: |
  The metadata of a thin pool records which blocks belong to which volume. When the metadata volume fills up, the pool
  becomes read-only and can require a repair.
not_to_confuse:
  - "A pool that has run out of data space. In that case, `lvs` shows `Data%` at 100."
references:
  - https://man7.org/linux/man-pages/man7/lvmthin.7.html
examples:
  - name: no block is left for metadata
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: device-mapper: space map metadata: unable to allocate new metadata block
        Mar 14 02:13:07 alpha kernel: device-mapper: thin: 253:4: metadata operation 'dm_pool_alloc_data_block' failed: error = -28
        Mar 14 02:13:07 alpha kernel: device-mapper: thin: 253:4: aborting current metadata transaction
        Mar 14 02:13:07 alpha kernel: device-mapper: thin: 253:4: switching pool to read-only mode
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the monitor of LVM tells it after the kernel
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: device-mapper: thin: 253:4: switching pool to read-only mode
        Mar 14 02:13:12 alpha dmeventd[812]: WARNING: Thin pool pve-data-tpool metadata is now 100.00% full.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/storage.cfg: |
        lvmthin: local-lvm
        	thinpool data
        	vgname pve
        	content images,rootdir
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: lvs shows full metadata beside free data
    files:
      alpha/lvs.txt: |2
          LV   VG  Attr       LSize   Pool Origin Data%  Meta%  Move Log Cpy%Sync Convert
          data vg1 twi-cotzM- 600.00g             41.20  100.00
          root vg1 -wi-ao----  50.00g
    expect: {fires: {nodes: [alpha]}}
  - name: metadata that a disk refuses to write
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: device-mapper: thin: 253:4: metadata operation 'dm_pool_commit_metadata' failed: error = -5
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
