id: guest-backup-failed
class: task_failure
title: "The backup of {guests}[[ on {node}]] failed"
summary: "The backup of {guests}[[ on {node}]] failed[[: “{error.fields.reason}”]]."
headline:
  subject: "The backup of {guests}[[ on {node}]]"
  says: "failed"
  detail: "[[{error.fields.reason}]]"
check:
  name: "Failed backups of individual guests"
  needs_backup_results: true
  tasks: [backup.guest_start, backup.guest_end, backup.job_end]
course: event
impact: {effect: unknown, text: "Backup failed", interrupts: backups}
error: {text: "{error.fields.reason}", lines: error, during: backup}
criticality: low
severity_reason: "a failed backup leaves the guest without a new restore point"
confidence: 0.95
per: node
merge: 1m
find:
  - {as: error, event: [backup.guest_failed, storage.pbs_error], where: {vmid: {not: ""}}, on: same}
  - {as: task, absence: {state: task.failed, where: {how: backup, guest: {contains: ":{error.fields.vmid}"}}, on: same, between: [error.start - 2s, error.end + 2s]}, coverage: best_effort}
  # The error line of a backup log has no timestamp, so that no window around it holds the task.
  - {as: own_log, absence: {state: task.failed, where: {undated_guests: {has: "{error.fields.vmid}"}}, on: same}, coverage: best_effort}
guests: "vm:{error.fields.vmid}"
diagnose:
  - text: "Find the failed task, then run `pvenode task log` with its UPID to see the complete log"
    on: "{node}"
    command: "pvenode task list --typefilter vzdump --errors 1 --limit 10"
avoid: []
fix:
  - text: "Check the free space on the backup storage, the connection to it, the guest agent and the guest's lock, then run the backup again"
    aim: restore
    acts: [vzdump]
    explained: false
  - text: "Run the backup[[ of {guests}]] again"
    aim: restore
    where: {reason: {lacks: unable to find VM}}
    acts: [vzdump]
    explained: true
why: |
  A failed backup creates no new restore point for the guest.
not_to_confuse:
  - "The other guests of the same backup job, which continues after one guest fails."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: a storage is full
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: ERROR: Backup of VM 101 failed - job failed with err -28 - No space left on device
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the reason is logged on the next line
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: ERROR: Backup of VM 101 failed
                                                  - unable to find VM '101'
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: it succeeds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: INFO: Finished Backup of VM 101 (00:01:12)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
