id: raid-volume-offline
class: storage_failure
title: "RAID storage {store.fields.storage}[[ on {node}]] went offline"
summary: "The RAID controller of {node} reported {store.fields.storage} as offline[[, first seen at {store.start}]]. A controller does this when more disks have failed than the RAID level tolerates.[[ Message: “{store.quote}”.]][[ Guests with disks on it: {store.fields.lying}.]]"
course: fault
headline:
  subject: "RAID storage {store.fields.storage}[[ on {node}]]"
  says: "went offline"
  since: "has been offline"
  now: "is offline"
  because: "too many of its disks failed"
  reason: "RAID storage {store.fields.storage}[[ on {elsewhere}]] went offline"
  weight: 10
impact: {effect: unknown, text: "Disk on the offline RAID volume"}
check: "RAID volume state"
component: raid
criticality: catastrophic
severity_reason: "no data on an offline RAID volume is accessible"
confidence: 0.95
per: node
merge: 1d
find:
  - {as: store, state: storage.offline, where: {kind: raid}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
look:
  - text: "Ask the controller which disks it misses, with its own program (`storcli64 /c0 show`, `perccli64`, `ssacli`)"
hold:
  - text: "Start no rebuild, import no foreign configuration and swap no disk before you know which disk went last: its data is the newest"
press:
  - text: "Check the power and the cables of the disks: several that vanish at once are seldom broken. If the volume does not come back, restore its guests from their backups"
    while: lasting
why: |
  A RAID 5 bears the loss of one disk, a RAID 6 of two. Beyond that the volume is gone for every guest on it at once.
not_to_confuse:
  - "A degraded volume: it lacks a disk and still works."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: the controller says so
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: megaraid_sas 0000:3b:00.0: 2210 (771234567s/0x0001/FATAL) - VD 01/1 is now OFFLINE
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the table of its program alone
    files:
      alpha/storcli.txt: |
        DG/VD TYPE  State Access Consist Cache Cac sCC       Size Name
        0/0   RAID1 Optl  RW     Yes     RWBD  -   ON  446.625 GB boot
        1/1   RAID5 OfLn  RW     No      RWBD  -   ON   10.914 TB data
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a volume that lacks one disk
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: megaraid_sas 0000:3b:00.0: 2210 (771234567s/0x0001/CRIT) - VD 01/1 is now DEGRADED
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
