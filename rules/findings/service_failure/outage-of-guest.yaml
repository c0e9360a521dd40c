id: outage-of-guest
class: service_failure
title: "{guests} {outage.fields.effect}"
summary: "{guests} {outage.fields.effect}[[ on {node}]][[ at {outage.start}]]."
check: {name: "Other outages of guests", fallback: true}
course: event
headline:
  subject: "{guests}"
  says: "{outage.fields.effect}"
  nodes_after: "on"
criticality: medium
severity_reason: "a guest that should run did not"
confidence: 0.95
breaks: "{capability}"
find:
  - {as: outage, state: outage.guest, where: {aspect: running}}
end: outage.start
phrases:
  outage.fields.effect: {down: "went down unexpectedly", cannot_start: "could not be started"}
guests: "{outage.fields.guests}"
diagnose:
  - text: "List the failed tasks[[ on {node}]]"
    on: "{node}"
    command: "pvenode task list --errors 1 --limit 10"
  - text: "Read the journal of {node} from the start of the outage"
    on: "{node}"
    command: "journalctl --since {outage.start} --no-pager | head -n 100"
why: |
  No request and no planned work accounts for the downtime.
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_task_history
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: a start fails
    files:
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001100:00008000:69B3D010:vzstart:200:root@pam: 69B3D011 startup for container failed
        UPID:alpha:00001200:00009000:69B3E010:vzstart:200:root@pam: 69B3E012 OK
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the guest starts
    files:
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001200:00009000:69B3E010:vzstart:200:root@pam: 69B3E012 OK
    expect: {fires: false}
