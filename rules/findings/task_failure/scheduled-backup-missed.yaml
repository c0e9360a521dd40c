id: scheduled-backup-missed
class: task_failure
title: "The scheduled backup of {guests}[[ on {node}]] missed {gap.fields.missed} of its runs"
summary: "The backup job {gap.fields.backup_job} missed {gap.fields.missed} of its runs[[ on {node}]] while the scheduler could not work.[[ The first was due at {gap.start}.]]"
headline:
  subject: "The scheduled backup of {guests}"
  says: "missed {gap.fields.missed} of its runs"
  since: "has not run"
  now: "is not running"
  reason: "a scheduled backup did not start"
check: {name: "Backups that were due while the scheduler could not work", fallback: true}
course: fault
impact: {effect: unknown, text: "Not backed up", interrupts: backups, harm: copies_only}
criticality: low
severity_reason: "the guests got no new restore points, and no notification reported that"
confidence: 0.9
per: node
breaks: "backup:{guest}"
find:
  - {as: gap, state: backup.missed, on: same}
guests: "{gap.fields.guest}"
diagnose:
  - text: "List the latest backups"
    on: "{node}"
    command: "pvenode task list --typefilter vzdump --limit 10"
why: |
  pvescheduler needs a lock in /etc/pve to start a job. A job that does not start creates no task and sends no notification.
not_to_confuse:
  - "A job that runs and fails, or one that still does not run."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html#vzdump_jobs
examples:
  - name: pmxcfs cannot write when a run is due
    base: guest-on-nas
    files:
      alpha/etc/pve/jobs.cfg: |
        vzdump: frequent
            schedule */10
            storage nas
            vmid 100
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001000:00002000:69B4C378:vzdump:100:root@pam: 69B4C380 OK
        UPID:alpha:00001001:0001F4C0:69B4C828:vzdump:100:root@pam: 69B4C830 OK
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:06:00 alpha pvestatd[1820]: starting server
        Mar 14 02:13:07 alpha pmxcfs[1532]: [database] crit: commit transaction failed: database or disk is full#010
        Mar 14 02:28:00 alpha pmxcfs[2966]: [main] notice: resolved node name 'alpha' to '192.0.2.1' for default node IP address
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: pmxcfs is restarted before the next run
    base: guest-on-nas
    files:
      alpha/etc/pve/jobs.cfg: |
        vzdump: frequent
            schedule */10
            storage nas
            vmid 100
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001000:00002000:69B4C378:vzdump:100:root@pam: 69B4C380 OK
        UPID:alpha:00001001:0001F4C0:69B4C828:vzdump:100:root@pam: 69B4C830 OK
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:06:00 alpha pvestatd[1820]: starting server
        Mar 14 02:13:07 alpha pmxcfs[1532]: [database] crit: commit transaction failed: database or disk is full#010
        Mar 14 02:18:00 alpha pmxcfs[2966]: [main] notice: resolved node name 'alpha' to '192.0.2.1' for default node IP address
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no jobs in the bundle
    base: three-nodes
    expect: {could_not_check: true}
