id: lock-blocks-recovery
class: stuck_lock
title: "A lock prevents HA from starting {guests} on any node"
summary: "The configuration of {place.fields.guest} contains “{place.quote}”. An HA recovery does not remove this lock, so no node could start the guest after a failover."
course: fault
headline:
  subject: "{guests}"
  says: "had a lock that blocks HA recovery"
  since: "has had a lock that blocks HA recovery"
  since_many: "have had locks that block HA recovery"
  now: "has a lock that blocks HA recovery"
  now_many: "have locks that block HA recovery"
  reason: "{guests} had a lock that blocks HA recovery"
impact: {effect: unknown, text: "Locked; HA could not start it after a failover"}
check: "Locks that block HA recovery"
component: ha
criticality: high
severity_reason: "the guest would stay down after a failure of its node"
confidence: 0.85
per: node
find:
  - {as: place, state: guest.placement, where: {about: lock}, on: same}
diagnose: []
avoid: []
fix: []
why: |
  HA recovery removes the locks of backups, migrations, snapshots and clones. Other locks remain and prevent the guest
  from starting, so the HA service enters the error state.
not_to_confuse:
  - "A guest that is currently being created or restored."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#_locks
examples:
  - name: a restore that never ended
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        lock: create
        scsi0: nas:100/a.qcow2
    expect: {fires: {nodes: [alpha]}}
  - name: a lock that recovery removes
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        lock: migrate
        scsi0: nas:100/a.qcow2
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
