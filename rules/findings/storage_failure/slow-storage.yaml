id: slow-storage
class: storage_failure
title: "Storage I/O stalled[[ on {node}]] ({store.fields.storage})"
summary: "I/O requests to {store.fields.storage}[[ on {node}]] were delayed or blocked[[ from {store.start}]][[ to {store.end}]].[[ Message: “{store.quote}”.]][[ A backup of {store.fields.backing_up} was running when the failure was first logged.]][[ Guests with disks on it: {store.fields.lying}.]][[ It also holds {store.fields.serves}.]]"
course: fault
intermittent: {count: {above: 1}}
headline:
  says: "had stalled storage I/O[[ ({store.fields.storage})]]"
  many: "had stalled storage I/O"
  since: "has had stalled storage I/O[[ ({store.fields.storage})]]"
  since_many: "have had stalled storage I/O"
  now: "has stalled storage I/O[[ ({store.fields.storage})]]"
  now_many: "have stalled storage I/O"
  reason: "storage I/O[[ on {elsewhere}]] stalled"
impact: {effect: unknown, text: "Disk on the stalled storage"}
check: "Stalled storage I/O"
criticality: medium
severity_reason: "guests and services freeze while they wait for storage I/O"
confidence: 0.85
per: node
merge: 10m
find:
  - {as: store, state: storage.slow, where: {source: [kernel, zed], how: {not: disk}}, on: same}
causes:
  - name: storage
    cause: storage_stall
    prior: 1.0
    for:
      - {weight: 1.5, because: "disks of the node had I/O errors at that time", state: disk.failing, on: same, between: [store.start - 10m, store.start + 10m]}
      - {weight: 1.5, because: "a storage was offline at that time", state: storage.offline, on: same, between: [store.start - 10m, store.start + 10m]}
    decided_by: "latencies of the devices (`iostat -x 5`, `zpool iostat -l 5`) under the same load"
  - name: starved
    cause: starved_host
    prior: -0.5
    for:
      - {weight: 2.0, because: "a CPU locked up or memory ran out at that time", event: [soft_lockup, rcu_stall, oom_kill], on: same, between: [store.start - 10m, store.start + 10m]}
    decided_by: "load and memory pressure of that time"
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
look:
  - text: "See whether the storage is still slow"
    on: "{node}"
    command: "cat /proc/pressure/io; timeout -k 5 20 zpool iostat -l 5 3"
    expect: "`full avg300` above 20: a fifth of the time everything waits for disks."
hold: []
press: []
later:
  - text: "Take load from it (backups at another time, no scrub meanwhile), then find the slow device"
why: |
  Processes that wait for a disk renew no HA lock and feed no watchdog; guests see it as a freeze.
not_to_confuse:
  - "A status update of pvestatd that takes some seconds."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_zfs
examples:
  - name: a transaction group hangs
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: INFO: task txg_sync:1234 blocked for more than 120 seconds.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: pvestatd is a little slow
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
