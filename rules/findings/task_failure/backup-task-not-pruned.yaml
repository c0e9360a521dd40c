id: backup-task-not-pruned
split_from: [backup-task-failed, storage-refuses-login]
class: task_failure
title: "Old backups of {guests}[[ on {task.fields.target}]] were not pruned"
summary: "The backup of {guests} was written, but the older ones[[ on {task.fields.target}]] could not be pruned. vzdump reports this as a failed backup."
headline:
  subject: "Old backups of {guests}[[ on {task.fields.target}]]"
  says: "were not pruned"
  detail: "[[{task.fields.reason}]]"
  consequence: "The new backup was written."
check: {name: "Pruning of old backups", fallback: true}
course: event
impact: {effect: unknown, text: "Backed up, but not pruned", harm: copies_only}
error: {text: "{task.fields.reason}", during: backup}
criticality: low
severity_reason: "the storage keeps growing while old backups are not removed"
confidence: 0.95
per: node
merge: 1m
find:
  - {as: task, state: task.failed, where: {failed_part: prune}, on: same}
guests: "{task.fields.guest}"
storages: "{task.fields.target}"
fix:
  - {text: "Check the task log for the reason, and check the permissions on the backup storage", explained: false, aim: restore}
why: |
  vzdump applies the retention settings only after the new backup is complete.
not_to_confuse:
  - "A backup that failed before its data was transferred."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html#vzdump_retention
examples:
  - name: the user may not prune
    files:
      alpha/task.log: |
        INFO: starting new backup job: vzdump 100 --storage pbs
        ERROR: prune 'vm/100': proxmox-backup-client failed: Error: permission check failed - missing Datastore.Modify|Datastore.Prune on /datastore/a
        ERROR: Backup of VM 100 failed - error pruning backups - check log
        TASK ERROR: job errors
    expect: {fires: {nodes: [alpha]}}
  - name: the backup itself fails
    files:
      alpha/task.log: |
        INFO: starting new backup job: vzdump 100 --storage pbs
        ERROR: Backup of VM 100 failed - VM is locked (snapshot)
        TASK ERROR: job errors
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
