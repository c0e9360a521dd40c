id: lock-removed-by-recovery
class: stuck_lock
title: "HA removed a leftover {lock.fields.lock} lock from {guests}"
summary: "HA removed the {lock.fields.lock} lock from {guests} during a recovery[[ at {lock.start}]]. The operation that set the lock was likely interrupted."
course: event
headline:
  subject: "{guests}"
  says: "had a leftover {lock.fields.lock} lock removed by HA"
  many: "had leftover locks removed by HA"
check: "Locks removed by HA recovery"
component: ha
criticality: low
severity_reason: "the lock was removed, but the interrupted operation may have left incomplete data"
confidence: 0.95
per: node
find:
  - {as: lock, event: ha_leftover_lock_removed, on: same}
guests: "{lock.fields.sid}"
diagnose:
  - text: "Check {guests} for an incomplete snapshot"
    on: "any node"
    command: "grep snapstate /etc/pve/nodes/*/*/{vmid}.conf"
    expect: "no output. A `snapstate` line marks a snapshot whose creation or removal did not finish."
    where: {lock: [snapshot, snapshot-delete]}
  - text: "Check the disks of {guests} for data that the interrupted operation left incomplete"
    where: {lock: {not: [snapshot, snapshot-delete, backup]}}
avoid: []
fix:
  - text: "Run the backup of {guests} again"
    aim: restore
    acts: [vzdump]
    where: {lock: backup}
why: |
  HA removes the locks of backups, migrations, snapshots and clones so that it can start a recovered guest. It neither
  completes nor reverts the operation.
not_to_confuse:
  - "A lock that an administrator removed manually."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#_locks
examples:
  - name: an interrupted backup
    lines:
      alpha: |
        Mar 14 02:14:20 alpha pve-ha-crm[2061]: removed leftover lock 'backup' from recovered service 'vm:100' to allow its start.
    expect: {fires: {nodes: [alpha]}}
  - name: a recovery without a lock
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:14:20 alpha pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'beta' to node 'alpha'
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
