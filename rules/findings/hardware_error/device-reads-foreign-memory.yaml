id: device-reads-foreign-memory
class: hardware_error
title: "PCI device[[ {part.fields.device}]] on {node} caused IOMMU faults"
summary: 'The IOMMU of {node} blocked memory accesses by a PCI device[[ ({part.fields.device})]][[, starting at {part.start}]][[: "{part.quote}"]]. The usual causes are its driver, its firmware or its passthrough configuration.'
headline:
  subject: "PCI device[[ {part.fields.device}]][[ on {node}]]"
  says: "caused IOMMU faults"
  since: "has caused IOMMU faults"
  now: "is causing IOMMU faults"
  reason: "a PCI device[[ on {elsewhere}]] caused IOMMU faults"
course: fault
intermittent: true
criticality: low
severity_reason: "the IOMMU blocked the accesses, but the device may malfunction"
confidence: 0.85
check: "IOMMU faults"
per: node
merge: 1h
find:
  - {as: part, state: device.failing, where: {kind: iommu, phase: ""}, on: same}
diagnose:
  - text: "Identify the device and its driver"
    on: "{node}"
    command: "lspci -nnk"
    allow: {program: "pciutils is installed with Proxmox VE"}
avoid: []
fix:
  - text: "Update the firmware of the node and the device. For a passthrough device, assign all devices in its IOMMU group to the same guest"
    aim: prevent
why: |
  A device whose memory accesses are blocked can malfunction, which may stall its disks or network traffic.
not_to_confuse:
  - "A single fault during boot, caused by the firmware's own use of a device."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_pci_passthrough
examples:
  - name: a fault while the node works
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: DMAR: [DMA Write NO_PASID] Request device [04:00.0] fault addr 0xdeadb000 [fault reason 0x05] PTE Write access is not set
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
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
