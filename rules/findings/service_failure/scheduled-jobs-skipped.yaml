id: scheduled-jobs-skipped
class: service_failure
title: "pvescheduler[[ on {node}]] skipped scheduled jobs"
summary: "pvescheduler[[ on {node}]] could not use the state of a scheduled job[[ from {skipped.start}]][[ to {skipped.end}]]: “{skipped.fields.reason}”. A backup job that is skipped creates no task and sends no notification."
headline:
  subject: "pvescheduler[[ on {node}]]"
  says: "skipped scheduled jobs"
  since: "has been skipping scheduled jobs"
  now: "is skipping scheduled jobs"
  detail: "{skipped.fields.reason}"
check: "Scheduled jobs that pvescheduler skips"
course: fault
intermittent: true
criticality: medium
severity_reason: "scheduled backups may not run"
confidence: 0.9
per: node
merge: 10m
find:
  - {as: skipped, threshold: {event: jobs.skipped, on: same}, count: 3, in_excerpt: 1, within: 10m}
diagnose:
  - text: "Check the state files of the scheduled jobs"
    on: "{node}"
    command: "grep -r . /var/lib/pve-manager/jobs"
    expect: "each file contains one JSON object. A job in the state `started` names a task whose log still exists."
avoid: []
fix:
  - text: "Move the faulty state file out of /var/lib/pve-manager/jobs on {node}, and then run the missed backups manually"
    aim: restore
    caution: "The file holds only the last run of the job, and pvescheduler creates it again. Do not move it while the job is running."
    while: lasting
why: |
  The scheduler reads the state of every job once a minute. It skips a job whose state it cannot update, and a state file
  that it cannot parse can stop all jobs of the node. Replication is not affected.
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: the log of the last task was deleted
    lines:
      alpha: |
        Mar 14 02:13:00 alpha pvescheduler[4101]: could not update job state, skipping - no such task
        Mar 14 02:14:00 alpha pvescheduler[4101]: could not update job state, skipping - no such task
        Mar 14 02:15:00 alpha pvescheduler[4101]: could not update job state, skipping - no such task
    expect: {fires: {nodes: [alpha]}}
  - name: one run is skipped
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:00 alpha pvescheduler[4101]: could not update job state, skipping - no such task
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:25:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
