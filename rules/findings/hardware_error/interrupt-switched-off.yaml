id: interrupt-switched-off
class: hardware_error
title: "The kernel of {node} disabled IRQ {part.fields.device}"
summary: 'No driver on {node} handled interrupt (IRQ) {part.fields.device}, so the kernel disabled it[[ at {part.start}]][[: "{part.quote}"]]. Devices that use it can be slow or unusable until the node is rebooted.'
headline:
  subject: "Interrupt (IRQ) {part.fields.device}[[ on {node}]]"
  says: "was disabled"
  since: "has been disabled"
  now: "is disabled"
  because: "no driver handled the interrupt"
  reason: "the kernel[[ of {elsewhere}]] disabled IRQ {part.fields.device}"
course: fault
criticality: medium
severity_reason: "devices that use a disabled interrupt can be slow or unusable"
confidence: 0.95
check: "Disabled interrupts"
per: node
merge: 1h
find:
  - {as: part, state: device.failing, where: {kind: interrupt}, on: same}
diagnose:
  - text: "Check which devices share the interrupt"
    on: "{node}"
    command: "grep -w {part.fields.device} /proc/interrupts"
    expect: "the affected devices are listed at the end of the line."
avoid: []
fix:
  - text: "If a device on this interrupt is passed through, remove it from the guest or move it to another slot. Then reboot {node} in a maintenance window"
    aim: prevent
    follows_check: true
why: |
  A disk controller or NIC whose interrupt is disabled responds very slowly or not at all.
not_to_confuse:
  - "Spurious interrupts that the kernel only counts."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_pci_passthrough
examples:
  - name: nobody cared
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: irq 19: nobody cared (try booting with the "irqpoll" option)
        Mar 14 02:13:11 alpha kernel: Disabling IRQ #19
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: nothing of it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: pcieport 0000:00:1d.0: AER: enabled with IRQ 122
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
