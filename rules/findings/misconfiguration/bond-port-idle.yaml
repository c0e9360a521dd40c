id: bond-port-idle
class: misconfiguration
title: "{bond.fields.bond}[[ on {node}]] is not using all its ports"
summary: "{bond.fields.bond}[[ on {node}]] is not using {bond.fields.idle} because {bond.fields.why}."
check: "Unused ports in the bond status"
component: bond
course: fault
headline:
  subject: "{bond.fields.bond}[[ on {node}]]"
  says: "was not using {bond.fields.idle}"
  since: "has not been using {bond.fields.idle}"
  now: "is not using {bond.fields.idle}"
  because: "{bond.fields.why}"
  consequence: "The bond has less redundancy and bandwidth than configured."
phrases:
  bond.fields.why: {down: "the link is down", partner: "LACP negotiation with the switch failed"}
criticality: medium
severity_reason: "the bond has less redundancy than configured"
confidence: 0.93
per: node
find:
  - {as: bond, snapshot: bonding, where: {idle: {not: ""}}, on: same}
diagnose:
  - text: "Check the state and the LACP partner of each bond port"
    on: "{node}"
    command: "grep -r . /proc/net/bonding/"
    expect: "every port is up. With LACP, all ports show the same `Aggregator ID` and a `Partner Mac Address` that is not all zeros."
avoid: []
fix:
  - text: "Add the switch ports to one LACP group, or check the cable of the port that has no link"
    aim: prevent
why: |
  A bond keeps working on its remaining ports, so the fault often goes unnoticed. If the last port fails, the node loses
  that network and can be fenced.
not_to_confuse:
  - "The standby port of an active-backup bond, which is idle by design and has a link."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_bond
examples:
  - name: a switch without LACP
    files:
      alpha/proc/net/bonding/bond0: |
        Ethernet Channel Bonding Driver: v6.8.12

        Bonding Mode: IEEE 802.3ad Dynamic link aggregation
        MII Status: up

        Active Aggregator Info:
        	Aggregator ID: 1
        	Number of ports: 1
        	Partner Mac Address: 00:00:00:00:00:00

        Slave Interface: eno1
        MII Status: up
        Aggregator ID: 1

        Slave Interface: eno2
        MII Status: up
        Aggregator ID: 2
    expect: {fires: {nodes: [alpha]}}
  - name: a port waits on purpose
    files:
      alpha/proc/net/bonding/bond0: |
        Ethernet Channel Bonding Driver: v6.8.12

        Bonding Mode: fault-tolerance (active-backup)
        Currently Active Slave: eno1
        MII Status: up

        Slave Interface: eno1
        MII Status: up

        Slave Interface: eno2
        MII Status: up
    expect: {fires: false}
  - name: no bond is shown
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
