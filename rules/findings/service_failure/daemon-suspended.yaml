id: daemon-suspended
class: service_failure
title: "{hang.fields.unit}[[ on {node}]] is suspended"
summary: "The process list[[ of {node}]] shows that a process of {hang.fields.unit} was stopped by a signal (state T)."
check: "Proxmox VE daemons that were stopped by a signal"
course: fault
kind: state
headline:
  subject: "{hang.fields.unit}[[ on {node}]]"
  says: "was suspended"
  since: "has been suspended"
  now: "is suspended"
  because: "a signal stopped its process"
criticality: medium
severity_reason: "a suspended daemon does no work, but running guests are not affected"
confidence: 0.95
per: node
find:
  - {as: hang, state: service.suspended, on: same}
diagnose: []
avoid: []
fix: []
why: |
  A process that receives SIGSTOP hangs until it receives SIGCONT. It logs nothing, and systemd still shows it as active.
not_to_confuse:
  - "A daemon that waits for a storage or for /etc/pve, which is in state D or S."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: pvestatd is stopped
    files:
      alpha/ps.txt: |
        PID PPID STAT ELAPSED WCHAN COMMAND
        900    1 Ts     90000 do_signal_stop pvestatd
    expect: {fires: {nodes: [alpha]}}
  - name: pvestatd waits for a mount
    files:
      alpha/ps.txt: |
        PID PPID STAT ELAPSED WCHAN COMMAND
        900    1 Ss     90000 request_wait_answer pvestatd
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
