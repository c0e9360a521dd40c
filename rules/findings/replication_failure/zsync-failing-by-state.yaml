id: zsync-failing-by-state
class: replication_failure
title: "The pve-zsync job {job.fields.name} for {job.fields.source} is failing"
summary: "pve-zsync[[ on {node}]] recorded an error for the last run of job {job.fields.name} for {job.fields.source}.[[ Its last successful run was at {job.fields.last_sync} (local time of the node).]]"
headline:
  subject: "The pve-zsync job {job.fields.name} for {job.fields.source}[[ on {node}]]"
  says: "failed"
  since: "has been failing"
  now: "is failing"
  consequence: "[[Its last successful run was at {job.fields.last_sync} (local time of the node).]]"
check: "Recorded state of pve-zsync jobs"
component: zfs
course: fault
impact: {effect: unknown, text: "Replica not updated"}
criticality: medium
severity_reason: "the replica is not updated while the job fails"
confidence: 0.95
per: node
find:
  - {as: job, snapshot: zsync_state, where: {state: error}, on: same}
jobs: "{job.fields.jobid}"
guests: "{job.fields.guest}"
diagnose:
  - text: "Check the email that cron sent to root[[ on {node}]] for the error, because pve-zsync does not write to the journal"
avoid:
  - text: "Do not delete the `rep_` snapshots on the source or the target, because the next run needs their last common snapshot"
fix:
  - text: "Fix the error that pve-zsync reported, then check the result of the job's next run"
    aim: restore
    on: "{node}"
    command: "pve-zsync list"
    allow: {program: "pve-zsync is installed because the node runs its jobs"}
why: |
  A failed run leaves the replica at its last received snapshot. The web interface does not show pve-zsync jobs, so a
  job can fail for weeks before anyone notices.
not_to_confuse:
  - "The built-in storage replication of Proxmox VE (pvesr)."
references:
  - https://pve.proxmox.com/wiki/PVE-zsync
examples:
  - name: two jobs have failed, and one of them has never succeeded
    files:
      alpha/var/lib/pve-zsync/sync_state: |
        {"tank/a":{"daily":{"state":"error","lsync":"2026-01-09_03:00:02"}},"tank/b":{"daily":{"state":"error","lsync":0}}}
    expect: {fires: {nodes: [alpha], count: 2}}
  - name: one job is running, and one is disabled
    files:
      alpha/var/lib/pve-zsync/sync_state: |
        {"120":{"daily":{"state":"syncing","lsync":"2026-01-09_03:00:02","vm_type":"lxc"},"old":{"state":"stopped","lsync":0}}}
    expect: {fires: false}
  - name: logs without the state file
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
