id: guest-locked
class: stuck_lock
title: "{guests}[[ on {node}]] was locked[[ ({lock.fields.lock})]]"
summary: "{guests}[[ on {node}]] was locked[[ ({lock.fields.lock})]] when an action was requested[[ at {lock.start}]]."
course: event
headline:
  logged: true
  subject: "{guests}"
  says: "was locked[[ ({lock.fields.lock})]][[ and could not be {lock.fields.refused}]]"
  many: "were locked"
  because: "[[{lock.fields.origin}]]"
  reason: "{guests} was locked[[ ({lock.fields.lock})]]"
phrases:
  guests: {"": "A guest"}
impact: {effect: unknown, text: "Action refused by a lock"}
check:
  name: "Actions refused by guest locks"
  denied_by_errors: [guest-locked]
criticality: low
severity_reason: "a lock blocks management actions, but does not stop a running guest"
criticality_when:
  - {to: high, because: "HA failed to start a service or put one into the error state around that time", when: {event: [ha_service_start_failed, ha_service_in_error, ha_service_error_state], on: any, between: [lock.start - 5m, lock.start + 10m]}}
confidence: 0.75
confidence_when:
  - {add: -0.25, because: "it is unknown whether a task held the lock at that time", when: {state: lock.met, where: {held: untold, guest: "{lock.fields.guest}"}, on: same}}
per: node
merge: 30m
find:
  - {as: lock, state: lock.met, where: {held: {not: "yes"}}, on: same}
  # The cleanup after a failed mount meets the lock that the same operation has just set.
  - as: foreign
    any:
      - {state: lock.met, where: {guest: "{lock.fields.guest}", lock: {not: [mounted, create]}}, on: same}
      - {absence: {event: guest.container_mount_failed, on: same, between: [lock.start - 10s, lock.start]}, coverage: best_effort}
guests: "{lock.fields.guest}"
diagnose: []
avoid: []
fix:
  - text: "Unlock the guest with `qm unlock` or `pct unlock`"
    aim: restore
    on: "{node}"
    where: {guest: ""}  # A known guest gets the repair `stale-lock`.
    requires: lock-stale
    follows_check: true
    while: lasting
why: |
  A lock that remains after its task has ended prevents the guest from being started, migrated, changed or backed up. A
  reboot of the node removes only backup locks.
not_to_confuse:
  - "The lock of a running backup or migration, which is released when the task ends."
  - "The `suspended` lock of a hibernated guest, which is expected."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#_locks
examples:
  - name: no backup ran
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: VM 101 is locked (backup)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the line does not name the guest
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvedaemon[1501]: VM is locked (snapshot)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the cleanup after a failed mount meets its own lock
    files:
      alpha/setup.txt: |
        mount: /var/lib/lxc/311/rootfs: wrong fs type, bad option, bad superblock on /dev/loop2, missing codepage or helper program, or other error.
        mounting container failed
        command 'mount /dev/loop2 /var/lib/lxc/311/rootfs//' failed: exit code 32
        CT is locked (mounted)
    expect: {could_not_check: true}
  - name: its backup runs
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:10:00 alpha pvescheduler[1501]: INFO: Starting Backup of VM 101 (qemu)
        Mar 14 02:13:07 alpha pvedaemon[1501]: VM 101 is locked (backup)
        Mar 14 02:20:00 alpha pvescheduler[1501]: INFO: Finished Backup of VM 101 (00:10:00)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
