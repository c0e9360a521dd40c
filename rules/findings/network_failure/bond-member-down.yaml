id: bond-member-down
split_from: nic-trouble
class: network_failure
check: "Bond members that went down"
impact: {harm: none}
component: bond
title: "Bond[[ {port.fields.bond}]][[ on {node}]] lost a member ({port.fields.nic})"
summary: "Bond[[ {port.fields.bond}]][[ on {node}]] lost a member ({port.fields.nic})[[ at {port.start}]]. No recovery of that link was detected."
headline:
  subject: "Bond[[ {port.fields.bond}]][[ on {node}]]"
  says: "lost a member ({port.fields.nic})"
  since: "has had no link on {port.fields.nic}"
  now: "has no link on {port.fields.nic}"
  consequence: "The bond has less redundancy, or none."
  reason: "a member of bond[[ {port.fields.bond}]][[ on {elsewhere}]] lost its link ({port.fields.nic})"
criticality: medium
severity_reason: "the bond has less redundancy, or none"
confidence: 0.9
course: fault
per: node
find:
  - {as: port, state: card.out_of_bond, on: same}
diagnose:
  - text: "Check the link and the error counters of {port.fields.nic}"
    on: "{node}"
    command: "ip -s -s link show {port.fields.nic}"
    expect: "`LOWER_UP`. `NO-CARRIER` means that the link is still down."
avoid:
  - text: "Do not start maintenance on the remaining bond members or their switches until the failed link is restored"
fix:
  - text: "If {port.fields.nic} still has no link, replace its cable, and then try another switch port"
    aim: restore
why: |
  A bond keeps working while at least one member has a link. If the last member fails, all traffic on the bond stops. A
  node with active HA is then fenced if corosync has no other link.
not_to_confuse:
  - "Ports that go down during a shutdown or a network reload."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_bond
examples:
  - name: one port goes and stays away
    files:
      alpha/dmesg.txt: |
        [   56.280028] bonding: bond0: link status definitely up for interface eth2, 1000 Mbps full duplex.
        [   59.545392] bonding: bond0: link status definitely down for interface eth1, disabling it
        [   59.545477] bonding: bond0: making interface eth2 the new active one.
    expect: {fires: {nodes: [alpha]}}
  - name: it comes back
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:01 alpha kernel: bond0: (slave eno1): link status definitely down, disabling slave
        Mar 14 02:13:19 alpha kernel: bond0: (slave eno1): link status definitely up, 10000 Mbps full duplex
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
