id: card-hung
class: network_failure
check: "NIC hangs and resets"
title: "NIC[[ {hung.fields.card}]][[ ({hung.fields.driver})]][[ on {node}]] hung"
summary: "NIC[[ {hung.fields.card}]][[ on {node}]] {hung.fields.how}[[ at {hung.start}]]. The kernel logged {hung.fields.count} messages about it. A NIC carries no traffic while it hangs."
headline:
  subject: "NIC[[ {hung.fields.card}]][[ ({hung.fields.driver})]][[ on {node}]]"
  says: "hung"
  since: "has been hanging"
  now: "is hanging"
  recovered: "came up again"
  reason: "NIC[[ {hung.fields.card}]][[ ({hung.fields.driver})]][[ on {elsewhere}]] hung"
  weight: 8
criticality: high
severity_reason: "a hung NIC interrupts all traffic that uses it"
confidence: 0.96
course: outage
intermittent: {how: reset, count: {above: 1}}
per: node
merge: 1h
find:
  - {as: hung, state: card.hung, on: same}
phrases:
  hung.fields.how:
    stopped: "stopped transmitting"
    reset: "was reset by its driver"
    firmware: "stopped responding to its driver"
    removed: "dropped off its bus"
causes:
  - {name: network, cause: network, prior: 1.0, decided_by: "the driver's known bugs, `ethtool -S`, and a test with another NIC"}
  - name: hardware
    cause: hardware
    prior: -0.5
    for:
      - {weight: 2.0, because: "the NIC dropped off its bus", event: nic_removed, on: same, between: [hung.start, hung.end]}
    decided_by: "a test with another NIC, or with the same NIC in another slot"
look:
  - text: "See whether network card {hung.fields.card} works now, and which driver and firmware it has"
    on: "{node}"
    command: "ethtool -i {hung.fields.card}; ip -s -s link show {hung.fields.card}"
    expect: "`state UP` and errors that stay the same when you ask again: it works."
    where: {how: {not: removed}}
  - text: "See whether the card is still on its bus"
    on: "{node}"
    command: "lspci -nnk[[ -s {hung.fields.pci}]]"
    expect: "No line, or `rev ff`: only a power cycle brings the card back."
    where: {how: removed, pci: {not: ""}}
  - text: "See whether the adapter is still at its USB port"
    on: "{node}"
    command: "ip -s link show {hung.fields.card}"
    expect: "`does not exist`: unplug it and plug it in again, best at another port."
    where: {how: removed, pci: ""}
hold:
  - text: "Do not move the cluster link to another card before its name and VLAN are checked"
press:
  - text: "From the console: shut {node} down, take its power for ten seconds, and start it again"
    where: {how: removed}
    while: lasting
  - text: "If the NIC still hangs, reboot {node} from the console"
    follows_check: true
    where: {how: {not: removed}}
    while: lasting
later:
  - text: "Switch the offloading of this card off, with which the driver e1000e hangs; to keep it, add the command as `post-up` to /etc/network/interfaces"
    on: "{node}"
    command: "ethtool -K {hung.fields.card} tso off gso off"
    caution: "The link is gone for some seconds: with HA, do it while no guest under HA runs there."
    where: {driver: [e1000e, e1000]}
  - text: "If the kernel's log names bnxt_re and nobody needs RDMA, keep that driver from loading, and reboot"
    on: "{node}"
    command: "echo blacklist bnxt_re > /etc/modprobe.d/no-bnxt-re.conf; update-initramfs -u"
    caution: "RDMA over this card ends; its normal network does not need bnxt_re."
    where: {driver: bnxt_en}
  - text: "Run the cluster links over a card on the board: USB adapters lose their connection under load"
    where: {pci: "", driver: [r8152, ax88179_178a, cdc_ncm, cdc_ether, asix, r8153_ecm, aqc111]}
  - text: "Update the card's firmware and the kernel; if it hangs again, switch off its power saving (`pcie_aspm=off` on the kernel's command line) or use another card"
    where: {driver: {not: [e1000e, e1000]}}
why: |
  A card that hangs cuts off all that uses it: cluster links, storage, guests. It looks like a cable, but stands in the kernel's log.
  Alone without its peers, a node with HA resets itself a minute later.
not_to_confuse:
  - "A link that goes down: there the cable, the port or the other end may be at fault."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: the RDMA driver stalls a card after an upgrade of the kernel
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: bnxt_en 0000:41:00.0: QPLIB: bnxt_re_is_fw_stalled: FW STALL Detected. cmdq[0xe]=0x3 waited (100900 > 100000) msec active 1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 8.2.0 (running kernel: 6.8.4-3-pve)
        pve-manager: 8.2.4 (running version: 8.2.4/faa83925c9641325)
        corosync: 3.1.7-pve3
        qemu-server: 8.2.1
    expect: {fires: {nodes: [alpha]}}
  - name: a card hangs and is reset
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:
        Mar 14 02:13:09 alpha kernel: e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:
        Mar 14 02:13:11 alpha kernel: e1000e 0000:00:1f.6 eno1: Reset adapter unexpectedly
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1, cause: network}}
  - name: a card falls off its bus
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: igc 0000:06:00.0 enp6s0: PCIe link lost, device now detached
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a quoted line without a stamp
    files:
      alpha/dmesg.txt: |
        [90411.500000] i40e 0000:65:00.0 ens1f0: tx_timeout: VSI_seid: 391, Q 3, NTC: 0x2c, HWB: 0x30, NTU: 0x31, TAIL: 0x31, INT: 0x0
        [90411.600000] vmbr0: port 1(ens1f0) entered disabled state
    expect: {fires: {nodes: [alpha]}}
  - name: a link goes down and up
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: igb 0000:03:00.0 eno1: igb: eno1 NIC Link is Down
        Mar 14 02:13:19 alpha kernel: igb 0000:03:00.0 eno1: igb: eno1 NIC Link is Up 1000 Mbps Full Duplex, Flow Control: RX/TX
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
