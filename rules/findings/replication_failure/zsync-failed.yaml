id: zsync-failed
class: replication_failure
title: "The pve-zsync job {job.fields.name} for {job.fields.source} failed"
summary: "pve-zsync[[ on {node}]] could not replicate {job.fields.source}[[ at {job.start}]] (job {job.fields.name})[[: “{send.fields.error}”]]."
headline:
  subject: "The pve-zsync job {job.fields.name} for {job.fields.source}"
  says: "failed"
  detail: "[[{send.fields.error}]]"
check: "Failed pve-zsync jobs"
component: zfs
course: event
criticality: low
severity_reason: "the replica was not updated by this run"
confidence: 0.93
per: node
merge: {within: 1d, by: [name, source]}
find:
  - {as: job, event: pvezsync.job_failed, on: same}
  - {as: diverged, absence: {state: send.diverged, where: {jobs: {has: "{job.fields.name}/{job.fields.source}"}}, on: same, between: [job.start, job.end]}, coverage: best_effort}
  - {as: send, state: send.failed, where: {jobs: {has: "{job.fields.name}/{job.fields.source}"}}, on: same, between: [job.start, job.end], optional: true}
diagnose:
  - text: "Check the state of all pve-zsync jobs"
    on: "{node}"
    command: "pve-zsync status; pve-zsync list"
    allow: {program: "pve-zsync is installed because the node runs its jobs"}
    expect: "every job shows `ok`. The last run of a job in the `error` state failed."
avoid: []
fix:
  - text: "Fix the error that pve-zsync reported, then check the result of the job's next run"
    aim: restore
why: |
  A failed run leaves the replica at its last received snapshot. Cron starts the job again at its next scheduled time.
not_to_confuse:
  - "The built-in storage replication of Proxmox VE (pvesr)."
references:
  - https://pve.proxmox.com/wiki/PVE-zsync
examples:
  - name: a run fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-zsync[1501]: Job --source 120 --name weekly got an ERROR!!!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a run is still going on
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-zsync[1501]: Job --source 120 --name weekly is already scheduled to sync
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
