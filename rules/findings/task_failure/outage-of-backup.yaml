id: outage-of-backup
class: task_failure
title: "A backup[[ of {guests}]][[ on {node}]] failed"
summary: "A backup[[ of {guests}]][[ on {node}]] failed[[ at {outage.start}]]."
check: {name: "Other failed backups", fallback: true}
course: event
headline:
  subject: "A backup[[ of {guests}]][[ on {node}]]"
  says: "failed"
criticality: low
severity_reason: "the guest has no current backup"
confidence: 0.95
breaks: "{capability}"
find:
  - {as: outage, state: outage.job, where: {aspect: [backup, backups]}}
guests: "{outage.fields.guests}"
impact: {interrupts: backups}
diagnose:
  - text: "List the failed backups[[ on {node}]]"
    on: "{node}"
    command: "pvenode task list --typefilter vzdump --errors 1 --limit 10"
why: |
  Until a backup succeeds, a restore loses everything since the last good one.
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: a backup fails
    files:
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001100:00008000:69B3D010:vzdump:200:root@pam: 69B3D011 job errors
        UPID:alpha:00001200:00009000:69B3E010:vzdump:200:root@pam: 69B3E012 OK
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a backup succeeds
    files:
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001200:00009000:69B3E010:vzdump:200:root@pam: 69B3E012 OK
    expect: {fires: false}
