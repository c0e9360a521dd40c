id: both-halves-write
class: quorum_loss
check: "Quorum forced in two partitions"
impact: {harm: split_brain}
component: cluster
title: "Split-brain: quorum was forced on {nodes} in separate partitions"
summary: "{nodes} were in separate partitions without quorum. Both partitions became quorate without enough votes, {forced.node} at {forced.start} and {other.node} at {other.start}. This happens when the expected votes are lowered (`pvecm expected`). Each partition could then change its own /etc/pve and start the same guests."
headline:
  says: "entered a split-brain"
  since: "has been in a split-brain"
  since_many: "have been in a split-brain"
  now: "is in a split-brain"
  now_many: "are in a split-brain"
  recovered: "rejoined one partition"
  because: "quorum was forced in both partitions (`pvecm expected`)"
  consequence: "Both partitions can change /etc/pve and start the same guests."
  weight: 120
criticality: catastrophic
severity_reason: "both partitions can change /etc/pve and start the same guests"
confidence: 0.9
course: outage
per: node
nodes: other
merge: {within: 30d, on: any}
find:
  - {as: forced, state: node.quorum_forced, on: same}
  - {as: apart, state: node.unreachable, on: same, between: [forced.start - 1m, forced.start]}
  - {as: other, state: node.quorum_forced, where: {members: {not: "{forced.fields.members}"}}, on: other, between: [forced.start, forced.end]}
start: other.start
proof: [forced, other]
diagnose:
  - text: "Check that no guest is running on two nodes"
    on: "every node"
    command: "qm list; pct list"
avoid:
  - text: "Do not reconnect the partitions yet, because one side's changes to /etc/pve are lost when they merge"
    while: lasting
    forbids: ["reconnect nodes"]
  - text: "Do not start a guest that may be running in the other partition"
    while: lasting
fix:
  - text: "Choose the partition to keep. In the other one, back up /etc/pve and stop its guests. Then reconnect the partitions"
    aim: protect_data
    while: lasting
    urgency: overwritten
prevent:
  - text: "Check /etc/pve/corosync.conf for `two_node`, `last_man_standing`, `auto_tie_breaker` and `allow_downscale`, which exclude a QDevice. If the number of votes is even, add another node, or remove these options and then add a QDevice"
why: |
  `pvecm expected` lowers the number of votes that quorum requires. It is safe only if the missing nodes are powered
  off. Otherwise, two partitions can be quorate at the same time.
not_to_confuse:
  - "Quorum forced in one partition while the other nodes are powered off."
references:
  - https://pve.proxmox.com/pve-docs/pvecm.1.html
examples:
  - name: two nodes, each forced while the other lives
    base: two-nodes
    lines:
      alpha: |
        2026-03-14T02:05:00+01:00 alpha corosync[1532]:   [QUORUM] Sync members[1]: 1
        2026-03-14T02:05:00+01:00 alpha corosync[1532]:   [QUORUM] Sync left[1]: 2
        2026-03-14T02:05:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.20) was formed. Members left: 2
        2026-03-14T02:05:00+01:00 alpha corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 2
        2026-03-14T02:05:00+01:00 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        2026-03-14T02:05:00+01:00 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        2026-03-14T02:15:00+01:00 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        2026-03-14T02:15:00+01:00 alpha corosync[1532]:   [QUORUM] Members[1]: 1
      beta: |
        2026-03-14T02:05:00+01:00 beta corosync[1488]:   [QUORUM] Sync members[1]: 2
        2026-03-14T02:05:00+01:00 beta corosync[1488]:   [QUORUM] Sync left[1]: 1
        2026-03-14T02:05:00+01:00 beta corosync[1488]:   [TOTEM ] A new membership (2.20) was formed. Members left: 1
        2026-03-14T02:05:00+01:00 beta corosync[1488]:   [TOTEM ] Failed to receive the leave message. failed: 1
        2026-03-14T02:05:00+01:00 beta corosync[1488]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        2026-03-14T02:05:00+01:00 beta corosync[1488]:   [QUORUM] Members[1]: 2
        2026-03-14T02:35:00+01:00 beta corosync[1488]:   [QUORUM] This node is within the primary component and will provide service.
        2026-03-14T02:35:00+01:00 beta corosync[1488]:   [QUORUM] Members[1]: 2
    expect: {fires: {nodes: [alpha, beta], count: 1}}
  - name: one side forced, the other without quorum
    base: two-nodes
    lines:
      alpha: |
        2026-03-14T02:05:00+01:00 alpha corosync[1532]:   [QUORUM] Sync members[1]: 1
        2026-03-14T02:05:00+01:00 alpha corosync[1532]:   [QUORUM] Sync left[1]: 2
        2026-03-14T02:05:00+01:00 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        2026-03-14T02:05:00+01:00 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        2026-03-14T02:15:00+01:00 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        2026-03-14T02:15:00+01:00 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        2026-03-14T02:16:00+01:00 alpha CRON[2201]: (root) CMD (true)
        2026-03-14T02:16:00+01:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        2026-03-14T02:16:00+01:00 alpha pvestatd[1820]: starting server
        2026-03-14T02:40:00+01:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        2026-03-14T02:00:00+01:00 beta CRON[2201]: (root) CMD (true)
        2026-03-14T02:00:00+01:00 beta sshd[3001]: Server listening on 0.0.0.0 port 22.
        2026-03-14T02:00:00+01:00 beta pvestatd[1820]: starting server
        2026-03-14T02:05:00+01:00 beta corosync[1488]:   [QUORUM] Sync members[1]: 2
        2026-03-14T02:05:00+01:00 beta corosync[1488]:   [QUORUM] Sync left[1]: 1
        2026-03-14T02:05:00+01:00 beta corosync[1488]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        2026-03-14T02:05:00+01:00 beta corosync[1488]:   [QUORUM] Members[1]: 2
        2026-03-14T02:40:00+01:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a log of one daemon
    lines:
      alpha: |
        2026-03-14T02:13:07+01:00 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
    expect: {could_not_check: true}
