id: container-start-failed
class: task_failure
title: "ct:{failed.fields.vmid} could not be started[[ on {node}]]"
summary: "ct:{failed.fields.vmid} could not be started[[ on {node}]]: “{failed.fields.reason}”[[ ({said.fields.reason})]].[[ Around that time, the kernel refused to mount the file system on {damage.fields.dev}: {damage.fields.what}.]]"
headline:
  subject: "ct:{failed.fields.vmid}"
  says: "could not be started[[ on {node}]]"
  because: "[[the file system on {refused.fields.dev} could not be mounted]]"
  detail: "[[{said.fields.reason}]]"
check: "Failed container starts"
course: event
impact: {effect: down, text: "Start failed"}
proof: [failed, said, refused]
error: {text: "{said.fields.reason}", during: start}
criticality: low
severity_reason: "a failed start affects only that guest"
confidence: 0.93
per: node
merge: 1h
find:
  - {as: failed, event: guest.container_start_failed, on: same}
  - {as: said, event: guest.container_hook_said, where: {vmid: "{failed.fields.vmid}"}, on: same, optional: true}
  - {as: damage, event: filesystem.not_mounted, on: same, between: [failed.start - 10s, failed.end], optional: true}
  # The kernel does not name the container. Its refusal is the cause only if the container's own mount failed with it.
  - as: mount
    optional: true
    any:
      - {event: guest.container_hook_said, where: {vmid: "{failed.fields.vmid}", reason: {contains: mount}}, on: same, between: [failed.start - 10s, failed.end + 2s]}
      # The hook passes on the exit status of mount(8), which is 32 for a mount failure.
      - {event: guest.container_start_failed, where: {vmid: "{failed.fields.vmid}", reason: "Script exited with status 32"}, on: same, between: [failed.start - 10s, failed.end + 2s]}
  - {as: refused, event: filesystem.not_mounted, on: same, between: [mount.start - 2s, mount.end + 2s], optional: true}
  - {as: task, absence: {state: task.failed, where: {ordinary: {not: refused}}, on: same, between: [failed.start - 10m, failed.end + 10m]}, coverage: best_effort}
guests: "ct:{failed.fields.vmid}"
diagnose:
  - text: "Review the start log of the container and the disks and bridges in its configuration"
    on: "{node}"
    command: "journalctl --since {failed.start} --no-pager | grep -E 'lxc|pct|EXT4' | head -n 40; pct config {failed.fields.vmid}"
avoid: []
fix:
  - text: "Check the container for a disk that cannot be mounted (`pct fsck`), a missing bind mount path or a missing bridge"
    aim: restore
    urgency: "off"
    explained: false
    while: down
why: |
  A failed container start is not retried automatically unless HA manages the container.
not_to_confuse:
  - "A container that was stopped while it was starting."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pct.html
examples:
  - name: a hook fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha lxc-start[7703]: lxc-start: 311: ../src/lxc/start.c: lxc_init: 844 Failed to run lxc.hook.pre-start for container "311"
        Mar 14 02:13:07 alpha lxc-start[7703]: lxc-start: 311: ../src/lxc/start.c: __lxc_start: 2027 Failed to initialize container "311"
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it starts
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:65E52C97:vzstart:311:root@pam: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
