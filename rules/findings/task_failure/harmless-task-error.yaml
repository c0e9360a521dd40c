id: harmless-task-error
split_from: [guest-start-failed, migration-failed, task-failed]
class: task_failure
title: "The task `{task.fields.type}`[[ for {task.fields.guest}]][[ on {node}]] {task.fields.ordinary}"
summary: "The task `{task.fields.type}`[[ for {task.fields.guest}]][[ on {node}]] {task.fields.ordinary}. The error was “{task.fields.told}”."
headline:
  subject: "The task `{task.fields.type}`[[ for {task.fields.guest}]]"
  says: "ended with an error[[ on {node}]]"
  detail: "[[{task.fields.reason}]]"
check: "Invalid requests and repeated tasks"
course: event
phrases:
  task.fields.ordinary:
    refused: "was refused as an invalid request"
    repeated: "failed, but succeeded when it was repeated"
    late: "timed out, but the guest finished its shutdown afterward"
criticality: info
severity_reason: "the request was invalid, or it was completed later"
confidence: 0.95
per: node
merge: {within: 1d, by: [type, tid, ordinary]}
find:
  - {as: task, state: task.failed, where: {ordinary: [refused, repeated, late]}, on: same}
diagnose:
  - text: "List the failed tasks and the users who started them"
    on: "{node}"
    command: "pvenode task list --errors 1"
avoid: []
fix: []
why: |
  Mistyped commands and second attempts are part of ordinary administration. Proxmox VE records them as failed tasks.
not_to_confuse:
  - "A failed backup, or a failed start of a guest that should have been running."
references:
  - https://pve.proxmox.com/pve-docs/pvenode.1.html
