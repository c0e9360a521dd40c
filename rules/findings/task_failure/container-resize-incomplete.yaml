id: container-resize-incomplete
class: task_failure
title: "A resize did not enlarge the file system of {guests}"
summary: "A resize enlarged a volume of {guests}[[ on {node}]][[ at {task.start}]], but not its file system: “{task.fields.error}”. The task still ended with OK."
headline:
  subject: "The file system resize of {guests}"
  says: "failed[[ on {node}]]"
  detail: "{task.fields.error}"
  consequence: "Only its volume was enlarged."
check: {name: "Incomplete resizes of container volumes", fallback: true}
course: event
impact: {effect: unknown, text: "File system not enlarged"}
criticality: low
severity_reason: "the container keeps the space that it had"
confidence: 0.95
per: node
find:
  - {as: task, state: task.partial, on: same}
guests: "{task.fields.guest}"
diagnose:
  - text: "Check the size of the file systems of {guests} while it is running"
    on: "{node}"
    command: "pct exec {vmid} -- timeout -k 5 20 df -h"
    expect: "about the sizes in its configuration. Otherwise, back up the container, and fix the error in the task log before you resize it again."
why: |
  Proxmox VE enlarges the volume and saves its new size before it runs resize2fs. If that fails, it only prints a warning.
not_to_confuse:
  - "The resize of a VM disk, which never changes the partitions or file systems on it."
references:
  - https://pve.proxmox.com/pve-docs/pct.1.html
examples:
  - name: resize2fs fails
    files:
      "alpha/var/log/pve/tasks/8/UPID:alpha:0000C378:0052B3E0:69B4C378:resize:200:ada@pve:": |
        Failed to update the container's filesystem: command 'resize2fs /dev/pve/vm-200-disk-0' failed: exit code 1
        TASK OK
    expect: {fires: true}
  - name: the file system grows
    files:
      "alpha/var/log/pve/tasks/8/UPID:alpha:0000C378:0052B3E0:69B4C378:resize:200:ada@pve:": |
        The filesystem on /dev/pve/vm-200-disk-0 is now 4194304 (4k) blocks long.
        TASK OK
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
