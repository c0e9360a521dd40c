id: target-full
class: replication_failure
title: "Replication job {job.fields.jobid} failed because the storage[[ {received.fields.cause}]] was full"
summary: "Replication job {job.fields.jobid} of guest {job.fields.guest} failed[[ on {node}]] because the storage[[ {received.fields.cause}]] ran out of space.[[ The problem was detected at {job.start}.]]"
headline:
  subject: "Replication job {job.fields.jobid}[[ on {node}]]"
  says: "failed"
  since: "has been failing"
  now: "is failing"
  because: "the storage[[ {received.fields.cause}]] ran out of space"
phrases:
  received.fields.cause: {target_full: "on the target"}
check: "Replication runs that failed for lack of space"
component: replication
course: fault
intermittent: {count: {above: 1}}
impact: {effect: unknown, text: "Replication failed"}
criticality: medium
severity_reason: "the replica is not updated while the job fails"
criticality_when:
  - {to: low, because: "the job has succeeded since", when: {state: job.failed, where: {jobid: "{job.fields.jobid}", recovered: "yes"}, on: same, between: [job.start, job.start + 365d]}}
  - {to: high, because: "the job failed more than three times", when: {state: job.failed, where: {jobid: "{job.fields.jobid}", count: {above: 3}}, on: same}}
confidence: 0.95
per: node
merge: {within: 1h, by: [cause, recovered]}
find:
  - {as: job, state: job.failed, where: {cause: target_full}, on: same}
  # The source can run out of space too, when it takes the snapshot. Only a failed receive points to the target.
  - {as: received, state: job.failed, where: {jobid: "{job.fields.jobid}", cause: target_full, error: {contains: cannot receive}}, on: same, between: [job.start, job.start], optional: true}
jobs: "{job.fields.jobid}"
guests: "{job.fields.sid}"
why: |
  A failed run does not update the replica. Data written since the last successful sync is lost if the guest has to
  start from the replica.
not_to_confuse:
  - "A full root file system, which can also make a job fail."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the job's own log names the reason
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:08 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - command 'set -o pipefail && pvesm export tank:vm-101-disk-0 zfs - | /usr/bin/ssh root@192.0.2.2 -- pvesm import tank:vm-101-disk-0 zfs -' failed: exit code 255
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/var/log/pve/replicate/101-0: |
        2026-03-14 02:13:07 101-0: start replication job
        2026-03-14 02:13:07 101-0: guest => VM 101, running => 2291
        2026-03-14 02:13:08 101-0: cannot receive incremental stream: out of space
        2026-03-14 02:13:08 101-0: end replication job with error: command 'set -o pipefail && pvesm export tank:vm-101-disk-0 zfs - | /usr/bin/ssh root@192.0.2.2 -- pvesm import tank:vm-101-disk-0 zfs -' failed: exit code 255
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it succeeds
    files:
      alpha/var/log/pve/replicate/101-0: |
        2026-03-14 02:13:07 101-0: start replication job
        2026-03-14 02:13:07 101-0: guest => VM 101, running => 2291
        2026-03-14 02:13:08 101-0: end replication job
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
