id: all-ports-of-a-card
class: network_failure
check: "Link losses on all ports of one NIC"
title: "Ports of NIC {card.fields.card}[[ on {node}]] repeatedly lost their links together"
summary: "Two or more ports of NIC {card.fields.card}[[ on {node}]] lost their links together at least {card.fields.count} times[[ between {card.start} and {card.end}]]. The affected ports are {card.fields.ports}. The NIC, its driver or a shared switch is a more likely cause than {card.fields.number} separate cables."
headline:
  subject: "NIC {card.fields.card}[[ on {node}]]"
  says: "repeatedly lost the links of {card.fields.number} ports"
  since: "has repeatedly lost the links of {card.fields.number} ports"
  now: "repeatedly loses the links of {card.fields.number} ports"
  reason: "NIC {card.fields.card}[[ on {elsewhere}]] lost the links of {card.fields.number} ports"
  weight: 10
criticality: high
severity_reason: "links that fail together provide no redundancy"
confidence: 0.85
course: fault
intermittent: true
per: node
find:
  - {as: card, state: card.cut_off, on: same}
diagnose:
  - text: "Check the kernel messages for NIC {card.fields.card}"
    on: "{node}"
    command: "lspci -nnk -s {card.fields.card}; journalctl _TRANSPORT=kernel --no-pager | grep -F {card.fields.card} | tail -n 50"
    expect: "no PCIe (AER) errors, resets or temperature warnings. If only link changes appear, check the switch log."
avoid: []
fix:
  - text: "Check the switch log. If the other switch ports kept their links, update the NIC firmware, then reseat or replace the NIC"
    aim: restore
prevent:
  - text: "Spread each bond and each pair of corosync links across two NICs and two switches"
why: |
  Two links on the same NIC provide no redundancy against a failure of that NIC.
not_to_confuse:
  - "A link loss on a single port, which points to the cable or the switch port."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: two ports of a card, three times
    lines:
      alpha: |
        Mar 10 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 10 12:13:07 alpha kernel: i40e 0000:65:00.0 ens2f0: NIC Link is Down
        Mar 10 12:13:07 alpha kernel: i40e 0000:65:00.1 ens2f1: NIC Link is Down
        Mar 12 09:13:07 alpha kernel: i40e 0000:65:00.1 ens2f1: NIC Link is Down
        Mar 12 09:13:08 alpha kernel: i40e 0000:65:00.0 ens2f0: NIC Link is Down
        Mar 14 22:13:07 alpha kernel: i40e 0000:65:00.0 ens2f0: NIC Link is Down
        Mar 14 22:13:07 alpha kernel: i40e 0000:65:00.1 ens2f1: NIC Link is Down
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: ports of two cards go down with their switch
    lines:
      alpha: |
        Mar 10 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 10 02:05:00 alpha pvestatd[1820]: starting server
        Mar 10 02:06:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 10 12:13:07 alpha kernel: i40e 0000:65:00.0 ens2f0: NIC Link is Down
        Mar 10 12:13:07 alpha kernel: i40e 0000:b3:00.0 ens4f0: NIC Link is Down
        Mar 12 09:13:07 alpha kernel: i40e 0000:65:00.0 ens2f0: NIC Link is Down
        Mar 12 09:13:08 alpha kernel: i40e 0000:b3:00.0 ens4f0: NIC Link is Down
        Mar 14 22:13:07 alpha kernel: i40e 0000:65:00.0 ens2f0: NIC Link is Down
        Mar 14 22:13:07 alpha kernel: i40e 0000:b3:00.0 ens4f0: NIC Link is Down
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
