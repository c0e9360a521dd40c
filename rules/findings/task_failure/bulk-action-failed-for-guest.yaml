id: bulk-action-failed-for-guest
class: task_failure
title: "{guests} could not be {failed.fields.action}[[ on {node}]]"
summary: "{guests} could not be {failed.fields.action} during a bulk action[[ on {node}]]: “{failed.fields.error}”."
headline:
  subject: "{guests}"
  says: "could not be {failed.fields.action} during a bulk action[[ on {node}]]"
  detail: "{failed.fields.error}"
phrases:
  failed.fields.action: {Starting: started, Stopping: stopped, Suspending: suspended, Migrating: migrated}
check: "Failed guests in bulk actions"
course: event
error: {text: "{failed.fields.error}"}
criticality: low
severity_reason: "a bulk action continues with the other guests"
confidence: 0.95
per: node
find:
  - {as: failed, event: task.guest_of_all, on: same}
  - {as: task, absence: {state: task.failed, where: {guest: {has: ["vm:{failed.fields.vmid}", "ct:{failed.fields.vmid}"]}}, on: same, between: [failed.start - 10m, failed.end + 1h]}, coverage: best_effort}
guests: "{failed.fields.gtype}:{failed.fields.vmid}"
diagnose:
  - text: "Find the guest's own task, then run `pvenode task log` with its UPID to see the complete log"
    on: "{node}"
    command: "pvenode task list --errors 1 --limit 20"
avoid: []
fix: []
why: |
  A bulk action runs one task for each guest. It can end with `TASK OK` even if some of these tasks failed.
not_to_confuse:
  - "A failure of the bulk action itself, which affects all remaining guests."
references:
  - https://pve.proxmox.com/pve-docs/pvenode.1.html
examples:
  - name: one of two guests does not start
    files:
      alpha/task.log: |
        Starting CT 310
        Starting CT 310 failed: the disk is odd
        Starting VM 311
        TASK OK
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: its own task reports it
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-guests[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:69B4C42B:qmstart:310:root@pam: the disk is odd
        Mar 14 02:13:08 alpha pvesh[1500]: Starting VM 310 failed: the disk is odd
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
