id: fabric-neighbor-missing
class: network_failure
title: "The routed fabric[[ on {node}]] has no neighbor on {fabric.fields.idle}"
summary: "At collection, FRR[[ on {node}]] had no established adjacency on {fabric.fields.idle}. The link or the node at its other end may be down."
check:
  name: "OpenFabric neighbors"
  fallback: true
course: fault
reading: true
headline:
  subject: "The routed fabric[[ on {node}]]"
  says: "had no neighbor on {fabric.fields.idle}"
  since: "has had no neighbor on {fabric.fields.idle}"
  now: "has no neighbor on {fabric.fields.idle}"
criticality: medium
severity_reason: "an interface without a neighbor carries no traffic of the fabric"
confidence: 0.95
per: node
find:
  - {as: fabric, snapshot: fabric_neighbors, where: {idle: {not: ""}}, rows: {iface: {not: ""}}, on: same}
diagnose:
  - text: "Check the link and the MTU of {fabric.fields.idle}"
    on: "{node}"
    command: "ip link"
    expect: "`LOWER_UP`, and the same MTU as at the other end of the link."
avoid:
  - text: "Do not apply SDN changes or restart FRR while HA is active and the fabric carries the only corosync link"
fix: []
prevent:
  - text: "Monitor the OpenFabric neighbors, because FRR does not log their loss by default"
why: |
  OpenFabric logs a lost adjacency only with `log-adjacency-changes`, which SDN does not set.
not_to_confuse:
  - "A passive or spare interface, which never has a neighbor."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesdn.html#pvesdn_config_fabrics
examples:
  - name: one neighbor is gone
    files:
      alpha/output.txt: |
        Area mesh:
          Interface   CircId   State    Type     Level
          dummy_mesh  0x0      Up       p2p      L2
          enp129s0f0np00x0      Up       p2p      L2
          eno3        0x0      Up       p2p      L2
        Area mesh:
          System Id           Interface   L  State        Holdtime SNPA
         beta                enp129s0f0np02  Up            28       2020.2020.2020
    expect: {fires: {nodes: [alpha]}}
  - name: every link has a neighbor
    files:
      alpha/output.txt: |
        Area mesh:
          Interface   CircId   State    Type     Level
          dummy_mesh  0x0      Up       p2p      L2
          enp129s0f0np00x0      Up       p2p      L2
          eno3        0x0      Up       p2p      L2
        Area mesh:
          System Id           Interface   L  State        Holdtime SNPA
         beta                enp129s0f0np02  Up            28       2020.2020.2020
         gamma               eno3        2  Up            29       2020.2020.2020
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
