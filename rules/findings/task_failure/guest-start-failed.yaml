id: guest-start-failed
split_from: bulk-action-failed-for-guest
class: task_failure
title: "{guests} could not be started[[ on {node}]]"
summary: "{guests} could not be started[[ on {node}]][[ at {task.end}]][[: “{task.fields.error}”]].[[ The log also states: “{task.fields.further_reason}”.]]"
headline:
  subject: "{guests}"
  says: "could not be started[[ on {node}]]"
  because: "[[the helper program {task.fields.helper} failed]]"
  detail: "[[{task.fields.quote}]]"
check: "Failed guest start tasks"
course: event
impact: {effect: unknown, text: "Start failed"}
phrases:
  guests: {"": "A guest"}
error: {text: "{task.fields.reason}", said_by: "{task.fields.said_by}", during: start}
criticality: low
severity_reason: "a failed start affects only that guest"
confidence: 0.95
per: node
merge: {within: 1m, by: [blocked_by, problem]}
find:
  - {as: task, state: task.failed, where: {how: start, ordinary: "", failed_mount: ""}, on: same}
guests: "{task.fields.guest}"
diagnose:
  - text: "Read the task log of the failed start[[ of {task.fields.guest}]]"
    on: "{node}"
    command: "pvenode task log {task.fields.upid}"
    where: {upid: {not: ""}, blocked_by: ""}
    explained: false
    while: down
  - text: "Find the failed task, then run `pvenode task log` with its UPID to see the complete log"
    on: "{node}"
    command: "pvenode task list --errors 1 --limit 10[[ --vmid {vmid}]]"
    where: {upid: "", reason: ""}
avoid: []
fix:
  - text: "Check the part of the VM that {task.fields.helper} prepares[[, and its volume {task.fields.named_volume}]]. The task log has the complete command"
    aim: restore
    where: {helper: {not: ""}}
    while: down
why: |
  A start fails if a resource that the guest needs is unavailable. For an HA guest, HA retries, possibly on other nodes,
  and then sets the error state.
not_to_confuse:
  - "Console sessions that were closed, and tasks that were stopped manually."
references:
  - https://pve.proxmox.com/pve-docs/pvenode.1.html
examples:
  - name: it ends in error
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:65E52C97:qmstart:206:root@pam: start failed: QEMU exited with code 1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the log ends with the reason
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha qm[15598]: <root@pam> starting task UPID:alpha:00003CEF:01EB9DE4:65E52C97:qmstart:206:root@pam:
        Mar 14 02:13:07 alpha qm[15599]: start VM 206: UPID:alpha:00003CEF:01EB9DE4:65E52C97:qmstart:206:root@pam:
        Mar 14 02:13:08 alpha qm[15599]: MAX 12 vcpus allowed per VM on this node
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: another process has its number a month later
    lines:
      alpha: |
        Feb 14 02:13:07 alpha qm[15598]: <root@pam> starting task UPID:alpha:00003CEF:01EB9DE4:698FD813:qmstart:206:root@pam:
        Mar 14 02:13:08 alpha qm[15599]: MAX 12 vcpus allowed per VM on this node
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a task log alone
    files:
      alpha/var/log/pve/tasks/7/UPID_alpha_00003CEF_01EB9DE4_65E52C97_qmstart_206_root@pam_: |
        some output
        TASK ERROR: start failed: QEMU exited with code 1
    expect: {fires: {nodes: [alpha]}}
  - name: it ends well, and a console is closed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:65E52C97:qmstart:206:root@pam: OK
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CF0:01EB9DE4:65E52C97:vncproxy:206:root@pam: Failed to run vncproxy.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
