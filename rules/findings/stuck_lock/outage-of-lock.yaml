id: outage-of-lock
class: stuck_lock
title: "{guests} was locked"
summary: "{guests} was locked[[ from {outage.start}]][[ until {outage.end}]]."
check: {name: "Other guest locks", fallback: true}
course: outage
headline:
  subject: "{guests}"
  says: "was locked"
  many: "were locked"
  since: "has been locked"
  since_many: "have been locked"
  now: "is locked"
  now_many: "are locked"
  recovered: "was no longer locked"
criticality: low
severity_reason: "a lock blocks starts, migrations and backups"
confidence: 0.95
breaks: "{capability}"
find:
  - {as: outage, state: outage.lock}
guests: "{outage.fields.guests}"
diagnose:
  - text: "List the running tasks[[ on {node}]], one of which may hold the lock"
    on: "{node}"
    command: "pvenode task list --source active"
why: |
  A task that ends without removing its lock blocks all later tasks of the guest.
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#_locks
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: a killed snapshot leaves its lock
    files:
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001000:00002000:69B3CF10:vzsnapshot:200:root@pam: 69B3CF20 unexpected status
        UPID:alpha:00001100:00008000:69B3D010:vzstart:200:root@pam: 69B3D011 CT is locked (snapshot)
        UPID:alpha:00001200:00009000:69B3E010:vzstart:200:root@pam: 69B3E012 OK
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the guest starts
    files:
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001200:00009000:69B3E010:vzstart:200:root@pam: 69B3E012 OK
    expect: {fires: false}
