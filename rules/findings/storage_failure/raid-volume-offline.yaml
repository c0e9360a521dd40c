id: raid-volume-offline
class: storage_failure
title: "RAID storage {store.fields.storage}[[ on {node}]] was offline"
summary: "The RAID controller of {node} reported {store.fields.storage} as offline[[ (detected at {store.start})]]. A controller usually does this when more disks have failed than the RAID level tolerates.[[ Message: “{store.quote}”.]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: fault
headline:
  subject: "RAID storage {store.fields.storage}[[ on {node}]]"
  says: "was offline"
  since: "has been offline"
  now: "is offline"
  consequence: "This usually means that too many of its disks failed or disconnected."
  reason: "RAID storage {store.fields.storage}[[ on {elsewhere}]] was offline"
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
diagnose:
  - text: "List the missing disks with the controller's management tool (`storcli64 /c0 show`, `perccli64` or `ssacli`)"
avoid:
  - text: "Do not start a rebuild, import a foreign configuration or replace a disk until you know which disk failed last, because that disk has the most recent data"
fix:
  - text: "Check the power supply and cables of the disks, because several disks rarely fail at once; if the volume stays offline, restore its guests from backups"
    caution: "Restore a guest to a new VMID, because a restore over the existing guest also deletes its disks on other storages. If a guest is replicated, check its replica first, because that can be intact and newer than any backup."
    aim: restore
    while: lasting
why: |
  RAID 5 tolerates the loss of one disk, and RAID 6 the loss of two. If more disks are lost, the volume goes offline for
  all guests on it.
not_to_confuse:
  - "A degraded volume, which is missing a disk but still works."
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
