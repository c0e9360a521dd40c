id: guest-not-restarted-by-backup
class: task_failure
title: "{task.fields.left_stopped} could not be restarted after its backup[[ on {node}]]"
summary: "A backup[[ on {node}]] stopped {task.fields.left_stopped} and could not start it again."
check: "Guest restarts after backups in stop mode"
course: event
headline:
  subject: "{task.fields.left_stopped}"
  says: "could not be restarted after its backup[[ on {node}]]"
  weight: 10
impact: {effect: unknown, text: "Not restarted after the backup"}
error: {text: "{task.fields.restart_reason}", during: start}
criticality: medium
severity_reason: "the backup stopped a running guest and did not start it again"
confidence: 0.95
per: node
breaks: "running:{left_stopped}"
find:
  - {as: task, state: [task.failed, task.left_guest_off], where: {left_stopped: {not: ""}}, on: same}
guests: "{task.fields.left_stopped}"
diagnose:
  - text: "Check whether the guest is running"
    on: "{node}"
    command: "{tool} status {vmid}"
    while: down
  - text: "Check the task log of the backup for the error that kept {guests} from starting"
    where: {restart_reason: ""}
avoid: []
fix:
  - text: "Start {guests} once the cause is fixed"
    aim: restore
    on: "{node}"
    command: "{tool} start {vmid}"
    while: down
    urgency: off
why: |
  A backup in stop mode shuts the guest down and starts it again. It does not retry a start that fails.
not_to_confuse:
  - "A guest that was already stopped when its backup began."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: the restart fails
    files:
      alpha/task.log: |
        INFO: starting new backup job: vzdump 101 --mode stop --storage local
        INFO: Starting Backup of VM 101 (lxc)
        INFO: Backup started at 2026-03-14 02:13:00
        INFO: restarting vm
        command 'pct start 101 --skiplock' failed: exit code 255
        ERROR: Backup of VM 101 failed - unable to write the archive
        TASK ERROR: job errors
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: true}
  - name: only the restart fails, so the task succeeds
    files:
      alpha/task.log: |
        INFO: starting new backup job: vzdump 101 --mode stop --storage local
        INFO: Starting Backup of VM 101 (lxc)
        INFO: Backup started at 2026-03-14 02:13:00
        INFO: restarting vm
        startup for container '101' failed
        INFO: Finished Backup of VM 101 (00:00:12)
        TASK OK
    expect: {fires: true}
  - name: the restart succeeds
    files:
      alpha/task.log: |
        INFO: starting new backup job: vzdump 101 --mode stop --storage local
        INFO: Starting Backup of VM 101 (lxc)
        INFO: Backup started at 2026-03-14 02:13:00
        INFO: restarting vm
        INFO: guest is online again after 20 seconds
        ERROR: Backup of VM 101 failed - unable to write the archive
        TASK ERROR: job errors
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
