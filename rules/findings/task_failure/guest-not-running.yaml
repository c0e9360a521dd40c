id: guest-not-running
class: task_failure
title: "{guests} should be running[[ on {node}]]"
summary: "The list of guests[[ on {node}]] shows {guests} as stopped, despite {idle.fields.managed}. {idle.fields.symptom}"
phrases:
  idle.fields.managed: {"yes": "the HA state `started`", "no": "the option “Start at boot”"}
  idle.fields.symptom:
    not_started: The last boot of the node made no attempt at a start.
    stopped: No log shows a stop on request.
headline:
  subject: "{guests}"
  says: "was not running"
  many: "were set to start automatically but were not running"
  since: "has not started"
  since_many: "have not started"
  now: "is not running"
  now_many: "are not running"
  nodes_after: on
  because: "[[{idle.fields.waits_for} has a startup delay of {idle.fields.delay_s} seconds]]"
  consequence: "{idle.fields.symptom}"
check: {name: "Guests that should be running", fallback: true}
course: fault
kind: state
impact: {effect: down, text: "Not started"}
criticality: medium
severity_reason: "a guest that is set up to run all the time is down"
confidence: 0.95
per: node
merge: {within: 1h, by: [symptom, managed, blocked_by]}
find:
  - {as: idle, state: guest.unstarted, where: {symptom: [not_started, stopped]}, on: same}
diagnose:
  - text: "Check whether the service that starts the guests at boot has run, or what it is waiting for"
    on: "{node}"
    command: "systemctl status pve-guests --no-pager; systemctl list-jobs"
    expect: "`active (exited)`, and no jobs."
    where: {symptom: not_started, waits_for: ""}
prevent:
  - text: "Shorten the startup delay in the options of {idle.fields.waits_for}. It is in seconds, and it holds up the guests that start later"
    where: {waits_for: {not: ""}}
why: |
  pve-guests starts the guests one by one in their startup order. It waits for quorum, for the storages, and for the
  startup delay of each guest.
not_to_confuse:
  - "A guest that was stopped intentionally before the logs begin."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_startup_and_shutdown
examples:
  - name: the boot skips a guest
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:00:01 alpha systemd-logind[700]: System is rebooting.
        Mar 14 02:00:02 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C122:qmshutdown:103:root@pam:
        Mar 14 02:00:09 alpha pve-guests[4750]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C122:qmshutdown:103:root@pam: OK
        Mar 14 02:00:20 alpha systemd-journald[400]: Journal stopped
        Mar 14 02:01:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc 12.2.0) #1 SMP
        Mar 14 02:01:30 alpha systemd[1]: Startup finished in 4.1s (kernel) + 26.0s (userspace) = 30.1s.
        Mar 14 02:05:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
      alpha/commands/qm-list.txt: |
        ### [alpha] qm list ###
        # began 2026-03-14T02:05:10+0000, limit 20 s
              VMID NAME   STATUS     MEM(MB)    BOOTDISK(GB) PID
               103 files  stopped    2048              32.00 0
        # ended 2026-03-14T02:05:10+0000, ok, exit 0
    expect: {fires: {nodes: [alpha]}}
  - name: the guest is not set to start at boot
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:00:01 alpha systemd-logind[700]: System is rebooting.
        Mar 14 02:00:02 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C122:qmshutdown:103:root@pam:
        Mar 14 02:00:09 alpha pve-guests[4750]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C122:qmshutdown:103:root@pam: OK
        Mar 14 02:00:20 alpha systemd-journald[400]: Journal stopped
        Mar 14 02:01:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc 12.2.0) #1 SMP
        Mar 14 02:01:30 alpha systemd[1]: Startup finished in 4.1s (kernel) + 26.0s (userspace) = 30.1s.
        Mar 14 02:05:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 0
      alpha/commands/qm-list.txt: |
        ### [alpha] qm list ###
        # began 2026-03-14T02:05:10+0000, limit 20 s
              VMID NAME   STATUS     MEM(MB)    BOOTDISK(GB) PID
               103 files  stopped    2048              32.00 0
        # ended 2026-03-14T02:05:10+0000, ok, exit 0
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
