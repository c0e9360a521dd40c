id: snapshot-overflowed
class: storage_failure
title: "An LVM snapshot[[ ({lost.fields.name})]][[ on {node}]] became invalid"
summary: "LVM invalidated a snapshot[[ on {node}]][[ at {lost.start}]]: “{lost.quote}”. This usually means that the snapshot filled up. It can no longer be used."
course: event
headline:
  subject: "An LVM snapshot[[ ({lost.fields.name})]][[ on {node}]]"
  says: "became invalid"
  consequence: "This usually means that the snapshot filled up."
check: "Invalidated LVM snapshots"
component: lvm
criticality: medium
severity_reason: "a backup or clone that reads from an invalid snapshot is unusable"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: lost, event: storage.snapshot_lost, on: same}
diagnose:
  - text: "Check which snapshot is invalid and how large it was"
    on: "{node}"
    command: "lvs -o vg_name,lv_name,origin,lv_size,snap_percent,lv_attr"
    expect: "no volume has `I` as its fifth attribute character. That flag marks an invalid snapshot, whose origin volume is not affected."
avoid: []
fix:
  - text: "Increase `size` in /etc/vzdump.conf, then repeat any backup that used the snapshot"
    aim: prevent
why: |
  An invalid snapshot does not affect its origin volume. A backup or clone that was reading from the snapshot is
  unusable.
not_to_confuse:
  - "Snapshots in a thin pool, which share the space of the pool."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: no room for another block
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: device-mapper: snapshots: Invalidating snapshot: Unable to allocate exception.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a thin pool that fills
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha dmeventd[812]: WARNING: Thin pool pve-data-tpool data is now 82.11% full.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
