id: lock-without-task
class: stuck_lock
title: "{lock.fields.guest} has a stale {lock.fields.lock} lock"
summary: "The configuration of {lock.fields.guest}[[ on {node}]] still has a {lock.fields.lock} lock, although {lock.fields.reason}.[[ The configuration was last written at {lock.fields.written}, so the lock is at least that old.]] {lock.fields.cleared_by}.[[ The interrupted snapshot {left.fields.snapshot} is incomplete and remains after the unlock.]]"
course: fault
kind: state
headline:
  subject: "{guests}"
  says: "was locked[[ ({lock.fields.lock})]][[ and could not be {lock.fields.refused}]]"
  since: "has been locked[[ ({lock.fields.lock})]][[ and cannot be {lock.fields.refused}]]"
  now: "is locked[[ ({lock.fields.lock})]][[ and cannot be {lock.fields.refused}]]"
  because: "[[{lock.fields.origin}]]"
  reason: "{guests} was locked[[ ({lock.fields.lock})]]"
phrases:
  lock.fields.reason:
    image_gone: "its saved memory image is missing"
    rebooted: "its task began before the last boot of {lock.fields.task_node} and can no longer be running"
    killed: "the OOM killer terminated its task {lock.fields.task} on {lock.fields.task_node}"
    overtaken: "a later backup ran on {lock.fields.task_node}, which is possible only after its task {lock.fields.task} has ended"
    task_ended: "its task {lock.fields.task} on {lock.fields.task_node} has ended[[ ({lock.fields.status})]]"
    no_task: "no task that sets this lock is running on {node}"
  lock.fields.cleared_by:
    boot: "The next boot of {node} or an HA recovery removes this lock"
    recovery: "A reboot of {node} does not remove this lock, but an HA recovery does"
    nothing: "Neither a reboot nor an HA recovery removes this lock"
impact: {effect: unknown, text: "Locked; cannot be started, migrated or backed up"}
check: "Stale guest locks"
criticality: low
severity_reason: "the lock blocks management actions, but the next boot of the node removes it"
criticality_when:
  - {to: high, because: "HA manages the guest and cannot start it with this lock", when: {state: lock.set, where: {held: "no", ha: "yes", cleared_by: nothing, guest: "{lock.fields.guest}"}, on: same}}
  - {to: medium, because: "a reboot does not remove this lock", when: {state: lock.set, where: {held: "no", cleared_by: [recovery, nothing], guest: "{lock.fields.guest}"}, on: same}}
confidence: 0.8
confidence_when:
  - {add: 0.17, because: "its task began before the last boot and can no longer be running", when: {state: lock.set, where: {reason: rebooted, guest: "{lock.fields.guest}"}, on: same}}
per: node
find:
  - {as: lock, state: lock.set, where: {held: "no"}, on: same}
  - {as: left, state: guest.incomplete_snapshot, where: {guest: "{lock.fields.guest}"}, on: same, optional: true}
guests: "{lock.fields.guest}"
diagnose: []
avoid: []
fix: []
why: |
  A locked guest cannot be started, migrated or backed up. A reboot of the node removes only backup locks. HA recovery
  removes most locks, but not those of create, disk and restore operations.
not_to_confuse:
  - "The `suspended` lock of a hibernated guest, which is expected."
  - "A running backup job for several guests, whose task does not name them."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#_locks
examples:
  - name: its backup ended in error
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        lock: backup
        scsi0: nas:100/a.qcow2
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:vzdump:100:root@pam: 1 69B3D000 interrupted by signal
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: under HA, and recovery keeps the lock
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        lock: create
        scsi0: nas:100/a.qcow2
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmrestore:100:root@pam: 1 69B3D000 unable to restore
    expect: {fires: {criticality: high}}
  - name: its backup runs
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        lock: backup
        scsi0: nas:100/a.qcow2
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:vzdump:100:root@pam: 0
    expect: {fires: false}
  - name: hibernated
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        lock: suspended
        scsi0: nas:100/a.qcow2
        vmstate: nas:100/s.raw
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:vzdump:7:root@pam: 0
    expect: {fires: false}
  - name: no list of tasks
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        lock: backup
        scsi0: nas:100/a.qcow2
    expect: {could_not_check: true}
