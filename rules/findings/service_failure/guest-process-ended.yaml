id: guest-process-ended
class: service_failure
title: "{guests} went down[[ on {node}]] without a stop or shutdown task"
summary: "The {exit.fields.type} of {guests}[[ on {node}]] ended at {exit.start} without a stop or shutdown task. That happens when a guest powers itself off, crashes or is ended by another process."
phrases:
  exit.fields.signal: {"*": "QEMU logged that it had received signal {exit.fields.signal}[[ from the process `{exit.fields.sender}`]]."}
  exit.fields.sender:
    "": "Whether {guests} powered off, crashed or was ended by another process. The system log inside the guest would show a power-off."
    "*": "Who sent the signal, and why."
  exit.fields.type: {vm: "QEMU process", ct: "container process"}
headline:
  subject: "{guests}"
  says: "went down"
  since: "has been down"
  since_many: "have been down"
  now: "is down"
  now_many: "are down"
  recovered: "started again"
  because: "the {exit.fields.type}[[ on {node}]] ended without a stop or shutdown task"
  reason: "the {exit.fields.type} of {guests} ended"
  lead: "[[{exit.fields.signal}]]"
  question: "{exit.fields.sender}"
check: "Guests that went down without a task"
course: outage
impact: {effect: down, text: "Process ended without a task"}
criticality: medium
severity_reason: "a guest went down although no task requested it"
confidence: 0.97
per: node
find:
  - {as: exit, state: guest.exited, on: same}
guests: "{exit.fields.guest}"
diagnose:
  - text: "Check the journal of {node} for logins and errors just before {guests} went down"
    on: "{node}"
    command: "journalctl --until {exit.start} -r -n 100 | tac"
    urgency: cause
  - text: "Check the system log inside {guests} for a shutdown or a crash at that time"
    where: {sender: ""}
    urgency: cause
why: |
  Proxmox VE logs a task for every stop that it performs. A power-off from inside the guest and a signal from another
  process leave no task. Only HA restarts such a guest automatically.
not_to_confuse:
  - "An OOM kill or a segmentation fault of QEMU, which the kernel logs."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html
examples:
  - name: the process ends without a task
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
        ostype: l26
    expect: {fires: {nodes: [alpha]}}
  - name: an earlier backup explains nothing
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:03:00 alpha pvescheduler[2129]: INFO: Starting Backup of VM 103 (qemu)
        Mar 14 02:05:00 alpha pvescheduler[2129]: INFO: Finished Backup of VM 103 (00:02:00)
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
        ostype: l26
    expect: {fires: {nodes: [alpha]}}
  - name: a container is off until a user starts it
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:vzstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:vzstart:103:root@pam: OK
        Mar 14 02:10:00 alpha kernel: vmbr0: port 2(veth103i0) entered disabled state
        Mar 14 02:10:00 alpha systemd[1]: pve-container@103.service: Deactivated successfully.
        Mar 14 02:15:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000C5C10:69B4C4A4:vzstart:103:root@pam:
        Mar 14 02:15:04 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000C5C10:69B4C4A4:vzstart:103:root@pam: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/lxc/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
        ostype: debian
        arch: amd64
        hostname: dns
        rootfs: local-lvm:vm-103-disk-0,size=8G
    expect: {fires: {nodes: [alpha]}}
  - name: a container is rebooted from inside
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:vzstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:vzstart:103:root@pam: OK
        Mar 14 02:10:00 alpha kernel: vmbr0: port 2(veth103i0) entered disabled state
        Mar 14 02:10:00 alpha systemd[1]: pve-container@103.service: Deactivated successfully.
        Mar 14 02:10:01 alpha systemd[1]: Started pve-container@103.service - PVE LXC Container: 103.
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: a user stops the VM
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:09:58 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:root@pam:
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:10:02 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:root@pam: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the VM is hibernated
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:09:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000BCF70:69B4C33C:qmsuspend:103:root@pam:
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:10:02 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000BCF70:69B4C33C:qmsuspend:103:root@pam: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the VM migrates
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:09:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000BCF70:69B4C33C:qmigrate:103:root@pam:
        Mar 14 02:10:00 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000BCF70:69B4C33C:qmigrate:103:root@pam: OK
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: a start fails
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstart:103:root@pam:
        Mar 14 02:10:00 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstart:103:root@pam: start failed: QEMU exited with code 1
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: a backup stops the VM
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:09:50 alpha pvescheduler[2129]: INFO: Starting Backup of VM 103 (qemu)
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:11:50 alpha pvescheduler[2129]: INFO: Finished Backup of VM 103 (00:02:00)
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the VM powers itself off
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:09:59 alpha QEMU[4711]: kvm: terminating on signal 15 from pid 870 (/usr/sbin/qmeventd)
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the VM is restarted at once
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:10:02 alpha qm[731]: <root@pam> starting task UPID:alpha:0000128F:000BE7A8:69B4C37A:qmstart:103:root@pam:
        Mar 14 02:10:05 alpha qm[731]: <root@pam> end task UPID:alpha:0000128F:000BE7A8:69B4C37A:qmstart:103:root@pam: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
        ostype: l26
    expect: {fires: false}
  - name: a VM that need not run has been off for hours
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam:
        Mar 14 02:01:05 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C15C:qmstart:103:root@pam: OK
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 04:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 0
        ostype: l26
    expect: {fires: false}
  - name: an excerpt without task lines
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:01 alpha qmeventd[6822]: Starting cleanup for 103
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
