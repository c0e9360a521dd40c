id: guest-task-unfinished
class: task_failure
title: "The {task.fields.operation} of {guests}[[ on {node}]] did not finish"
summary: "The {task.fields.operation} of {guests}[[ on {node}]] began[[ at {task.start}]], and had no result more than ten minutes later. Such a task usually takes seconds or minutes."
headline:
  subject: "The {task.fields.operation} of {guests}[[ on {node}]]"
  says: "began but did not finish"
  since: "has been pending"
  now: "is pending"
  reason: "a task did not finish"
check: {name: "Guest tasks that did not finish", fallback: true}
course: outage
impact: {effect: unknown, text: "Waiting for its {task.fields.operation}"}
criticality: low
severity_reason: "the guest may be hung, and no other task can start or stop it"
confidence: 0.8
per: node
breaks: "operable:{guest}"
find:
  - {as: task, state: task.unfinished, on: same}
guests: "{task.fields.guest}"
diagnose:
  - text: "Check whether the task is still running, and look at the console of {guests}"
    on: "{node}"
    command: "pvenode task list --source active"
    expect: "the task is not listed. Otherwise, the guest is not responding or is still busy, for example with updates."
avoid:
  - text: "Do not force {guests} to stop while it is installing updates or writing data"
why: |
  A shutdown or reboot waits for the operating system of the guest. The task holds the lock of the guest until it ends.
not_to_confuse:
  - "A shutdown that was requested with a long timeout."
references:
  - https://pve.proxmox.com/pve-docs/pvenode.1.html
examples:
  - name: a reboot has no end
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:00 alpha chronyd[800]: Selected source 192.0.2.1
        Mar 14 02:10:00 alpha pvedaemon[1500]: <root@pam> starting task UPID:alpha:00001A01:00011000:69B4C378:qmreboot:101:root@pam:
        Mar 14 02:30:00 alpha systemd[1]: Starting man-db.service - Daily man-db regeneration...
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the reboot ends
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:00 alpha chronyd[800]: Selected source 192.0.2.1
        Mar 14 02:10:00 alpha pvedaemon[1500]: <root@pam> starting task UPID:alpha:00001A01:00011000:69B4C378:qmreboot:101:root@pam:
        Mar 14 02:10:20 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C378:qmreboot:101:root@pam: OK
        Mar 14 02:30:00 alpha systemd[1]: Starting man-db.service - Daily man-db regeneration...
    expect: {fires: false}
  - name: the worker that would log the end has exited
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:00 alpha chronyd[800]: Selected source 192.0.2.1
        Mar 14 02:10:00 alpha pvedaemon[1500]: <root@pam> starting task UPID:alpha:00001A01:00011000:69B4C378:qmreboot:101:root@pam:
        Mar 14 02:10:05 alpha pvedaemon[1500]: worker exit
        Mar 14 02:30:00 alpha systemd[1]: Starting man-db.service - Daily man-db regeneration...
    expect: {fires: false}
  - name: no log in the bundle
    base: three-nodes
    expect: {could_not_check: true}
