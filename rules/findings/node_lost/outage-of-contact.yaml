id: outage-of-contact
class: node_lost
title: "{node} was out of the cluster"
summary: "The other nodes had no corosync contact with {node}[[ from {outage.start}]][[ until {outage.end}]]."
check: {name: "Other losses of contact with a node", fallback: true}
course: outage
headline:
  says: "was out of the cluster"
  many: "were out of the cluster"
  since: "has been out of the cluster"
  since_many: "have been out of the cluster"
  now: "is out of the cluster"
  now_many: "are out of the cluster"
  recovered: "rejoined the cluster"
  reason: "the node[[ {elsewhere}]] was out of the cluster"
criticality: high
severity_reason: "the cluster could not manage the node or its guests"
confidence: 0.8
breaks: "{capability}"
find:
  - {as: outage, state: outage.node, where: {effect: unreachable}}
  - {as: gone, state: node.unreachable, where: {manner: vanished, side: quorate, meanwhile: ""}, on: same, between: [outage.start, outage.start]}
  - {as: blind, absence: {state: node.running, on: same, between: [outage.start, outage.start + 2m]}, coverage: best_effort}
diagnose:
  - text: "Check the console and the network connection of {node}"
why: |
  Without its own log, a node that went down looks like one that only lost its network.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: the node sends no leave message
    lines:
      beta: |
        Mar 14 02:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:40:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: true}
  - name: the node leaves cleanly
    lines:
      beta: |
        Mar 14 02:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:40:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
