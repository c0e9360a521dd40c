id: cfs-lock-timeout
class: stuck_lock
title: "Cluster lock[[ {lock.fields.lock}]][[ {lock.fields.lock2}]][[ {lock.fields.lockid}]] {lock.fields.reason}[[ on {node}]]"
summary: "The cluster-wide lock[[ {lock.fields.lock}]][[ {lock.fields.lock2}]][[ {lock.fields.lockid}]] {lock.fields.reason}[[ on {node}]][[ at {lock.start}]].[[ The lock protects storage {lock.fields.storage}.]] A timeout usually means that the task that held it was slow or hung.[[ A listing of /etc/pve/priv/lock shows {held.fields.lock} as taken, possibly by a different task.]]"
course: event
headline:
  subject: "Cluster lock[[ {lock.fields.lock}]][[ {lock.fields.lock2}]][[ {lock.fields.lockid}]]"
  says: "{lock.fields.reason}"
  nodes_after: on
  reason: "a cluster lock timed out"
phrases:
  lock.fields.reason: {got lock request timeout: could not be acquired, "": was held until its command timed out}
check:
  name: "Lock timeouts in /etc/pve"
  denied_by_errors: [cluster-lock]
criticality: low
severity_reason: "a lock timeout affects only the operations that need the lock"
confidence: 0.97
per: node
merge: 10m
find:
  - as: lock
    any:
      - {event: cfs_lock_error, where: {reason: "got lock request timeout"}, on: same}
      - {event: lock.cfs_code_timeout, on: same}
  - {as: memory, absence: {state: memory.short, on: same, between: [lock.start - 10m, lock.end + 10m]}, coverage: best_effort}
  - as: held
    any:
      - {snapshot: cluster_lock, where: {lock: "{lock.fields.lock}"}, on: any}
      - {snapshot: cluster_lock, where: {lock: "{lock.fields.lockid}"}, on: any}
    optional: true
storages: "{lock.fields.storage}"
causes:
  - name: storage
    cause: storage_stall
    prior: 0.5
    for:
      - {weight: 2.0, because: "a storage was unavailable, slow or degraded around that time", state: [storage.offline, storage.slow], on: any, between: [lock.start - 30m, lock.start + 1m]}
    against:
      - {weight: 6.0, because: "pmxcfs itself was blocked", state: service.blocked, where: {unit: pve-cluster}, on: same, between: [lock.start, lock.start]}
    decided_by: "the tasks on all nodes for a hung storage command, if the lock is named `storage-<id>`"
  - name: busy
    cause: unknown
    prior: 0.3
    decided_by: "the tasks that were running on all nodes at that time"
diagnose:
  - text: "List the running tasks and check the age of the lock"
    on: "every node"
    command: "pvenode task list --source active; timeout -k 5 10 ls -ld --time-style=full-iso /etc/pve/priv/lock/*"
    expect: "no task is hung. The timestamp of a lock is that of its last refresh, and a lock older than 120 s is no longer held."
avoid:
  - text: "Do not remove the lock manually, because it expires 120 s after its last refresh"
fix:
  - text: "Stop the task that holds the lock, or restore the storage that it is waiting for"
    aim: restore
    follows_check: true
why: |
  A cluster-wide lock allows only one operation at a time on a shared resource. For example, while the holder of a
  storage lock hangs, no node can create or remove disks on that storage.
not_to_confuse:
  - "The same message with `no quorum!`. In that case, /etc/pve is read-only, and the lock is not the cause."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: a task log without any time
    files:
      alpha/task.log: |
        update VM 100: -scsi0 san:32
        trying to acquire cfs lock 'storage-san' ...
        trying to acquire cfs lock 'storage-san' ...
        TASK ERROR: cfs-lock 'storage-san' error: got lock request timeout
    expect: {fires: {nodes: [alpha]}}
  - name: in the log
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: cfs-lock 'file-replication_cfg' error: got lock request timeout
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: its holder took too long
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: 'storage-san'-locked command timed out - aborting
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a node without free memory
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:03:07 alpha systemd-journald[391]: Under memory pressure, flushing caches.
        Mar 14 02:04:20 alpha pvestatd[1820]: status update time (31.204 seconds)
        Mar 14 02:07:41 alpha systemd-journald[391]: Under memory pressure, flushing caches.
        Mar 14 02:09:02 alpha pvescheduler[1501]: jobs: cfs-lock 'file-jobs_cfg' error: got lock request timeout
        Mar 14 02:13:50 alpha systemd-journald[391]: Under memory pressure, flushing caches.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no quorum
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: cfs-lock 'file-replication_cfg' error: no quorum!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
