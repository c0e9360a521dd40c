id: pcie-errors
class: hardware_error
title: "PCIe device[[ {part.fields.device}]] on {node} reported bus errors"
summary: 'The kernel of {node} logged {part.fields.how} PCIe bus errors[[ for device {part.fields.device}]][[, starting at {part.start}]][[: "{part.quote}"]].'
headline:
  subject: "PCIe device[[ {part.fields.device}]][[ on {node}]]"
  says: "reported {part.fields.how} bus errors"
  since: "has reported {part.fields.how} bus errors"
  now: "reports {part.fields.how} bus errors"
  reason: "a PCIe device[[ on {elsewhere}]] reported bus errors"
course: fault
intermittent: true
criticality: high
severity_reason: "uncorrected PCIe errors can take a device offline or crash the node"
confidence: 0.9
check: "Serious or repeated PCIe bus errors"
per: node
merge: 1h
criticality_when:
  - {to: low, because: "all errors were corrected", when: {state: device.failing, where: {kind: pcie, device: "{part.fields.device}", how: corrected, count: "{part.fields.count}"}, on: same, between: [part.start, part.start]}}
find:
  - {as: part, state: device.failing, where: {kind: pcie, how: {not: few}}, on: same}
diagnose:
  - text: "Identify the PCIe device and any devices connected through it"
    on: "{node}"
    command: "lspci -tv; lspci -s {part.fields.device} -v"
    allow: {program: "pciutils is installed with Proxmox VE"}
avoid: []
fix:
  - text: "Reseat the device and its riser, try another slot, and update the firmware. If power management causes the errors, set the kernel option `pcie_aspm=off`"
    aim: prevent
why: |
  Uncorrected PCIe errors can take a NIC, controller or NVMe drive offline, along with everything that depends on it.
not_to_confuse:
  - "A few corrected errors, which the bus handles by retransmitting."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: an error that could not be corrected
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: pcieport 0000:00:1d.0: AER: Uncorrected (Fatal) error received: 0000:04:00.0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: one corrected error
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: pcieport 0000:00:1d.0: AER: Corrected error received: 0000:04:00.0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
  - name: corrected errors on another day do not lower the severity of an uncorrected one
    lines:
      alpha: |
        Mar 12 02:10:07 alpha kernel: nvme 0000:01:00.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)
        Mar 12 02:11:07 alpha kernel: nvme 0000:01:00.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)
        Mar 12 02:12:07 alpha kernel: nvme 0000:01:00.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)
        Mar 12 02:13:07 alpha kernel: nvme 0000:01:00.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)
        Mar 12 02:14:07 alpha kernel: nvme 0000:01:00.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)
        Mar 12 02:15:07 alpha kernel: nvme 0000:01:00.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)
        Mar 12 02:16:07 alpha kernel: nvme 0000:01:00.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)
        Mar 12 02:17:07 alpha kernel: nvme 0000:01:00.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)
        Mar 12 02:18:07 alpha kernel: nvme 0000:01:00.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)
        Mar 12 02:19:07 alpha kernel: nvme 0000:01:00.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)
        Mar 14 02:13:07 alpha kernel: nvme 0000:01:00.0: PCIe Bus Error: severity=Uncorrected (Fatal), type=Transaction Layer, (Receiver ID)
    expect: {fires: {criticality: high}}
