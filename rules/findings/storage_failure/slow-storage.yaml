id: slow-storage
class: storage_failure
title: "Storage I/O stalled[[ on {node}]] ({store.fields.storage})"
summary: "I/O requests to {store.fields.storage}[[ on {node}]] were delayed or blocked.[[ The problem was detected at {store.start}.]][[ Message: “{store.quote}”.]][[ A backup of {store.fields.backing_up} was running when the failure was first logged.]][[ Guests with disks on this storage: {store.fields.lying}.]][[ The storage holds {store.fields.serves}.]]"
course: fault
intermittent: {count: {above: 1}}
headline:
  says: "had stalled storage I/O ({store.fields.storage}[[, on {disk.fields.devices}]])"
  many: "had stalled storage I/O"
  since: "has had stalled storage I/O ({store.fields.storage}[[, on {disk.fields.devices}]])"
  since_many: "have had stalled storage I/O"
  now: "has no logged recovery from stalled storage I/O ({store.fields.storage}[[, on {disk.fields.devices}]])"
  now_many: "have no logged recovery from stalled storage I/O"
  reason: "storage I/O[[ on {elsewhere}]] stalled"
  lead: "[[A backup of {store.fields.backing_up} was running.]][[ {task.fields.type} {task.fields.tid} had begun at {task.at}.]][[ The command {unit.fields.program} had been started in the background at {unit.at}, which may be unrelated.]]"
impact: {effect: unknown, text: "Disk on the stalled storage"}
phrases:
  task.fields.type: {qmrestore: A restore of VM, vzrestore: A restore of CT, qmclone: A clone of VM, vzclone: A clone of CT, qmmove: A disk move of VM, move_volume: A volume move of CT}
  store.fields.storage: {zfs: "ZFS storage"}
check: "Stalled storage I/O"
criticality: medium
severity_reason: "guests and services can freeze while they wait for storage I/O"
confidence: 0.85
per: node
merge: 10m
find:
  - {as: store, state: storage.slow, where: {source: [kernel, zed], how: {not: disk}}, on: same}
  - {as: disk, state: storage.slow, where: {storage: "{store.fields.storage}", devices: {contains: [sd, nvme, vd, md]}}, on: same, between: [store.start, store.start], optional: true}
  - {as: unit, event: transient.started, on: same, between: [store.start - 5m, store.start], pick: last, optional: true}
  - {as: task, event: task.start, where: {type: [qmrestore, vzrestore, qmclone, vzclone, qmmove, move_volume]}, on: same, between: [store.start - 5m, store.start], pick: last, optional: true}
causes:
  - name: storage
    cause: storage_stall
    prior: 1.0
    for:
      - {weight: 1.5, because: "a disk of the node had I/O errors around that time", state: disk.failing, on: same, between: [store.start - 10m, store.start + 10m]}
      - {weight: 1.5, because: "a storage was offline around that time", state: storage.offline, on: same, between: [store.start - 10m, store.start + 10m]}
    decided_by: "the SMART data, the connection and the latency (`iostat -x 5`) of the storage's devices"
  - name: starved
    cause: starved_host
    prior: -0.5
    for:
      - {weight: 2.0, because: "a CPU stalled or the OOM killer terminated a process around that time", event: [soft_lockup, rcu_stall, oom_kill], on: same, between: [store.start - 10m, store.start + 10m]}
    decided_by: "the CPU load and memory pressure at that time"
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check whether processes on {node} still wait for I/O"
    on: "{node}"
    command: "cat /proc/pressure/io"
    expect: "`full avg300` is near 0. A value above 20 means that all active processes wait for I/O more than 20% of the time. If that happens only during backups or scrubs, reschedule them."
  - text: "Check the latency of the ZFS pools"
    on: "{node}"
    command: "timeout -k 5 20 zpool iostat -l 5 3"
    where: {kind: [zfs, zfspool]}
avoid: []
fix: []
why: |
  A process that waits for storage I/O makes no progress, so guests appear frozen. If the HA services are blocked, they
  cannot renew their locks or update the watchdog.
not_to_confuse:
  - "A pvestatd status update that takes a few seconds."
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
