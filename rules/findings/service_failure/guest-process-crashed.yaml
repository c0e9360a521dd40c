id: guest-process-crashed
class: service_failure
title: "The QEMU process of {guests}[[ on {node}]] crashed"
summary: "The QEMU process of {guests}[[ on {node}]] crashed[[ at {crash.start}]], which stops that VM: “{crash.quote}”."
check: "Crashes of QEMU processes"
course: event
headline:
  subject: "The QEMU process of {guests}[[ on {node}]]"
  says: "crashed"
  reason: "the QEMU process of {guests}[[ on {elsewhere}]] crashed"
phrases:
  guests: {"": "a VM"}
impact: {effect: down, text: "QEMU process crashed"}
criticality: high
severity_reason: "a VM stops without a shutdown when its QEMU process crashes"
confidence: 0.93
per: node
merge: 1m
find:
  - as: crash
    any:
      - {event: [process.segfault, process.trap], where: {process: kvm}, on: same}
      # The thread of a virtual CPU is named like `CPU 0/KVM`.
      - {event: [process.segfault, process.trap], where: {process: {contains: [/kvm, qemu-system]}}, on: same}
guests: "{crash.fields.vm}"
diagnose:
  # The assertion fails when a device returns 0xff for its interrupt pin (qemu:hw/pci/pci.c).
  - text: "Check the PCI devices that are passed through to the VM. This assertion usually means that one no longer responded, as after a failed reset"
    on: "{node}"
    command: "grep -H ^hostpci /etc/pve/local/qemu-server/*.conf; journalctl _TRANSPORT=kernel --no-pager | grep -i vfio | tail -n 20"
    where: {trap: {contains: pci_irq_handler}}
  - text: "Check which VMs are stopped but should be running"
    on: "{node}"
    command: "qm list"
    where: {vm: ""}
avoid: []
fix:
  - text: "Start the VM whose process crashed[[ on {node}]]"
    where: {vm: ""}
    aim: restore
    while: lasting
prevent:
  - text: "Update pve-qemu-kvm and test the node's memory if the crash recurs"
why: |
  For the guest, a QEMU crash has the same effect as a power loss.
not_to_confuse:
  - "A process that the OOM killer terminated."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html
examples:
  - name: a segfault of kvm
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: kvm[22034]: segfault at 8 ip 00005583a0e0a1b2 sp 00007ffd1a2b3c40 error 4 in qemu-system-x86_64[55839f000000+5c0000]
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: another program crashes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: htop[22034]: segfault at 8 ip 00005583a0e0a1b2 sp 00007ffd1a2b3c40 error 4 in htop[55839f000000+5c000]
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
  - name: a tool whose name begins with kvm
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha kernel: kvm_stat[22034]: segfault at 8 ip 00005583a0e0a1b2 sp 00007ffd1a2b3c40 error 4 in python3.11[400000+1000]
    expect: {fires: false}
