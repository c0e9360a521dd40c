id: backup-interrupted
class: task_failure
title: "The backup of guest {begun.fields.vmid} did not finish before {node} shut down"
summary: "The backup of guest {begun.fields.vmid} began at {begun.at}. No completion was detected before {node} shut down."
headline:
  subject: "The backup of guest {begun.fields.vmid}"
  says: "was interrupted"
  because: "{node} shut down"
course: event
check:
  name: "Backups interrupted by a clean shutdown"
  needs_backup_results: true
impact: {interrupts: backups}
criticality: info
severity_reason: "an interrupted backup creates no new restore point"
confidence: 0.85
# After an unclean end, the line that reports the completion may have been lost, so only a clean end counts.
find:
  - {as: end, state: node.ended, where: {manner: [clean]}, on: same}
  - {as: begun, event: backup.guest_start, on: same, between: [end.start - 12h, end.start], pick: last}
  - as: finished
    absence:
      any:
        - {event: [backup.guest_end, backup.guest_failed, backup.job_end, backup.failed], on: same, between: [begun.at, end.start]}
        - {event: task.end, where: {type: vzdump}, on: same, between: [begun.at, end.start]}
        - {state: node.ended, on: same, between: [begun.at, end.start - 5s]}
  - {as: task, absence: {state: backup.aborted, on: same, between: [begun.at, end.start + 10m]}, coverage: best_effort}
proof: [begun]
diagnose:
  - text: "Check the result of the latest backups of guest {begun.fields.vmid}"
    on: "{node}"
    command: "pvenode task list --typefilter vzdump --limit 10"
avoid: []
fix:
  - text: "Back up guest {begun.fields.vmid} again if it has no newer backup"
    aim: restore
    acts: [vzdump]
why: |
  A shutdown of the node terminates a running backup. The backup creates no restore point and can leave the guest locked.
not_to_confuse:
  - "A backup that logged an error, which is reported as a failed backup."
examples:
  - name: a reboot during a backup
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[900]: (root) CMD (true)
        Mar 14 02:00:01 alpha pvescheduler[901]: INFO: Starting Backup of VM 105 (qemu)
        Mar 14 02:05:00 alpha systemd-logind[700]: System is rebooting.
        Mar 14 02:05:30 alpha systemd[1]: Reached target shutdown.target - System Shutdown.
        Mar 14 02:05:31 alpha systemd-journald[400]: Journal stopped
        Mar 14 02:07:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox)
    expect: {fires: true}
  - name: a reboot after the backup
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[900]: (root) CMD (true)
        Mar 14 02:00:01 alpha pvescheduler[901]: INFO: Starting Backup of VM 105 (qemu)
        Mar 14 02:03:01 alpha pvescheduler[901]: INFO: Finished Backup of VM 105 (00:03:00)
        Mar 14 02:05:00 alpha systemd-logind[700]: System is rebooting.
        Mar 14 02:05:30 alpha systemd[1]: Reached target shutdown.target - System Shutdown.
        Mar 14 02:05:31 alpha systemd-journald[400]: Journal stopped
        Mar 14 02:07:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox)
    expect: {fires: false}
  - name: no log
    base: three-nodes
    expect: {could_not_check: true}
