id: migration-met-a-copy
class: task_failure
title: "The migration of {guests}[[ from {node}]] failed because the volume[[ {way.fields.dataset}]] already exists on the target"
summary: "The migration of {guests}[[ from {node}]] failed. The volume[[ {way.fields.dataset}]] already exists on the target, and a migration does not overwrite volumes."
headline:
  subject: "The migration of {guests}"
  says: "failed"
  because: "the volume[[ {way.fields.dataset}]] already exists on the target"
check: "Conflicting volumes on migration targets"
course: event
impact: {effect: unknown, text: "Migration failed"}
proof: [way, move]
phrases:
  guests: {"": "a guest"}
criticality: low
severity_reason: "a failed migration normally leaves the guest on its current node"
confidence: 0.95
per: node
merge: 10m
find:
  - {as: way, event: [replication.target_conflict, migration.volume_exists], on: same}
  - as: move
    any:
      - {event: [migration.copy_refused, migration.aborted, migration.failed], on: same, between: [way.start - 2m, way.end + 2m]}
      - {event: command.failed, where: {command: {contains: "__migration__"}}, on: same, between: [way.start - 2m, way.end + 2m]}
  - {as: task, absence: {state: task.failed, where: {how: migration}, on: same, between: [way.start - 10m, way.end + 10m]}, coverage: best_effort}
guests: ["vm:{way.fields.vmid}", "ct:{way.fields.ctid}"]
diagnose:
  - text: "Check which disks the guest uses on {node}, to tell them apart from leftover volumes or replicas on the target"
    on: "{node}"
    command: "{tool} config {vmid}"
avoid:
  - text: "Do not remove the volume on {node}, because the guest uses it"
fix:
  - text: "Rename the volume on the target with the prefix `old-`, which preserves its data, then migrate the guest again"
    aim: restore
    follows_check: true
why: |
  An aborted migration, or a guest that previously ran on a node, can leave volumes there. They block manual and HA
  migrations to that node until they are removed.
not_to_confuse:
  - "A replication job that finds an existing volume on its target, which can mean that the common snapshot was lost."
references:
  - https://pve.proxmox.com/pve-docs/pvenode.1.html
examples:
  - name: a part of the task's log
    files:
      alpha/migration.txt: |
        2026-03-14 01:00:03 full send of tank/vm-310-disk-1@__migration__ estimated size is 4.1G
        2026-03-14 01:00:04 volume 'tank/vm-310-disk-1' already exists
        2026-03-14 01:00:04 command 'zfs send -Rpv -- tank/vm-310-disk-1@__migration__' failed: got signal 13
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a volume of LVM
    files:
      alpha/migration.txt: |
        2026-03-14 01:00:03 copying local disk images
        2026-03-14 01:00:04 volume pve/vm-310-disk-1 already exists
        2026-03-14 01:00:04 ERROR: storage migration for 'local-lvm:vm-310-disk-1' to storage 'local-lvm' failed - exit code 255
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a replication job
    files:
      alpha/var/log/pve/replicate/100-0: |
        2026-03-14 01:00:02 100-0: start replication job
        2026-03-14 01:00:03 100-0: full sync 'local-zfs:vm-100-disk-0' (__replicate_100-0_1773450002__)
        2026-03-14 01:00:04 100-0: volume 'rpool/data/vm-100-disk-0' already exists
        2026-03-14 01:00:05 100-0: end replication job with error: command 'set -o pipefail && pvesm export local-zfs:vm-100-disk-0 zfs - -with-snapshots 1' failed: exit code 1
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
