id: copy-in-the-way
class: replication_divergence
title: "An existing volume on the target blocks the transfer[[ of {way.fields.dataset}]]"
summary: "A volume transfer[[ of replication job {sync.fields.jobid}]][[ from {node}]] was refused[[ at {way.start}]] because the target already has a volume of the same name[[ ({way.fields.dataset})]]. It is either an old replica without a common snapshot or an unrelated volume."
headline:
  subject: "A volume transfer[[ of replication job {sync.fields.jobid}]][[ from {node}]]"
  says: "failed"
  since: "has been blocked"
  now: "is blocked"
  because: "the volume[[ {way.fields.dataset}]] already exists on the target"
check: "Conflicting volumes on replication targets"
component: replication
course: fault
criticality: high
severity_reason: "the transfer cannot succeed until the existing volume is renamed or removed"
criticality_when:
  - {to: low, because: "the job has succeeded since", when: {state: job.failed, where: {jobid: "{sync.fields.jobid}", recovered: "yes"}, on: same, between: [way.start - 2m, way.end + 2m]}}
confidence: 0.85
per: node
merge: 1d
end: sync.end
find:
  - {as: way, event: replication.target_conflict, where: {sender: ""}, on: same}
  # A migration or a manual import is refused in the same words, so only a failed job shows that this was replication.
  - {as: sync, state: job.failed, where: {error: {contains: "{way.fields.dataset}"}}, on: same, between: [way.start - 2m, way.end + 2m], optional: true}
  - as: job
    absence:
      any:
        - {state: task.failed, where: {how: migration}, on: same, between: [way.start - 1h, way.end + 1h]}
        - {event: migration.copy_refused, on: same, between: [way.start - 2m, way.end + 2m]}
        - {event: command.failed, where: {command: {contains: "@__migration__"}}, on: same, between: [way.start - 2m, way.end + 2m]}
    coverage: best_effort
why: |
  Replication sends a full sync if the source and the target have no common snapshot. A full sync does not overwrite an
  existing volume, so every run fails. HA could start the guest from that volume without any error.
not_to_confuse:
  - "The first run of a new job that finds a volume left by an earlier migration."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the target has the dataset already
    files:
      alpha/var/log/pve/replicate/100-0: |
        2026-03-14 01:00:02 100-0: start replication job
        2026-03-14 01:00:02 100-0: guest => VM 100, running => 2291
        2026-03-14 01:00:02 100-0: volumes => local-zfs:vm-100-disk-0
        2026-03-14 01:00:03 100-0: full sync 'local-zfs:vm-100-disk-0' (__replicate_100-0_1773450002__)
        2026-03-14 01:00:04 100-0: cannot receive new filesystem stream: destination 'rpool/data/vm-100-disk-0' exists
        2026-03-14 01:00:05 100-0: end replication job with error: command 'set -o pipefail && pvesm export local-zfs:vm-100-disk-0 zfs - -with-snapshots 1' failed: exit code 1
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: and old snapshots
    files:
      alpha/var/log/pve/replicate/100-0: |
        2026-03-14 01:00:02 100-0: start replication job
        2026-03-14 01:00:02 100-0: guest => VM 100, running => 2291
        2026-03-14 01:00:02 100-0: volumes => local-zfs:vm-100-disk-0
        2026-03-14 01:00:03 100-0: full sync 'local-zfs:vm-100-disk-0' (__replicate_100-0_1773450002__)
        2026-03-14 01:00:04 100-0: cannot receive new filesystem stream: destination has snapshots (eg. rpool/data/vm-100-disk-0@__replicate_100-0_1773360000__)
        2026-03-14 01:00:05 100-0: end replication job with error: command 'set -o pipefail && pvesm export local-zfs:vm-100-disk-0 zfs - -with-snapshots 1' failed: exit code 1
    expect: {fires: {nodes: [alpha]}}
  - name: a migration was refused, which is reported separately
    files:
      alpha/migration.txt: |
        2026-03-14 01:00:03 full send of tank/vm-310-disk-1@__migration__ estimated size is 4.1G
        2026-03-14 01:00:04 volume 'tank/vm-310-disk-1' already exists
        2026-03-14 01:00:04 command 'zfs send -Rpv -- tank/vm-310-disk-1@__migration__' failed: got signal 13
    expect: {fires: false}
  - name: the full sync goes through
    lines:
      alpha: |
        Mar 14 01:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:05:00 alpha systemd[1]: Started x.service.
        Mar 14 01:06:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 01:07:00 alpha pvescheduler[1501]: starting 1 task
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
