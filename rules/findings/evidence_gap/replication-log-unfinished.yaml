id: replication-log-unfinished
class: evidence_gap
title: "The log of replication job {job.fields.jobid} on {node} is incomplete"
summary: "The log of the last run of replication job {job.fields.jobid} on {node}[[, which began at {job.start},]] shows neither success nor failure. The log may be truncated, or the job may have been interrupted or still running."
headline:
  subject: "The log of replication job {job.fields.jobid}[[ on {node}]]"
  says: "ended without a result"
course: event
criticality: info
severity_reason: "this is a gap in the evidence, not a proven failure"
criticality_when:
  - {to: low, because: "the node went down after its last line", when: {state: job.unfinished, where: {jobid: "{job.fields.jobid}", died: "yes"}, on: same}}
confidence: 0.9
check: "Incomplete replication logs"
component: replication
per: node
find:
  - {as: job, state: job.unfinished, on: same}
jobs: "{job.fields.jobid}"
diagnose:
  - text: "Check whether the job is still running, and save its log before the next run overwrites it"
    on: "{node}"
    command: "pvesr status; cp /var/log/pve/replicate/{job.fields.jobid} /root/"
    expect: "`OK` if the job has succeeded since. `SYNCING` means that it is still running, and a `FailCount` above 0 means that it failed."
avoid: []
fix: []
why: |
  An interrupted run can leave the replicas of a guest's disks at different points in time.
not_to_confuse:
  - "A failed run, whose log ends with an error."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: cut in the middle
    files:
      alpha/var/log/pve/replicate/101-0: |
        2026-03-14 02:13:07 101-0: start replication job
        2026-03-14 02:13:07 101-0: guest => VM 101, running => 2291
        2026-03-14 02:13:08 101-0: create snapshot '__replicate_101-0_1773450787__' on local-zfs:vm-101-disk-0
    expect: {fires: {nodes: [alpha]}}
  - name: complete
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
