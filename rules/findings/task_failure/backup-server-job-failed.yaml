id: backup-server-job-failed
class: task_failure
title: "{run.fields.job}[[ of datastore {run.fields.store}]] failed on the backup server[[ {run.fields.server}]]"
summary: "{run.fields.job}[[ of datastore {run.fields.store}]] failed on the backup server[[ {run.fields.server}]][[ at {run.start}]][[: “{run.fields.error}”]].[[ The backups of {guests} were not synced.]] {run.fields.closed_by}"
headline:
  subject: "{run.fields.job}[[ of datastore {run.fields.store}]] on the backup server[[ {run.fields.server}]]"
  says: "failed"
  since: "failed and has had no logged success"
  now: "failed in its last logged run"
  recovered: "succeeded again"
  detail: "[[{run.fields.error}]]"
phrases:
  run.fields.job: {gc: "Garbage collection", sync: "A sync job", prune: "A prune job", tape: "A tape backup", verify: "A verification job", "*": "A task"}
  run.fields.closed_by:
    succeeded: "A later run succeeded."
    last_message: "The result of later runs is unknown, because the journal has only the errors of tasks."
    "": "The logs show no successful run after that."
check: "Garbage collection, sync, prune and tape jobs on Proxmox Backup Server"
component: pbs
course: fault
impact: {effect: unknown, text: "Backups not synced", harm: copies_only}
criticality: medium
severity_reason: "the backups are not maintained or copied as planned while the job fails"
criticality_when:
  - {to: low, because: "a later run of the job succeeded", when: {state: datastore.job_failed, where: {closed_by: succeeded, job: "{run.fields.job}", store: "{run.fields.store}"}, on: same, between: [run.start, run.start]}}
confidence: 0.95
per: node
find:
  - {as: run, state: datastore.job_failed, on: same}
guests: "{run.fields.guests}"
diagnose:
  - text: "List the recent tasks of the backup server, then run `proxmox-backup-manager task log` with the UPID of the failed one"
    on: "the backup server[[ {run.fields.server}]]"
    command: "proxmox-backup-manager task list --all"
    allow: {program: "the backup server has this program"}
avoid:
  - text: "Do not delete files in the `.chunks` directory manually, because many backups share each chunk and would become unrestorable"
    where: {job: [gc, prune]}
    while: lasting
  - text: "Do not prune the source or enable Remove Vanished until the sync has succeeded, because either can delete the only copy of a backup"
    where: {job: sync}
    while: lasting
fix:
  - text: "Check that the user `backup` owns the datastore's directories and files, and that its file system is mounted writable"
    aim: restore
    where: {job: [gc, prune], error: {contains: "Permission denied"}}
    while: lasting
  - text: "Change the owner of the backup group to the owner that the sync job uses, or sync into another namespace"
    aim: restore
    where: {error: {contains: "owner check failed"}}
    while: lasting
  - text: "Check the connection to the remote server, and the fingerprint, credentials and permissions of the remote"
    aim: restore
    where: {job: sync, error: {lacks: "owner check failed"}}
    while: lasting
  - text: "Run garbage collection again once the error is fixed, because pruned backups free no space until it succeeds"
    aim: restore
    on: "the backup server[[ {run.fields.server}]]"
    command: "proxmox-backup-manager garbage-collection start {run.fields.store}"
    expect: "`TASK OK`. It removes only chunks that no backup has used for the grace period, by default 24 hours and 5 minutes."
    allow: {program: "the backup server has this program"}
    where: {job: gc}
    while: lasting
  - text: "Run the job again once the error is fixed"
    aim: restore
    where: {job: {not: gc}}
    while: lasting
prevent:
  - text: "Enable notifications for failed jobs on the backup server"
why: |
  The backup server runs these jobs itself, so their failures do not appear on the nodes. A datastore fills up without
  pruning and garbage collection, and its second copy becomes outdated without sync or tape jobs.
not_to_confuse:
  - "A failed backup job on a node."
references:
  - https://pbs.proxmox.com/docs/maintenance.html
examples:
  - name: garbage collection fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: starting garbage collection on store tank
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: TASK ERROR: EROFS: Read-only file system
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: garbage collection succeeds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: starting garbage collection on store tank
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: Removed garbage: 1 GiB
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: TASK OK
        Mar 14 02:30:00 alpha CRON[2101]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
