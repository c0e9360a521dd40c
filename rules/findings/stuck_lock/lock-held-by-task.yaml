id: lock-held-by-task
split_from: [guest-locked, guest-start-failed, lock-file-timeout, task-failed]
class: stuck_lock
title: "{guests}[[ on {node}]] stayed locked[[ ({lock.fields.lock})]]"
summary: "{guests} stayed locked[[ because {lock.fields.origin}]]. It could not be {lock.fields.refused}.[[ {lock.fields.user} had started that task at {lock.fields.began}.]]"
course: outage
intermittent: true
headline:
  subject: "{guests}"
  says: "was locked[[ ({lock.fields.lock})]][[ and could not be {lock.fields.refused}]]"
  since: "has been locked[[ ({lock.fields.lock})]][[ and cannot be {lock.fields.refused}]]"
  now: "is locked[[ ({lock.fields.lock})]][[ and cannot be {lock.fields.refused}]]"
  recovered: "was no longer locked"
  because: "[[{lock.fields.origin}]]"
  reason: "{guests} was locked[[ ({lock.fields.lock})]]"
  weight: 45  # The storage of a backup matters less than the guest that it keeps locked.
impact: {effect: unknown, text: "Could not be {lock.fields.refused}"}
check: {name: "Tasks that kept a guest locked", fallback: true}
criticality: medium
severity_reason: "the guest can be neither started nor stopped while it is locked"
confidence: 0.95
per: node
find:
  - {as: lock, state: lock.held, on: same}
guests: "{lock.fields.guest}"
storages: "{lock.fields.storage}"
diagnose: []
avoid:
  - text: "Do not unlock {guests} or delete its lock file while its {lock.fields.task} task is running"
    where: {task: {not: ""}}
    while: lasting
fix: []
prevent:
  - text: "If the QEMU guest agent is not running in {guests}, install and enable it, so that a shutdown does not depend on the ACPI power button"
    where: {type: [qmshutdown, qmreboot]}
why: |
  A task locks its guest until it ends. A shutdown waits for the guest, and a backup waits for its storage, so either can
  block all other tasks for a long time.
not_to_confuse:
  - "The lock of a backup or migration that is making progress."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#_locks
examples:
  - name: a VM ignores its shutdown
    files:
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmshutdown:100:root@pam: 0
        UPID:alpha:00001100:00008000:69B3D010:qmstop:100:root@pam: 1 69B3D01A can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a killed snapshot left a lock, which was then removed
    files:
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001000:00002000:69B3CF10:vzsnapshot:200:root@pam: 69B3CF20 unexpected status
        UPID:alpha:00001100:00008000:69B3D010:vzstart:200:root@pam: 69B3D011 CT is locked (snapshot)
        UPID:alpha:00001200:00070000:69B3E010:vzstart:200:root@pam: 69B3E012 OK
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the shutdown had ended before the timeout
    lines:
      alpha: |
        Mar 13 08:40:00 alpha CRON[2101]: (root) CMD (true)
        Mar 13 08:47:28 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00001000:00002000:69B3CF10:qmshutdown:100:root@pam: OK
        Mar 13 08:51:38 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00001100:00008000:69B3D010:qmstart:100:root@pam: can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
    expect: {fires: false}
  - name: a stop is repeated after a shutdown that succeeds
    lines:
      alpha: |
        Mar 13 08:20:00 alpha CRON[2101]: (root) CMD (true)
        Mar 13 08:20:01 alpha systemd[1]: Started x.service.
        Mar 13 08:20:02 alpha kernel: vmbr0: port 2(tap100i0) entered forwarding state
        Mar 13 08:51:38 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00001100:00008000:69B3D010:qmstop:100:root@pam: can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
        Mar 13 08:51:45 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00001000:00002000:69B3CF10:qmshutdown:100:root@pam: OK
        Mar 13 08:51:50 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00001200:00008900:69B3D025:qmstop:100:root@pam: OK
        Mar 13 09:30:00 alpha CRON[2102]: (root) CMD (true)
    expect: {fires: false}
  - name: a start during a backup that succeeds
    lines:
      alpha: |
        Mar 13 08:40:00 alpha CRON[2101]: (root) CMD (true)
        Mar 13 08:51:29 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00001100:00008000:69B3D010:vzstart:200:root@pam: CT is locked (backup)
        Mar 13 08:55:00 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00001000:00002000:69B3CF10:vzdump:200:root@pam: OK
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
