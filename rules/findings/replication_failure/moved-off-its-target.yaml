id: moved-off-its-target
class: replication_failure
title: "A guest was being migrated to {moved.fields.target}, which is not one of its replication targets"
summary: "A migration[[ from {node}]] to {moved.fields.target} warned[[ at {moved.start}]] that this node is not a replication target of the guest. The existing replication jobs can fail after such a migration."
headline:
  subject: "A migration"
  says: "targeted {moved.fields.target}"
  consequence: "That node is not a replication target of the guest, so its replication jobs may fail."
check: "Migrations of replicated guests"
component: replication
course: event
criticality: low
severity_reason: "the replication jobs of the guest can fail after the migration"
confidence: 0.95
per: node
merge: 10m
find:
  - {as: moved, event: replication.migration_off_target, on: same}
diagnose:
  - text: "List the replication jobs and their targets"
    on: "any node"
    command: "pvesr list"
avoid: []
fix:
  - text: "Add a replication job for the guest on its new node, or migrate the guest back"
    aim: restore
    requires: replica-unchanged
why: |
  Replication runs from the node that hosts the guest. After a migration to a node that is not a replication target, the
  existing replicas may no longer be updated.
not_to_confuse:
  - "A migration to the target of a job, which reverses the direction of that job."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the migration warns
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: Node 'gamma' is not a replication target. Existing replication jobs will fail after migration!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: nothing of it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
