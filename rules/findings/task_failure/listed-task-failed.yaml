id: listed-task-failed
class: task_failure
title: "The {task.fields.action} task[[ of {guests}]][[ on {node}]] failed"
summary: "The {task.fields.action} task[[ of {guests}]][[ on {node}]] failed: “{task.fields.reason}”."
headline:
  subject: "The {task.fields.action} task[[ of {guests}]][[ on {node}]]"
  says: "failed"
  detail: "{task.fields.reason}"
check: "Errors in the task list"
course: event
impact: {effect: unknown, text: "Task failed"}
error: {text: "{task.fields.reason}"}
criticality: low
severity_reason: "a failed task normally leaves the node and other guests running"
confidence: 0.95
per: node
merge: 1m
find:
  - {as: task, event: task.listed_error, where: {action: {lacks: [Console, Shell, Update package database]}, reason: {lacks: [interrupted by signal, received interrupt]}}, on: same}
  - {as: known, absence: {state: task.failed, where: {guest: {contains: "{task.fields.vmid}"}}, on: same, between: [task.start - 2m, task.start + 10m]}, coverage: best_effort}
guests: "vm:{task.fields.vmid}"
diagnose:
  - text: "Find the failed task, then run `pvenode task log` with its UPID to see the complete log"
    on: "{node}"
    command: "pvenode task list --errors 1 --limit 10[[ --vmid {task.fields.vmid}]]"
avoid: []
fix: []
why: |
  A failed task may have been carried out only in part. Its task log shows the steps that completed.
not_to_confuse:
  - "Console sessions that were closed, and tasks that were stopped manually."
references:
  - https://pve.proxmox.com/pve-docs/pvenode.1.html
examples:
  - name: copied from the web interface
    files:
      alpha/tasks.txt: |
        Mar 14 10:39:42  alpha  root@pam  VM 610 - Start  OK
        Mar 14 10:40:51  alpha  admin@pve  VM 610 - Reboot  Error: VM quit/powerdown failed
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: all went well
    files:
      alpha/tasks.txt: |
        Mar 14 10:39:42  alpha  root@pam  VM 610 - Start  OK
        Mar 14 10:40:51  alpha  root@pam  VM 610 - Shutdown  OK
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
