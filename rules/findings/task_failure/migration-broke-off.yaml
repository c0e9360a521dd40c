id: migration-broke-off
class: task_failure
title: "A migration[[ from {node}]] failed: {broken.quote}"
summary: "A migration[[ from {node}]] failed: “{broken.quote}”.[[ The log also states: “{lock.quote}”.]]"
headline:
  subject: "A migration[[ from {node}]]"
  says: "failed"
  detail: "{broken.quote}"
check: "Migration errors outside task logs"
course: event
proof: [broken, lock]
error: {lines: broken, during: migration}
criticality: low
severity_reason: "a failed migration normally leaves the guest on its current node"
confidence: 0.9
per: node
merge: 10m
find:
  - as: broken
    any:
      - {event: [migration.failed, migration.aborted, migration.copy_refused, migration.transfer_failed, ha_service_migrate_failed, replication.migration_failed, replication.state_transfer_failed], on: same}
      - all:
          - {event: command.failed, where: {command: {contains: pvesm export}}, on: same}
          - {absence: {event: command.failed, where: {command: {contains: __replicate_}}, on: same}, coverage: best_effort}
      - {event: migration.finished, where: {result: with problems}, on: same}
      - {event: guest.qmp_error, where: {cmd: [migrate, migrate_cancel, migrate-set-parameters, migrate-set-capabilities, query-migrate]}, on: same}
  - {as: task, absence: {state: task.failed, on: same, between: [broken.start - 10m, broken.end + 10m]}, coverage: best_effort}
  - {as: done, absence: {event: migration.finished, where: {result: successfully}, on: same, between: [broken.end, broken.end + 1h]}, coverage: best_effort}
  - {as: copy, absence: {event: [replication.target_conflict, migration.volume_exists], on: same, between: [broken.start - 2m, broken.end + 2m]}, coverage: best_effort}
  - {as: lock, event: [lock.file_lock_timeout, replication.guest_busy], on: same, between: [broken.start - 30s, broken.end], optional: true}
diagnose:
  - text: "Find the failed task, then run `pvenode task log` with its UPID to see the complete log"
    on: "{node}"
    command: "pvenode task list --errors 1 --limit 20 --typefilter qmigrate"
avoid: []
fix:
  - text: "Check which node has the guest and each of its disks before you retry the migration"
    aim: restore
why: |
  After a failed migration, the guest usually remains on the source node. Disks that were already copied may remain on
  the target.
not_to_confuse:
  - "A successful migration that only failed to remove an old volume."
references:
  - https://pve.proxmox.com/pve-docs/pvenode.1.html
examples:
  - name: the other node has no majority
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: can't open tunnel - no quorum on target node
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: HA could not move a guest
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-lrm[4711]: service vm:310 not moved (migration error)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it succeeds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: migration finished successfully (duration 00:02:31)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
