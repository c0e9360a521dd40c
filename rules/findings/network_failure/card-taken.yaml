id: card-taken
class: network_failure
check: "NICs lost to PCI passthrough"
title: "{node} lost NIC {taken.fields.card}[[ when {taken.fields.guest} started]]"
summary: "The host driver[[ ({taken.fields.driver})]] released NIC {taken.fields.card}[[ on {node}]][[ at {taken.start}]][[, while {taken.fields.guest} was starting]]. This usually means that the NIC, or a device in the same IOMMU group, was passed through to a guest."
headline:
  says: "lost NIC {taken.fields.card}"
  since: "has been without NIC {taken.fields.card}"
  now: "is without NIC {taken.fields.card}"
  recovered: "regained NIC {taken.fields.card}"
  because: "the host driver released the NIC[[ when {taken.fields.guest} started]]"
  consequence: "The usual cause is PCI passthrough."
  reason: "the host driver released NIC {taken.fields.card}[[ on {elsewhere}]][[ when {taken.fields.guest} started]]"
  weight: 8
criticality: high
severity_reason: "the node cannot use a NIC that its driver has released"
confidence: 0.9
course: fault
per: node
merge: 1m
guests: "{taken.fields.guest}"
impact: {effect: unknown, text: "Was starting when the node lost its NIC"}
find:
  - {as: taken, state: card.taken, on: same}
causes:
  - {name: configuration, cause: configuration, prior: 1.5, decided_by: "the `hostpci` lines of the guests, and the IOMMU groups of the node"}
diagnose:
  - text: "Check which driver is bound to the NIC"
    on: "{node}"
    command: "lspci -nnk -s {taken.fields.pci}"
    expect: "`Kernel driver in use` names the network driver. `vfio-pci` means that the NIC is reserved for passthrough."
  - text: "List the IOMMU groups to find the devices that are passed through together"
    on: "{node}"
    command: "find /sys/kernel/iommu_groups -type l | sort -V"
  - text: "List the VMs that use PCI passthrough"
    on: "{node}"
    command: "grep -H hostpci /etc/pve/nodes/*/qemu-server/*.conf"
avoid:
  - text: "Do not start the VM, manually or at boot, until the PCI device is removed from its configuration"
fix:
  - text: "Stop the VM from the console of {node}, remove the PCI device from its configuration, and reboot the node"
    aim: restore
    while: lasting
prevent:
  - text: "Move the NIC to a slot in another IOMMU group, or pass through a different device"
why: |
  Devices in one IOMMU group can only be passed through together. The host loses all of them when the VM starts. If the
  group contains a NIC, the web interface, SSH and corosync can become unreachable.
not_to_confuse:
  - "A NIC hang or an unplugged cable."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_pci_passthrough
examples:
  - name: the start of a guest takes the card
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:06 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:003BC91D:0A31F7C2:69B4C202:qmstart:101:root@pam:
        Mar 14 02:13:07 alpha kernel: e1000e 0000:00:1f.6 enp0s31f6: removed PHC
        Mar 14 02:13:07 alpha kernel: e1000e 0000:00:1f.6 enp0s31f6: NIC Link is Down
        Mar 14 02:13:07 alpha kernel: vmbr0: port 1(enp0s31f6) entered disabled state
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a card of the driver ixgbe is passed through
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: ixgbe 0000:03:00.0: removed PHC on enp3s0f0
        Mar 14 02:13:07 alpha kernel: ixgbe 0000:03:00.0: complete
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: somebody sets a card down and up again
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: ixgbe 0000:03:00.0: removed PHC on enp3s0f0
        Mar 14 02:13:09 alpha kernel: ixgbe 0000:03:00.0: registered PHC device on enp3s0f0
        Mar 14 02:13:09 alpha kernel: ixgbe 0000:03:00.0 enp3s0f0: NIC Link is Up 10 Gbps, Flow Control: RX/TX
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a guest's own card goes away when it stops
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: tap101i0 (unregistering): left promiscuous mode
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