examples:
  - name: the start of a running VM
    lines:
      alpha: |
        2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T02:01:00+00:00 alpha chronyd[800]: Selected source 192.0.2.1
        2026-03-14T02:02:00+00:00 alpha kernel: perf: interrupt took too long (2503 > 2500), lowering kernel.perf_event_max_sample_rate to 79750
        2026-03-14T02:10:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C378:qmstart:101:root@pam: VM 101 already running
        2026-03-14T02:30:00+00:00 alpha systemd[1]: Starting man-db.service - Daily man-db regeneration...
        2026-03-14T03:00:00+00:00 alpha sshd[5100]: Disconnected from user root 192.0.2.12 port 40122
    expect: {fires: {nodes: [alpha], criticality: info}}
  - name: only a refusal was pasted
    lines:
      alpha: |
        2026-03-14T02:10:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C378:qmreboot:101:root@pam: VM 101 not running
    expect: {could_not_check: true}
  - name: a start on an undefined storage
    lines:
      alpha: |
        2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T02:01:00+00:00 alpha chronyd[800]: Selected source 192.0.2.1
        2026-03-14T02:02:00+00:00 alpha kernel: perf: interrupt took too long (2503 > 2500), lowering kernel.perf_event_max_sample_rate to 79750
        2026-03-14T02:10:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C378:qmstart:101:root@pam: storage 'old' does not exist
        2026-03-14T02:30:00+00:00 alpha systemd[1]: Starting man-db.service - Daily man-db regeneration...
        2026-03-14T03:00:00+00:00 alpha sshd[5100]: Disconnected from user root 192.0.2.12 port 40122
    expect: {fires: false}
  - name: a repeated migration
    lines:
      alpha: |
        2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T02:01:00+00:00 alpha chronyd[800]: Selected source 192.0.2.1
        2026-03-14T02:02:00+00:00 alpha kernel: perf: interrupt took too long (2503 > 2500), lowering kernel.perf_event_max_sample_rate to 79750
        2026-03-14T02:10:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C378:qmigrate:101:root@pam: migration aborted
        2026-03-14T02:12:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00002A01:00012000:69B4C3F0:qmigrate:101:root@pam: OK
        2026-03-14T02:30:00+00:00 alpha systemd[1]: Starting man-db.service - Daily man-db regeneration...
        2026-03-14T03:00:00+00:00 alpha sshd[5100]: Disconnected from user root 192.0.2.12 port 40122
    expect: {fires: {nodes: [alpha], criticality: info}}
  - name: another guest was migrated
    lines:
      alpha: |
        2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T02:01:00+00:00 alpha chronyd[800]: Selected source 192.0.2.1
        2026-03-14T02:02:00+00:00 alpha kernel: perf: interrupt took too long (2503 > 2500), lowering kernel.perf_event_max_sample_rate to 79750
        2026-03-14T02:10:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C378:qmigrate:101:root@pam: migration aborted
        2026-03-14T02:12:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00002A01:00012000:69B4C3F0:qmigrate:102:root@pam: OK
        2026-03-14T02:30:00+00:00 alpha systemd[1]: Starting man-db.service - Daily man-db regeneration...
        2026-03-14T03:00:00+00:00 alpha sshd[5100]: Disconnected from user root 192.0.2.12 port 40122
    expect: {fires: false}
  - name: a repeated backup
    lines:
      alpha: |
        2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T02:01:00+00:00 alpha chronyd[800]: Selected source 192.0.2.1
        2026-03-14T02:02:00+00:00 alpha kernel: perf: interrupt took too long (2503 > 2500), lowering kernel.perf_event_max_sample_rate to 79750
        2026-03-14T02:10:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C378:vzdump:101:root@pam: job errors
        2026-03-14T02:12:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00002A01:00012000:69B4C3F0:vzdump:101:root@pam: OK
        2026-03-14T02:30:00+00:00 alpha systemd[1]: Starting man-db.service - Daily man-db regeneration...
        2026-03-14T03:00:00+00:00 alpha sshd[5100]: Disconnected from user root 192.0.2.12 port 40122
    expect: {fires: false}
  - name: a repeated start of a new VM
    lines:
      alpha: |
        2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T02:01:00+00:00 alpha chronyd[800]: Selected source 192.0.2.1
        2026-03-14T02:02:00+00:00 alpha kernel: perf: interrupt took too long (2503 > 2500), lowering kernel.perf_event_max_sample_rate to 79750
        2026-03-14T02:05:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C24C:qmcreate:101:root@pam: OK
        2026-03-14T02:10:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00002A01:00012000:69B4C378:qmstart:101:root@pam: start failed: QEMU exited with code 1
        2026-03-14T02:12:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00003A01:00013000:69B4C3F0:qmstart:101:root@pam: OK
        2026-03-14T02:30:00+00:00 alpha systemd[1]: Starting man-db.service - Daily man-db regeneration...
        2026-03-14T03:00:00+00:00 alpha sshd[5100]: Disconnected from user root 192.0.2.12 port 40122
    expect: {fires: {nodes: [alpha], criticality: info}}
  - name: a repeated start of a VM that nobody stopped
    lines:
      alpha: |
        2026-03-14T02:00:00+00:00 alpha CRON[2101]: (root) CMD (true)
        2026-03-14T02:01:00+00:00 alpha chronyd[800]: Selected source 192.0.2.1
        2026-03-14T02:02:00+00:00 alpha kernel: perf: interrupt took too long (2503 > 2500), lowering kernel.perf_event_max_sample_rate to 79750
        2026-03-14T02:05:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C24C:qmstart:101:root@pam: OK
        2026-03-14T02:10:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00002A01:00012000:69B4C378:qmstart:101:root@pam: start failed: QEMU exited with code 1
        2026-03-14T02:12:00+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00003A01:00013000:69B4C3F0:qmstart:101:root@pam: OK
        2026-03-14T02:30:00+00:00 alpha systemd[1]: Starting man-db.service - Daily man-db regeneration...
        2026-03-14T03:00:00+00:00 alpha sshd[5100]: Disconnected from user root 192.0.2.12 port 40122
    expect: {fires: false}
