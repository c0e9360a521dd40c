id: lock-file-timeout
class: stuck_lock
title: "A lock[[ of {guests}]][[ of storage {lock.fields.storage}]][[ on {node}]] could not be acquired in time"
summary: "At least one operation[[ on {node}]] timed out because another process held a lock[[ of {guests}]][[ of storage {lock.fields.storage}]].[[ The first timeout was for {lock.fields.file}.]][[ When the locks were collected, this file was locked by PID {held.fields.pid}.]]"
course: event
intermittent: true
headline:
  subject: "At least one operation[[ on {guests}]][[ on storage {lock.fields.storage}]]"
  says: "timed out waiting for a lock"
  nodes_after: on
  detail: "{lock.quote}"
impact: {effect: unknown, text: "Operation timed out waiting for a lock"}
check:
  name: "Repeated lock file timeouts"
  denied_by_errors: [lock-file]
criticality: low
severity_reason: "a lock timeout affects only the operations that need the lock"
confidence: 0.97
per: node
merge: 30m
find:
  - as: lock
    threshold: {event: [lock.file_lock_timeout, lock.file_lock_open_error], where: {reason: "got timeout"}, on: same}
    count: 3
    in_excerpt: 1
    within: 30m
    for_each: storage
  - {as: memory, absence: {state: memory.short, on: same, between: [lock.start - 10m, lock.end + 10m]}, coverage: best_effort}
  - {as: held, snapshot: lock_file, where: {paths: {has: "{lock.fields.file}"}}, on: same, optional: true}
  # The repair `lock-holder` names this task, so that nobody has to search for it.
  - as: holder
    any:
      - {state: lock.held, where: {guest: "vm:{lock.fields.vmid}", why: unfinished, closed_by: ""}, on: same, between: [lock.start, lock.end]}
      - {state: lock.held, where: {guest: "ct:{lock.fields.ctid}", why: unfinished, closed_by: ""}, on: same, between: [lock.start, lock.end]}
    optional: true
  # The rules for failed tasks report a backup that waited for another one, and the single timeout of a pasted task log.
  - as: task
    absence:
      any:
        - {state: task.failed, where: {how: backup, told: {contains: vzdump.lock}, error: {contains: "{lock.fields.file}"}}, on: same}
        - {state: task.failed, where: {dated: "no", told: {contains: "{lock.fields.file}"}}, on: same}
    coverage: best_effort
guests: ["vm:{lock.fields.vmid}", "ct:{lock.fields.ctid}", "vm:{lock.fields.migrated}"]
storages: "{lock.fields.storage}"
diagnose:
  - text: "Check which process holds the lock file"
    on: "{node}"
    # Errors name /var/lock, which is a link, and lslocks prints its target.
    command: 'timeout -k 5 20 lslocks -u -o COMMAND,PID,MODE,PATH | grep " $(readlink -m {lock.fields.file})$"'
    expect: "no output if the lock has been released. A `*` after the mode marks a process that is only waiting for the lock."
    where: {holder.fields.guest: ""}
avoid:
  - text: "Do not delete the lock file, because this does not release the lock that the process holds"
fix:
  - text: "If the process that holds the lock is waiting for a storage, restore that storage. Otherwise, let it finish, and stop it only if it hangs"
    aim: restore
    caution: "Do not stop a restore, rollback, migration, disk move or snapshot task, because that can leave disks incomplete."
    follows_check: true
    where: {holder.fields.guest: ""}
why: |
  A file lock is released when its process exits. A process that is blocked on storage I/O holds the lock until the
  storage responds.
not_to_confuse:
  - "The `lock:` line in a guest configuration."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#_locks
examples:
  - name: three times
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout
        Mar 14 02:15:07 alpha pvedaemon[1501]: can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout
        Mar 14 02:17:07 alpha pvedaemon[1501]: can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: once in an excerpt
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvedaemon[1501]: can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout
    expect: {fires: {nodes: [alpha]}}
  - name: the locks of two guests and of a storage
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvedaemon[1501]: can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout
        Mar 14 02:13:37 alpha pvedaemon[1502]: can't lock file '/run/lock/lxc/pve-config-205.lock' - got timeout
        Mar 14 02:14:07 alpha pvedaemon[1503]: can't lock file '/var/lock/pve-manager/pve-storage-tank' - got timeout
    expect: {fires: {nodes: [alpha], count: 2, at_least: 0.95}}
  - name: once
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:01 alpha systemd[1]: Started x.service.
        Mar 14 02:00:02 alpha kernel: vmbr0: port 2(tap100i0) entered forwarding state
        Mar 14 02:13:07 alpha pvedaemon[1501]: can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
