id: disk-slows-pool
class: storage_failure
title: "Disk {store.fields.devices} slowed {store.fields.storage}[[ on {node}]]"
summary: "ZFS reported slow I/O on disk {store.fields.devices} of {store.fields.storage}[[ on {node}]].[[ The problem was detected at {store.start}.]] Requests that involve this disk wait for it.[[ Guests with disks on this storage: {store.fields.lying}.]][[ The storage holds {store.fields.serves}.]]"
course: fault
headline:
  subject: "One slow disk ({store.fields.devices})"
  says: "delayed I/O on {store.fields.storage}[[ on {node}]]"
  since: "has delayed I/O on {store.fields.storage}[[ on {node}]] at least once"
  now: "has delayed I/O on {store.fields.storage}[[ on {node}]]"
  reason: "disk {store.fields.devices} slowed {store.fields.storage}[[ on {elsewhere}]]"
impact: {effect: unknown, text: "Disk on the slow pool"}
check: "Slow disks in ZFS pools"
component: zfs
criticality: medium
severity_reason: "one slow disk can delay I/O for the whole pool"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: store, state: storage.slow, where: {how: disk}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Compare the latency of the disks in the pool"
    on: "{node}"
    command: "timeout -k 5 20 zpool iostat -vl 5 3"
    expect: "all disks have a similar `total_wait`. A value many times higher than the rest identifies the slow disk."
avoid: []
fix:
  - text: "If the vdev is redundant and all of its other disks are ONLINE, take the slow disk offline and replace it"
    aim: restore
    follows_check: true
    on: "{node}"
    command: "zpool status -s"
    while: lasting
why: |
  A ZFS pool waits for its slowest disk. A slow disk reports no errors, so the pool stays ONLINE and raises no alert.
  Common causes are shingled (SMR) disks and failing disks that retry reads.
not_to_confuse:
  - "Slow I/O on all disks of the pool. This points to the load, the controller or a cable."
references:
  - https://openzfs.github.io/openzfs-docs/man/master/8/zpool-status.8.html
examples:
  - name: one disk answers late again and again
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha zed[4711]: eid=57 class=delay pool='tank' vdev=ata-X1_A-part1 size=4096 offset=5368709120 priority=3 err=0 flags=0x180880 delay=32144ms bookmark=0:0:0:1
        Mar 14 02:14:07 alpha zed[4712]: eid=58 class=delay pool='tank' vdev=ata-X1_A-part1 size=4096 offset=5368709220 priority=3 err=0 flags=0x180880 delay=41144ms bookmark=0:0:0:1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the column SLOW of one disk
    files:
      alpha/zpool-status.txt: |2
          pool: tank
         state: ONLINE
        config:

        	NAME          STATE     READ WRITE CKSUM  SLOW
        	tank          ONLINE       0     0     0     -
        	  mirror-0    ONLINE       0     0     0     -
        	    ata-X1_A  ONLINE       0     0     0 1.21K
        	    ata-X1_B  ONLINE       0     0     0     2

        errors: No known data errors
    expect: {fires: {nodes: [alpha]}}
  - name: all disks of the pool answer late
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha zed[4711]: eid=57 class=delay pool='tank' vdev=ata-X1_A-part1 size=4096 offset=5368709120 priority=3 err=0 flags=0x180880 delay=32144ms bookmark=0:0:0:1
        Mar 14 02:14:07 alpha zed[4712]: eid=58 class=delay pool='tank' vdev=ata-X1_B-part1 size=4096 offset=5368709220 priority=3 err=0 flags=0x180880 delay=41144ms bookmark=0:0:0:1
        Mar 14 02:14:17 alpha zed[4713]: eid=59 class=delay pool='tank' vdev=ata-X1_A-part1 size=4096 offset=5368709220 priority=3 err=0 flags=0x180880 delay=41144ms bookmark=0:0:0:1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
