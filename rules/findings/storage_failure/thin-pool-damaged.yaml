id: thin-pool-damaged
class: storage_failure
title: "Thin pool {store.fields.storage}[[ on {node}]] had {store.fields.how}"
summary: "LVM thin pool {store.fields.storage}[[ on {node}]] had {store.fields.how}[[ (detected at {store.start})]].[[ Message: “{store.quote}”.]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: fault
headline:
  subject: "LVM thin pool {store.fields.storage}[[ on {node}]]"
  says: "had {store.fields.how}"
  since: "has had {store.fields.how}"
  now: "has {store.fields.how}"
  recovered: "became writable again"
  consequence: "A pool in this state needs a check or repair."
  reason: "thin pool {store.fields.storage}[[ on {elsewhere}]] had {store.fields.how}"
phrases:
  store.fields.storage: {LVM: "(unnamed)"}
  store.fields.how: {damaged: "damaged metadata", readonly: "read-only metadata"}
impact: {effect: unknown, text: "Disk on the failed thin pool", harm: damages_data}
check:
  name: "Damaged or read-only thin pools"
  denied_by_errors: [thin_damaged]
component: lvm
criticality: catastrophic
severity_reason: "every disk in a thin pool depends on its metadata"
confidence: 0.93
per: node
merge: 1h
find:
  - {as: store, state: storage.offline, where: {kind: lvmthin, how: [damaged, readonly]}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check the health and metadata usage of the pool"
    on: "{node}"
    command: "lvs -a -o+lv_health_status,metadata_percent; vgs"
    expect: "`Meta%` is well below 100. Otherwise, the pool needs a larger metadata volume. A repair also needs free space in the volume group (`VFree`)."
avoid:
  - text: "Do not start guests on the pool or write to it, and do not repair it until you have imaged any failing disk below it"
fix:
  - text: "Copy the guest disks that can still be read to another storage. Then stop the guests, save a copy of the pool's metadata, repair it with `lvconvert --repair` (which keeps the old metadata), activate it and check the guest file systems"
    acts: [restart guest]
    aim: restore
    requires:
      text: "Check that the disks below the thin pool are healthy"
      on: "{node}"
      command: "journalctl _TRANSPORT=kernel --no-pager | grep -iE 'error, dev |i/o error' | tail -n 20"
      expect: "no physical disk of the volume group has I/O errors."
      otherwise: "copy the failing disk to a healthy one first, because a repair writes to it."
why: |
  Only the metadata of a thin pool records which blocks belong to which volume. An incorrect repair can destroy all
  disks in the pool.
not_to_confuse:
  - "A pool that has only run out of data space."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_lvm
examples:
  - name: the check fails while volumes are activated
    files:
      alpha/console.txt: |2
        Found volume group "vg1" using metadata type lvm2
          Check of pool vg1/data failed (status:1). Manual repair required!
          2 logical volume(s) in volume group "vg1" now active
    expect: {fires: {nodes: [alpha]}}
  - name: the pool grows
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: device-mapper: thin: 253:9: growing the data device from 4096 to 8192 blocks
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
