id: bond-lost-all-links
split_from: [card-lost-link, nic-trouble]
class: network_failure
check: "Bonds that lost all of their links"
component: bond
title: "Bond {bond.fields.bond}[[ on {node}]] lost all of its links"
summary: "Bond {bond.fields.bond}[[ on {node}]] had no working member[[ ({bond.fields.ports})]][[ from {bond.start}]][[ until {bond.end}]].[[ It is the only uplink of {bond.fields.bridges}.]][[ {bond.fields.other_nics} went down at the same time.]][[ {first.fields.nic} had already been down since {first.start}.]][[ One of several networks of {bond.fields.partly} was affected.]]"
headline:
  subject: "Bond {bond.fields.bond}[[ on {node}]]"
  says: "lost all of its links"
  since: "has had no link"
  now: "has no link"
  recovered: "had a link again"
  reason: "bond {bond.fields.bond}[[ on {elsewhere}]] lost all of its links[[ and {bond.fields.other_nics} went down at the same time]]"
  lead: "[[Its member {first.fields.nic} had already been down since {first.start}.]][[ It is the only uplink of {bond.fields.bridges}.]][[ {bond.fields.other_nics} went down at the same time.]][[ {left.fields.nic} is still down, so the bond has less redundancy or none.]]"
criticality: high
severity_reason: "a bond without a working member carries no cluster, storage or guest traffic"
confidence: 0.97
course: outage
per: node
guests: "{bond.fields.guests}"
impact: {effect: unreachable, text: "Cut off behind bond {bond.fields.bond}"}
find:
  - {as: bond, state: card.without_ports, on: same}
  - {as: first, state: card.port_failed_first, where: {bond: "{bond.fields.bond}"}, on: same, between: [bond.start, bond.start], optional: true}
  - {as: left, state: card.out_of_bond, where: {bond: "{bond.fields.bond}"}, on: same, between: [bond.start, bond.start + 5s], optional: true}
causes:
  - {name: network, cause: network, prior: 1.0, decided_by: "the switch log for these ports, and whether they share a switch or a NIC"}
  - {name: unknown, cause: unknown, prior: 0.0, decided_by: "the records of any cabling work at that time"}
diagnose:
  - text: "Check the links of the members of {bond.fields.bond}"
    on: "{node}"
    command: "ip -br link"
    expect: "every member[[ ({bond.fields.ports})]] shows `LOWER_UP`. `NO-CARRIER` means that its cable or switch port is still down."
    while: lasting
avoid: []
fix:
  - text: "Check the power of the switch, and then the switch ports and cables of {bond.fields.bond}. The bond resumes as soon as one member has a link"
    aim: restore
    acts: ["reconnect nodes"]
    while: lasting
prevent:
  - text: "[[Check the cable and the switch port of {left.fields.nic} on {node}, which is still down]]"
  - text: "Monitor each member of {bond.fields.bond}, and connect the members to different switches if they share one"
why: |
  A bond carries traffic while at least one member has a link. Without one, every VLAN and bridge on that bond has no
  uplink. Corosync logs nothing if it has its own NIC.
not_to_confuse:
  - "The loss of one member, which only reduces the redundancy."
  - "The same messages during a boot, a shutdown or a network reload."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_bond
examples:
  - name: both members fail, and one returns
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:01 alpha kernel: bond0: (slave eno1): link status definitely down, disabling slave
        Mar 14 02:13:01 alpha kernel: bond0: (slave eno2): link status definitely down, disabling slave
        Mar 14 02:13:01 alpha kernel: bond0: now running without any active interface!
        Mar 14 02:21:19 alpha kernel: bond0: (slave eno1): link status definitely up, 10000 Mbps full duplex
        Mar 14 02:21:19 alpha kernel: bond0: active interface up!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: one member fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:01 alpha kernel: bond0: (slave eno1): link status definitely down, disabling slave
        Mar 14 02:13:01 alpha kernel: bond0: (slave eno2): making interface the new active one
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
