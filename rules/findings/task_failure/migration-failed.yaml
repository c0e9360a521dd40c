id: migration-failed
class: task_failure
title: "The migration of {guests}[[ from {task.fields.from_node}]][[ to {task.fields.target}]] failed"
summary: "The migration of {guests}[[ from {task.fields.from_node}]][[ to {task.fields.target}]] failed[[ at {task.end}]][[: “{task.fields.error}”]].[[ The log also states: “{task.fields.further_reason}”.]]"
headline:
  subject: "The migration of {guests}[[ to {task.fields.target}]]"
  says: "failed"
  detail: "[[{task.fields.reason}]]"
check:
  name: "Failed migration tasks"
  tasks: [migration.finished]
course: event
impact: {effect: unknown, text: "Migration failed"}
phrases:
  guests: {"": "a guest"}
error: {text: "{task.fields.reason}", said_by: "{task.fields.said_by}", during: migration}
criticality: low
severity_reason: "a failed migration normally leaves the guest on its current node"
criticality_when:
  - {to: high, because: "the guest stopped running during its live migration", when: {state: task.failed, where: {guest_stopped: "yes", guest: "{task.fields.guest}"}, on: same, between: [task.start, task.end]}}
confidence: 0.95
per: node
merge: 1m
find:
  - {as: task, state: task.failed, where: {how: migration, ordinary: ""}, on: same}
guests: "{task.fields.guest}"
diagnose:
  - text: "Read the task log of the failed migration[[ of {task.fields.guest}]]"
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
  - text: "Check which node has {guests} and each of its disks before you retry the migration"
    aim: restore
    where: {left_paused: ""}
prevent:
  - text: "Configure the same bridges on all nodes to which {guests} can be migrated"
    where: {reason: {contains: "bridge '"}}
why: |
  After a failed migration, the guest usually remains on the source node. Disks that were already copied may remain on
  the target.
not_to_confuse:
  - "Console sessions that were closed, and tasks that were stopped manually."
references:
  - https://pve.proxmox.com/pve-docs/pvenode.1.html
examples:
  - name: it ends in error
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:65E52C97:qmigrate:206:root@pam: migration problems
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a task log alone
    files:
      alpha/var/log/pve/tasks/7/UPID_alpha_00003CEF_01EB9DE4_65E52C97_qmigrate_206_root@pam_: |
        some output
        TASK ERROR: migration problems
    expect: {fires: {nodes: [alpha]}}
  - name: it ends well, and a console is closed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:65E52C97:qmigrate:206:root@pam: OK
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CF0:01EB9DE4:65E52C97:vncproxy:206:root@pam: Failed to run vncproxy.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
