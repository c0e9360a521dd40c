id: backup-task-hook-failed
split_from: backup-task-failed
class: task_failure
title: "A hook script failed after the backup[[ of {guests}]][[ on {node}]]"
summary: "The backup[[ of {guests}]] was written, but the hook script failed afterward[[: “{task.fields.reason}”]]. vzdump reports this as a failed backup."
headline:
  subject: "A hook script[[ on {node}]]"
  says: "failed after the backup[[ of {guests}]]"
  detail: "[[{task.fields.reason}]]"
  consequence: "The backup itself was written."
check: {name: "Hook scripts of backups", fallback: true}
course: event
impact: {effect: unknown, text: "Backed up, but the hook script failed", harm: copies_only}
error: {text: "{task.fields.reason}", during: backup}
criticality: low
severity_reason: "the work of the script, such as an off-site copy, may be incomplete"
confidence: 0.95
per: node
merge: 1m
find:
  - {as: task, state: task.failed, where: {failed_part: hook}, on: same}
guests: "{task.fields.guest}"
fix:
  - {text: "Fix the error that the hook script printed in the task log, and repeat the work of the script", aim: restore}
why: |
  vzdump calls the hook script with `backup-end` and `job-end` only after the backups are complete.
not_to_confuse:
  - "A script that fails in an earlier phase, such as `job-start`, which prevents the backup."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html#_hook_scripts
examples:
  - name: the script fails after the backup
    files:
      alpha/task.log: |
        INFO: starting new backup job: vzdump 100 --storage pbs
        ERROR: Backup of VM 100 failed - command '/opt/hook backup-end snapshot 100' failed: exit code 1
        TASK ERROR: job errors
    expect: {fires: {nodes: [alpha]}}
  - name: the script fails before the backup
    files:
      alpha/task.log: |
        INFO: starting new backup job: vzdump 100 --storage pbs
        ERROR: Backup of VM 100 failed - command '/opt/hook backup-start snapshot 100' failed: exit code 1
        TASK ERROR: job errors
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
