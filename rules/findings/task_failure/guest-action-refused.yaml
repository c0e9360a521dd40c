id: guest-action-refused
class: task_failure
title: "A guest operation[[ on {node}]] failed: {refused.quote}"
summary: "A guest operation[[ on {node}]] failed: “{refused.quote}”."
headline:
  subject: "A guest operation[[ on {node}]]"
  says: "failed"
  detail: "{refused.quote}"
check: "Refused guest operations"
course: event
error: {lines: refused}
criticality: low
severity_reason: "a failed operation usually affects only that guest"
confidence: 0.9
per: node
merge: 10m
find:
  - as: refused
    any:
      - {event: [guest.start_refused, guest.start_failed, guest.qemu_error, guest.stop_failed, guest.snapshot_failed, guest.device_missing, guest.bridge_missing, guest.hookscript_failed, guest.killed], on: same}
      - {event: storage.full, where: {vg: ""}, on: same}
      # A command that was interrupted belongs to a task that somebody aborted, which is not a failure.
      - {event: command.failed, where: {command: {contains: lxc-stop}, reason: {not: [received interrupt, interrupted by signal]}}, on: same}
      - {event: command.failed, where: {command: {contains: bridge vlan}}, on: same}
  - {as: task, absence: {any: [{state: task.failed, where: {told: {contains: "{refused.quote}"}, undated_guests: {not: ""}}, on: same}, {state: task.failed, on: same, between: [refused.start - 10m, refused.end + 10m]}, {event: task.listed_error, on: same, between: [refused.start - 10m, refused.end + 10m]}]}, coverage: best_effort}
  # The start of all guests warns about a guest that has moved to another node in the meantime, and continues.
  - as: meant
    any:
      - {absence: {event: guest.start_refused, where: {reason: {contains: "Configuration file"}}, on: same, between: [refused.start, refused.end]}, coverage: best_effort}
      - {absence: {event: guests_got_quorum, on: same, between: [refused.start - 15s, refused.end]}, coverage: best_effort}
diagnose:
  - text: "Find the failed task, then run `pvenode task log` with its UPID to see the complete log"
    on: "{node}"
    command: "pvenode task list --errors 1 --limit 20"
avoid: []
fix: []
why: |
  Operations on a guest run as tasks. The task log shows which operation was requested and its complete error output.
not_to_confuse:
  - "A task that ended with an error, which is reported with its guest."
references:
  - https://pve.proxmox.com/pve-docs/pvenode.1.html
examples:
  - name: more processors than the node has
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: MAX 12 vcpus allowed per VM on this node
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a guest was moved while the node waited for quorum
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvesh[1501]: got quorum
        Mar 14 02:13:07 alpha pvesh[1501]: Configuration file 'nodes/alpha/qemu-server/310.conf' does not exist
    expect: {fires: false}
  - name: a missing configuration long after the boot
    lines:
      alpha: |
        Mar 14 02:03:07 alpha pvesh[1401]: got quorum
        Mar 14 02:13:07 alpha pvedaemon[1501]: Configuration file 'nodes/alpha/qemu-server/310.conf' does not exist
    expect: {fires: true}
  - name: the shutdown of a container was aborted
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvedaemon[1501]: command 'lxc-stop -n 310 --nokill --timeout 60' failed: received interrupt
    expect: {fires: false}
  - name: the shutdown of a container failed
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pvedaemon[1501]: command 'lxc-stop -n 310 --nokill --timeout 60' failed: exit code 1
    expect: {fires: true}
  - name: its task tells it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: MAX 12 vcpus allowed per VM on this node
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:65E52C97:qmstart:310:root@pam: MAX 12 vcpus allowed per VM on this node
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
