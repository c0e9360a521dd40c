id: guest-stopped-by-kvm
class: service_failure
title: "A VM[[ on {node}]] stopped running after a KVM error"
summary: "KVM[[ on {node}]] could not continue to run a virtual CPU[[ at {fault.start}]], which stops the VM: “{fault.quote}”."
check: "KVM errors that stop a VM"
course: event
headline:
  subject: "A VM[[ on {node}]]"
  says: "stopped running after a KVM error"
  detail: "{fault.quote}"
  reason: "KVM[[ on {elsewhere}]] could not run a VM"
criticality: high
severity_reason: "a VM stops without a shutdown when KVM cannot run one of its virtual CPUs"
confidence: 0.93
per: node
merge: 1m
find:
  - {as: fault, event: guest.vcpu_stopped, where: {vm: ""}, on: same}
diagnose:
  - text: "Find the VM by the PID in the log line, or check which VM is stopped but should be running"
    on: "{node}"
    command: "qm list"
  - text: "Check whether the kernel logged KVM, VFIO or hardware errors at the same time"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --no-pager | grep -iE 'kvm|vfio|mce' | tail -n 20"
avoid: []
fix:
  - text: "Stop the VM if its status is `internal-error`, then start it again"
    acts: [restart guest]
    aim: restore
    caution: "For the guest, this has the same effect as a power loss."
    while: lasting
prevent:
  - text: "Update the kernel, the CPU microcode and pve-qemu-kvm if the error recurs"
why: |
  After such an error, QEMU either aborts or keeps the VM paused with the status `internal-error`. A paused VM still has
  its process, so HA does not restart it.
not_to_confuse:
  - "A VM with the status `io-error`, which can be resumed after its storage has recovered."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html
examples:
  - name: an instruction cannot be emulated
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha QEMU[4711]: KVM internal error. Suberror: 1
        Mar 14 02:13:07 alpha QEMU[4711]: emulation failure
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a VM is stopped on request
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: vmbr0: port 2(tap310i0) entered disabled state
        Mar 14 02:13:07 alpha QEMU[4711]: kvm: terminating on signal 15 from pid 870 (/usr/sbin/qmeventd)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
