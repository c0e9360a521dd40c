id: reboot-without-qmeventd
class: service_failure
title: "{guests} did not return from a reboot while qmeventd was not running"
summary: "The reboot of {guests}[[ on {node}]] timed out while qmeventd was not running. The VM had likely powered off, and stayed off until it was stopped or reset."
check: {name: "Reboots of VMs without qmeventd", fallback: true}
course: outage
headline:
  subject: "{guests}"
  says: "was stuck in a reboot"
  since: "has been stuck in a reboot"
  now: "is stuck in a reboot"
  recovered: "was stopped or reset"
  because: "qmeventd was not running"
  inferred: true
  weight: 10
  mechanism: "Without qmeventd, a VM that has powered off for a reboot is not started again."
impact: {effect: hung, text: "Stuck in a reboot"}
criticality: high
severity_reason: "a VM was listed as running although it had likely powered off"
confidence: 0.85
per: node
guests: "{halt.fields.guest}"
breaks: "unpaused:{guest}"
find:
  - {as: halt, state: guest.halted, on: same}
  - {as: daemon, state: [service.inactive, service.down], where: {unit: qmeventd}, on: same, between: [halt.start, halt.start]}
diagnose:
  - text: "Check why qmeventd was not running on {node}"
    on: "{node}"
    command: "journalctl -u qmeventd --until {halt.start} -r -n 50 | tac"
avoid: []
fix: []
why: |
  When a guest powers off, its QEMU process stays until qmeventd ends it. After a reboot request, qmeventd also starts the VM again.
not_to_confuse:
  - "A guest that ignores the request to shut down, and keeps working."
references:
  - https://pve.proxmox.com/pve-docs/qmeventd.8.html
examples:
  - name: qmeventd was stopped
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:08:00 alpha systemd[1]: Stopping qmeventd.service - PVE Qemu Event Daemon...
        Mar 14 02:08:00 alpha systemd[1]: Stopped qmeventd.service - PVE Qemu Event Daemon.
        Mar 14 02:10:00 alpha qm[2392]: <root@pam> starting task UPID:alpha:000009AB:00011AF5:69B4C378:qmreboot:141:root@pam:
        Mar 14 02:11:00 alpha qm[2392]: <root@pam> end task UPID:alpha:000009AB:00011AF5:69B4C378:qmreboot:141:root@pam: VM quit/powerdown failed - got timeout
        Mar 14 02:15:00 alpha qm[3443]: <root@pam> starting task UPID:alpha:00000E06:00011AF5:69B4C4A4:qmstop:141:root@pam:
        Mar 14 02:15:01 alpha qm[3443]: <root@pam> end task UPID:alpha:00000E06:00011AF5:69B4C4A4:qmstop:141:root@pam: OK
    expect: {fires: {nodes: [alpha]}}
  - name: qmeventd was running
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:02 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:08:00 alpha systemd[1]: Started qmeventd.service - PVE Qemu Event Daemon.
        Mar 14 02:10:00 alpha qm[2392]: <root@pam> starting task UPID:alpha:000009AB:00011AF5:69B4C378:qmreboot:141:root@pam:
        Mar 14 02:11:00 alpha qm[2392]: <root@pam> end task UPID:alpha:000009AB:00011AF5:69B4C378:qmreboot:141:root@pam: VM quit/powerdown failed - got timeout
        Mar 14 02:15:00 alpha qm[3443]: <root@pam> starting task UPID:alpha:00000E06:00011AF5:69B4C4A4:qmstop:141:root@pam:
        Mar 14 02:15:01 alpha qm[3443]: <root@pam> end task UPID:alpha:00000E06:00011AF5:69B4C4A4:qmstop:141:root@pam: OK
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
