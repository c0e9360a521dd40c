id: guest-halted-by-kvm
split_from: guest-stopped-by-kvm
class: service_failure
title: "{guests}[[ on {node}]] stopped running after a KVM error"
summary: "KVM[[ on {node}]] could not continue to run a virtual CPU of {guests}[[ at {halt.start}]]: “{halt.quote}”. The line has the PID of that VM's QEMU process."
check: {name: "KVM errors that halt a known VM", fallback: true}
course: outage
headline:
  subject: "{guests}"
  says: "stopped running"
  many: "stopped running"
  since: "has not been running"
  since_many: "have not been running"
  now: "is not running"
  now_many: "are not running"
  recovered: "ran again"
  nodes_after: on
  because: "KVM could not continue to run a virtual CPU"
  detail: "{halt.quote}"
  reason: "KVM[[ on {elsewhere}]] could not run {guests}"
impact: {effect: hung, text: "Halted by a KVM error"}
criticality: high
severity_reason: "a VM stops without a shutdown when KVM cannot run one of its virtual CPUs"
confidence: 0.93
per: node
breaks: "unpaused:{guest}"
find:
  - {as: halt, state: guest.kvm_error, on: same}
guests: "{halt.fields.guest}"
diagnose:
  - text: "Check the status of {guests}, which the guest list still shows as running"
    on: "{node}"
    command: "qm status {vmid}"
    expect: "`status: running`. A halted VM shows `internal-error`, or `prelaunch` after a reset."
    while: lasting
  - text: "Check whether the kernel logged KVM, VFIO or hardware errors at the same time"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --no-pager | grep -iE 'kvm|vfio|mce' | tail -n 20"
fix:
  - text: "Stop {guests} if its status is `internal-error`, then start it again"
    acts: [restart guest]
    aim: restore
    caution: "For the guest, this has the same effect as a power loss."
    follows_check: true
    while: lasting
    where: {halt.fields.status: internal-error}
  - text: "Resume {guests} if its status is `prelaunch`, because a reset does not let a halted VM continue"
    on: "{node}"
    command: "qm resume {vmid}"
    caution: "The VM then boots. Do not resume it if it is running on another node."
    aim: restore
    follows_check: true
    while: lasting
    where: {halt.fields.status: prelaunch}
prevent:
  - text: "Update the kernel, the CPU microcode and pve-qemu-kvm if the error recurs"
why: |
  After such an error, QEMU either aborts or keeps the VM paused with the status `internal-error`. A paused VM still has
  its process, so HA does not restart it. After a reset, it has the status `prelaunch` and boots only when it is resumed.
not_to_confuse:
  - "A VM with the status `io-error`, which can be resumed after its storage has recovered."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html
examples:
  - name: the start of a VM logged that PID
    lines:
      alpha: |
        Mar 14 02:00:05 alpha pvedaemon[2200]: VM 104 started with PID 4711.
        Mar 14 02:13:07 alpha QEMU[4711]: KVM internal error. Suberror: 3
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: another process logs the error
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Started 104.scope.
        Mar 14 02:00:05 alpha pvedaemon[2200]: VM 104 started with PID 4711.
        Mar 14 02:06:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha QEMU[4712]: KVM internal error. Suberror: 3
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
