id: bond-member-down
class: network_failure
check: "Bond members that went down"
impact: {harm: none}
component: bond
title: "Bond {port.fields.bond}[[ on {node}]] lost a member[[ ({port.fields.slave})]][[ ({port.fields.slave2})]]"
summary: "Bond {port.fields.bond}[[ on {node}]] lost a member[[ ({port.fields.slave})]][[ ({port.fields.slave2})]][[ at {port.start}]]. No recovery of that link was detected."
headline:
  subject: "Bond {port.fields.bond}[[ on {node}]]"
  says: "lost a member[[ ({port.fields.slave})]][[ ({port.fields.slave2})]]"
  since: "has been degraded"
  now: "is degraded"
  reason: "a member of bond {port.fields.bond}[[ on {elsewhere}]] lost its link"
criticality: medium
severity_reason: "the bond has less redundancy, or none"
confidence: 0.9
course: fault
per: node
merge: 1h
find:
  - {as: port, event: bond_slave_down, where: {state: down}, on: same}
  - {as: back, absence: {event: bond_slave_down, where: {state: up, slave: "{port.fields.slave}"}, on: same, between: [port.start, port.start + 30d]}, coverage: best_effort}
  - {as: returned, absence: {event: bond_slave_down, where: {state: up, slave2: "{port.fields.slave2}"}, on: same, between: [port.start, port.start + 30d]}, coverage: best_effort}
  - {as: stopped, absence: {any: [{state: node.ended, on: same, between: [port.start - 1m, port.start + 5m]}, {state: node.network_trouble, on: same, between: [port.start - 1m, port.start + 1m]}]}, coverage: best_effort}
diagnose:
  - text: "Check the state and the error counters of each bond member"
    on: "{node}"
    command: "grep -r . /proc/net/bonding/ && ip -s -s link"
    expect: "every member shows `MII Status: up`."
avoid:
  - text: "Do not start maintenance on the remaining bond members or their switches until the failed link is restored"
fix:
  - text: "Replace the cable of the failed bond member, then try another switch port"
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
