id: no-common-snapshot
class: replication_divergence
title: "The replica of {guests} has diverged from its source"
summary: "Replication[[ job {lost.fields.jobid}]][[ on {node}]] could not continue from a common snapshot[[ at {lost.start}]]: “{lost.quote}”. Such a replica is not updated until that is resolved, usually by a new full sync.[[ The job has succeeded since, at {fixed.fields.succeeded_at}.]]"
headline:
  subject: "Replication of {guests}"
  says: "failed"
  since: "has been failing"
  now: "is failing"
  because: "the job found no usable common snapshot on the source and the replica"
  mechanism: "Without a common snapshot, replication cannot update the replica, so a failover would lose all changes since the last successful sync."
phrases:
  guests: {"": "a guest[[ on {node}]]"}
check: "Common replication snapshots"
component: replication
course: fault
impact: {effect: unknown, text: "Replica not updated"}
criticality: catastrophic
severity_reason: "the replica can no longer be updated, so a failover would use old data"
criticality_when:
  - {to: medium, because: "the replica was not updated for a time, but the job has succeeded since", when: {state: job.failed, where: {jobid: "{lost.fields.jobid}", recovered: "yes"}, on: same, between: [lost.start, lost.end + 1m]}}
confidence: 0.93
per: node
merge: 1d
find:
  - as: lost
    any:
      - {state: job.failed, where: {cause: diverged}, on: same}
      - {event: replication.divergence, where: {sender: ""}, on: same}
  # A missing snapshot is only a warning, because the run goes on if it finds an older one.
  - {as: went_on, absence: {event: replication.run_ok, where: {jobid: "{lost.fields.warned_job}"}, on: same, between: [lost.end, lost.end + 1d]}, coverage: best_effort}
  - {as: fixed, state: job.failed, where: {jobid: "{lost.fields.jobid}", recovered: "yes"}, on: same, between: [lost.start, lost.end + 1m], optional: true}
jobs: "{lost.fields.jobid}"
guests: ["{lost.fields.sid}", "vm:{lost.fields.vmid}", "ct:{lost.fields.ctid}"]
why: |
  Replication sends the changes since the last common snapshot. Without one, the replica is no longer updated, and HA
  would start the guest with outdated data. A new full sync replaces the replica.
not_to_confuse:
  - "The first run of a job, which has no common snapshot yet and sends a full sync."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the job says so
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-101-disk-0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a copy was written to, in the words of ZFS
    files:
      alpha/var/log/pve/replicate/201-0: |
        2026-03-14 02:13:00 201-0: start replication job
        2026-03-14 02:13:07 201-0: cannot receive incremental stream: destination rpool/data/subvol-201-disk-0 has been modified
    expect: {fires: {nodes: [alpha]}}
  - name: a snapshot is missing, but the run ends normally
    files:
      alpha/var/log/pve/replicate/201-0: |
        2026-03-14 02:13:00 201-0: start replication job
        2026-03-14 02:13:01 201-0: expected snapshot __replicate_201-0_1773450000__ not present for a:vm-201-disk-0, not removing others
        2026-03-14 02:13:07 201-0: end replication job
    expect: {fires: false}
  - name: another job ends normally
    files:
      alpha/replication.log: |
        2026-03-14 02:13:00 201-0: start replication job
        2026-03-14 02:13:07 201-0: cannot receive incremental stream: destination a/vm-201-disk-0 has been modified
        2026-03-14 02:13:08 202-0: start replication job
        2026-03-14 02:13:09 202-0: end replication job
    expect: {fires: {nodes: [alpha]}}
  - name: the target is unreachable
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - command '/usr/bin/ssh root@192.0.2.2 -- pvesr' failed: exit code 255
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
