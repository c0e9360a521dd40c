id: resume-backups
rules: scheduled-backup-not-run
subject: "{node} {gap.fields.guest}[[ {gap.fields.target}]]"
stage: redundancy
goal: Resume the scheduled backups on {node}.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered an HA container whose job missed its runs because the scheduler was stopped.
  stopped_when: the job had run again
steps:
  - role: check
    text: Find the running backup, and read its log with `pvenode task log` and its UPID.
    when: gap.fields.cause=still_running
    on: "{node}"
    command: pvenode task list --source active --typefilter vzdump
    expect: the log no longer grows. Only in that case, stop the backup with `vzdump --stop 1`.
    otherwise: Let the backup finish. The job resumes afterward.
    last: true
  - role: change
    text: Let the job catch up after a boot. Alternatively, schedule it for a time at which {node} is on.
    when: [gap.fields.cause=node_off, gap.fields.backup_job]
    on: "{node}"
    command: "pvesh set /cluster/backup/{gap.fields.backup_job} --repeat-missed 1"
  - role: check
    text: Check the state and the latest messages of the scheduler.
    unless: gap.fields.cause
    on: "{node}"
    command: "systemctl status --no-pager {gap.fields.scheduler}"
    expect: "`active (running)` and no errors."
    otherwise: Fix the logged error, and start the service. Then repeat this check.
  - include: back-up-again
    given:
      vmids: "{gap.fields.pending}"
      target: "{gap.fields.target}"
      mode: "{gap.fields.mode}"
      disruptive_mode: "{gap.fields.disruptive_mode}"
  - role: verify
    text: After the next scheduled time, verify that the job has run.
    on: "{node}"
    command: pvenode task list --typefilter vzdump --limit 5
    expect: a task with that start time and the status `OK` or `WARNINGS`.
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
    expect: {commands: [systemctl status --no-pager pvescheduler, vzdump 100 --storage nas]}
