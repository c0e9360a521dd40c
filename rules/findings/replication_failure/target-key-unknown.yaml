id: target-key-unknown
class: replication_failure
title: "Replication job {job.fields.jobid} failed because SSH key verification failed"
summary: "Replication job {job.fields.jobid} of guest {job.fields.guest} failed[[ on {node}]] because SSH key verification failed.[[ The problem was detected at {job.start}.]][[ Error: “{job.fields.error}”]]"
headline:
  subject: "Replication job {job.fields.jobid}[[ on {node}]]"
  says: "failed"
  since: "has been failing"
  now: "is failing"
  because: "SSH key verification[[ with {job.fields.peer}]] failed"
  consequence: "[[Migrations to {migration.fields.target} failed too.]]"
check: "Replication runs that failed on an SSH key"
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
  - {as: job, state: job.failed, where: {cause: ssh_key}, on: same}
  - {as: migration, state: task.failed, where: {how: migration, target: "{job.fields.peer}", reason: {contains: [host key, publickey]}}, on: any, between: [job.start - 15m, job.start + 15m], optional: true}
jobs: "{job.fields.jobid}"
guests: "{job.fields.sid}"
why: |
  Replication, migration and console access between nodes use SSH, so an untrusted key can affect all three. The replica
  is not updated while the job fails.
not_to_confuse:
  - "A target that is down or unreachable. SSH then reports a connection error."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: the target has new keys
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:08 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - command '/usr/bin/ssh root@192.0.2.2 -- pvesr prepare-local-job 101-0' failed: exit code 255
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/var/log/pve/replicate/101-0: |
        2026-03-14 02:13:07 101-0: start replication job
        2026-03-14 02:13:07 101-0: guest => VM 101, running => 2291
        2026-03-14 02:13:08 101-0: (remote_prepare_local_job) Host key verification failed.
        2026-03-14 02:13:08 101-0: end replication job with error: command '/usr/bin/ssh root@192.0.2.2 -- pvesr prepare-local-job 101-0' failed: exit code 255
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
