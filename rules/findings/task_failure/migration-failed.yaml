id: migration-failed
class: task_failure
title: "The migration of {guests}[[ from {node}]][[ to {task.fields.target}]] failed"
summary: "The migration of {guests}[[ from {node}]][[ to {task.fields.target}]] failed[[ at {task.start}]][[: {task.fields.told}]]"
headline:
  subject: "The migration of {guests}[[ to {task.fields.target}]]"
  says: "failed"
  detail: "[[{task.fields.reason}]]"
check: "Migration tasks"
course: event
impact: {effect: unknown, text: "Migration failed"}
phrases:
  guests: {"": "a guest"}
criticality: low
severity_reason: "a failed migration normally leaves the guest on its current node"
confidence: 0.95
per: node
merge: 1m
find:
  - {as: task, state: task.failed, where: {how: migration}, on: same}
guests: "{task.fields.guest}"
look:
  - text: "Read the whole log of the task"
    on: "{node}"
    command: "pvenode task log {task.fields.upid}"
    where: {upid: {not: ""}}
  - text: "Find the task among those that failed; `pvenode task log` with its UPID shows all that it said"
    on: "{node}"
    command: "pvenode task list --errors 1 --limit 10[[ --vmid {vmid}]]"
    where: {upid: "", reason: ""}
hold: []
press:
  - text: "Choose a storage that the other node has (`--targetstorage`), or let that node use this one in the settings of the storage"
    where: {reason: {contains: "is not available on node"}}
  - text: "Take the passed-through devices out of the VM for the move: they are in this node"
    where: {reason: {contains: "local devices"}}
  - text: "Ask for it with `--online` (VM) or `--restart` (a container is stopped and started for it): the guest runs"
    where: {reason: {contains: "--online or --restart"}}
  - text: "Take that mount point out for the move, or mark it `shared=1` if both nodes have the same folder"
    where: {reason: {contains: "bind mount point"}}
  - text: "Choose a target storage of the same type as the present one (`--targetstorage`): this disk cannot be copied between these two types"
    where: {reason: {contains: "import/export format"}}
  - text: "Before the next try, see on which node the guest and each of its disks are"
why: |
  The guest mostly runs on where it was; disks that were copied may lie on the target.
not_to_confuse:
  - "Consoles that somebody closed, and tasks that were stopped by hand."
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
