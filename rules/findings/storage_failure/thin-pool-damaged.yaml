id: thin-pool-damaged
class: storage_failure
title: "Thin pool {store.fields.storage}[[ on {node}]] had {store.fields.how}"
summary: "LVM thin pool {store.fields.storage}[[ on {node}]] had {store.fields.how}[[, first seen at {store.start}]].[[ Message: “{store.quote}”.]][[ Guests with disks on it: {store.fields.lying}.]]"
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
impact: {effect: unknown, text: "Disk on the failed thin pool"}
check: "Thin pool metadata integrity"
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
look:
  - text: "See the state of the pool, and how full its metadata are"
    on: "{node}"
    command: "lvs -a -o+lv_health_status,metadata_percent; vgs"
    expect: "`Meta%` near 100: it ran full, and needs a larger metadata volume. No size in the column `VFree`: a repair has no room for its copy."
hold:
  - text: "Start nothing from the pool and write nothing to it; copy the disks underneath before anything is repaired, if they fail"
press:
  - text: "With its guests stopped, repair the pool by `lvconvert --repair`, which keeps the old metadata as a copy, then activate it and check the guests' file systems"
why: |
  Which block belongs to which guest stands only in these metadata: a wrong step loses all disks on the pool.
not_to_confuse:
  - "A pool that is only full of data."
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
