id: scheduled-backup-not-run
class: task_failure
title: "The scheduled backup of {guests}[[ on {node}]] has stopped running"
summary: "The backup job[[ {gap.fields.backup_job}]] is enabled with the schedule `{gap.fields.schedule}`, but has missed {gap.fields.missed} of its runs[[ on {node}]][[, because {gap.fields.cause}]].[[ The last good backup of {gap.fields.oldest} is {gap.fields.age} old.]]"
headline:
  subject: "The scheduled backup of {guests}"
  says: "stopped running"
  since: "has not run"
  now: "is not running"
  because: "[[{gap.fields.cause}]]"
  consequence: "[[The last good backup is {gap.fields.age} old.]]"
  mechanism: "A job that does not start creates no task and sends no notification."
phrases:
  gap.fields.cause:
    node_off: "{node} was off at the scheduled times"
    still_running: "an earlier run has not finished"
check: {name: "Backup jobs that no longer run", fallback: true}
course: fault
kind: state
impact: {effect: unknown, text: "Not backed up", interrupts: backups, harm: copies_only}
criticality: medium
severity_reason: "the guests get no new restore points, and no notification reports that"
confidence: 0.9
per: node
find:
  - {as: gap, state: backup.not_run, on: same}
guests: "{gap.fields.guest}"
why: |
  A job that does not start creates no task and sends no notification. pvescheduler starts a job only if the node is up and
  has quorum at the scheduled time, and the previous run has ended.
not_to_confuse:
  - "A job that runs and fails, or one that is disabled."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html#vzdump_jobs
examples:
  - name: the last run was three months ago
    base: guest-on-nas
    files:
      alpha/etc/pve/jobs.cfg: |
        vzdump: nightly
            schedule 01:00
            storage nas
            vmid 100
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001000:00002000:6938C610:vzdump:100:root@pam: 6938C700 OK
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the job is disabled
    base: guest-on-nas
    files:
      alpha/etc/pve/jobs.cfg: |
        vzdump: nightly
            schedule 01:00
            storage nas
            vmid 100
            enabled 0
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001000:00002000:6938C610:vzdump:100:root@pam: 6938C700 OK
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no jobs in the bundle
    base: three-nodes
    expect: {could_not_check: true}
