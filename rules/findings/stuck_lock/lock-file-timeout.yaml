id: lock-file-timeout
class: stuck_lock
title: "Actions[[ on {node}]] timed out waiting for a lock file"
summary: "{lock.count} actions[[ on {node}]] timed out waiting for a lock file[[ from {lock.start}]][[ to {lock.end}]].[[ The first waited for {lock.fields.file}.]]"
course: event
intermittent: true
headline:
  subject: "Several actions[[ on {node}]]"
  says: "timed out waiting for a lock file"
  detail: "[[{lock.fields.file}]]"
check: "Lock file timeouts"
criticality: low
severity_reason: "only the actions that needed the lock failed"
confidence: 0.8
per: node
merge: 30m
find:
  - as: lock
    threshold: {event: [lock.file_lock_timeout, lock.file_lock_open_error], where: {reason: "got timeout"}, on: same}
    count: 3
    within: 30m
  - {as: memory, absence: {state: memory.short, on: same, between: [lock.start - 10m, lock.end + 10m]}, coverage: best_effort}
look:
  - text: "See who holds the lock file"
    on: "{node}"
    command: "lslocks -u -o COMMAND,PID,PATH | grep -i pve"
hold:
  - text: "Do not delete the lock file: the lock is with the process, not with the file"
press:
  - text: "Check whether the process that holds the lock is waiting for a storage or an unresponsive guest, and stop it if it hangs"
    follows_check: true
why: |
  Such a lock goes with its process; a process that hangs in storage keeps it for as long as the storage hangs.
not_to_confuse:
  - "The lock line in a guest's configuration."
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
  - name: once
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: can't lock file '/var/lock/qemu-server/lock-101.conf' - got timeout
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
