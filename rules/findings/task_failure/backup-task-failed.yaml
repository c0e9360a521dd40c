id: backup-task-failed
split_from: guest-backup-failed
class: task_failure
title: "A backup[[ {task.fields.failed_part}]][[ of {guests}]][[ on {node}]] failed"
summary: "A backup[[ {task.fields.failed_part}]][[ of {guests}]][[ on {node}]][[ to {task.fields.target}]] failed[[ at {task.end}]][[: “{task.fields.error}”]].[[ The log also states: “{task.fields.further_reason}”.]][[ The backup of {task.fields.saved} itself was logged as finished.]]"
headline:
  subject: "A backup[[ {task.fields.failed_part}]][[ of {guests}]][[ on {node}]]"
  says: "failed"
  because: "[[storage {task.fields.full_storage} was full]][[the server of storage {task.fields.target} likely runs in {task.fields.backed_up_server} itself]]"
  detail: "[[{task.fields.reason}]]"
check:
  name: "Failed backup tasks"
  needs_backup_results: true
  tasks: [backup.guest_start, backup.guest_end, backup.job_end]
course: event
impact: {effect: unknown, text: "Backup[[ {task.fields.failed_part}]] failed", interrupts: backups}
error: {text: "{task.fields.reason}", said_by: "{task.fields.said_by}", during: backup}
criticality: low
severity_reason: "a failed backup leaves the guest without a new restore point"
criticality_when:
  - {to: low, because: "the task failed after the guest's backup had finished", when: {state: task.failed, where: {upid: "{task.fields.upid}", failed_part: task}, on: same}}
confidence: 0.95
per: node
merge: {within: 1m, by: [full_storage, error_kind]}
find:
  - {as: task, state: task.failed, where: {how: backup, failed_part: {not: [prune, hook]}}, on: same}
guests: "{task.fields.guest}"
storages: ["{task.fields.target}", "{task.fields.unavailable_storage}"]
diagnose:
  - text: "Read the task log of the failed backup[[ of {guests}]]"
    on: "{node}"
    command: "pvenode task log {task.fields.upid}"
    where: {upid: {not: ""}}
    explained: false
  - text: "Find the failed task, then run `pvenode task log` with its UPID to see the complete log"
    on: "{node}"
    command: "pvenode task list --errors 1 --limit 10[[ --vmid {vmid}]]"
    where: {upid: "", reason: ""}
avoid: []
fix:
  - text: "Exclude {task.fields.backed_up_server} from the backup job, and back it up to another storage"
    aim: protect_data
    goal: exclude-server
    where: {backed_up_server: {not: ""}}
  - text: "Run the backup[[ of {guests}]] again after its lock has been removed"
    aim: protect_data
    where: {told: {contains: "is locked ("}}
    acts: ["retry backup"]
  - text: "Run the backup[[ of {guests}]] again"
    aim: protect_data
    where: {saved: "", pending: "", told: {lacks: "is locked ("}, backed_up_server: "", reason: {lacks: unable to find VM}}
    acts: ["retry backup"]
  - text: "Run the backup[[ of {guests}]] again[[. Its {task.fields.disruptive_mode} mode interrupts running guests, so choose a maintenance window]]"
    aim: protect_data
    on: "{node}"
    command: "vzdump {task.fields.pending} --storage {task.fields.target} --mode {task.fields.mode} --compress zstd --prune-backups keep-all=1"
    where: {pending: {not: ""}, told: {lacks: "is locked ("}, backed_up_server: "", reason: {lacks: unable to find VM}}
    acts: ["retry backup"]
why: |
  A backup that fails before it finishes creates no new restore point, and it can leave the guest locked.
not_to_confuse:
  - "Console sessions that were closed, and tasks that were stopped manually."
references:
  - https://pve.proxmox.com/pve-docs/pvenode.1.html
examples:
  - name: it ends in error
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:65E52C97:vzdump:206:root@pam: job errors
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: one of its guests failed, and is named with the reason
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:10:00 alpha pvescheduler[1501]: ERROR: Backup of VM 310 failed - no space left on device
        Mar 14 02:13:07 alpha pvescheduler[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:69B4C2A8:vzdump::root@pam: job errors
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a task log alone
    files:
      alpha/var/log/pve/tasks/7/UPID_alpha_00003CEF_01EB9DE4_65E52C97_vzdump_206_root@pam_: |
        some output
        TASK ERROR: job errors
    expect: {fires: {nodes: [alpha]}}
  - name: it ends well, and a console is closed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:65E52C97:vzdump:206:root@pam: OK
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CF0:01EB9DE4:65E52C97:vncproxy:206:root@pam: Failed to run vncproxy.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
