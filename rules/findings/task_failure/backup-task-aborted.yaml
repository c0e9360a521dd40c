id: backup-task-aborted
split_from: backup-task-failed
class: task_failure
title: "A backup job[[ on {node}]] was interrupted[[ and skipped {run.fields.skipped_count}]]"
summary: "A backup job[[ on {node}]] {run.fields.how} {run.when}.[[ The backup of {run.fields.interrupted} was not completed.]][[ The job did not reach {run.fields.skipped}.]]"
headline:
  subject: "A backup job[[ on {node}]]"
  says: "was interrupted"
  consequence: "[[It skipped {run.fields.skipped_count}.]]"
  reason: "a backup aborted[[ and skipped {run.fields.skipped_count}]]"
phrases:
  run.fields.how:
    killed: "ended without a result"
    out_of_memory: "was terminated by the OOM killer"
    node_down: "ended when its node went down"
    stopped: "was stopped"
check: {name: "Backup jobs that were killed", needs_backup_results: true, tasks: [backup.guest_start, backup.guest_end, backup.job_end]}
course: event
impact: {effect: unknown, text: "Not backed up", interrupts: backups, harm: copies_only}
criticality: low
severity_reason: "the guests that the job did not complete have no new restore point"
confidence: 0.95
per: node
find:
  - {as: run, state: backup.aborted, on: same}
guests: "{run.fields.guest}"
storages: "{run.fields.target}"
diagnose:
  - text: "Find the task, then run `pvenode task log` with its UPID to see which guests it completed"
    on: "{node}"
    command: "pvenode task list --typefilter vzdump --limit 10"
    where: {guest: ""}
fix:
  - {text: "Run the backup[[ on {node}]] again", where: {pending: ""}, acts: ["retry backup"], aim: protect_data}
why: |
  vzdump backs up one guest after another. If its process is killed, it sends no notification, leaves the current guest
  locked, and does not reach the remaining guests. The task list then shows `unexpected status`.
not_to_confuse:
  - "The failed backup of one guest, after which the job continues."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: the task ends without a result
    files:
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001000:00002000:69B3CF10:vzdump:100:root@pam: 69B3D000 unexpected status
    expect: {fires: {nodes: [alpha]}}
  - name: a user stops the backup of one guest
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:69B4C2A8:vzdump:206:root@pam: interrupted by signal
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
