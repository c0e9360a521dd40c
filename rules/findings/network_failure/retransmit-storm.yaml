id: retransmit-storm
class: network_failure
check: "Corosync retransmits"
component: cluster
title: "Corosync retransmitted many messages[[ ({nodes})]]"
summary: "Corosync logged at least {trouble.fields.retransmits} retransmit lists[[ from {trouble.start} to {trouble.end}]]. Cluster messages were lost or delayed. The node that logs the retransmits is not necessarily the one at fault."
headline:
  subject: "Corosync"
  says: "retransmitted many messages"
  since: "has been retransmitting many messages"
  now: "is retransmitting many messages"
  consequence: "Packets on the cluster network were lost or delayed."
  reason: "packets on the cluster network were lost or delayed"
criticality: high
severity_reason: "sustained retransmits can end in a token timeout"
criticality_when:
  - {to: medium, because: "no loss of quorum or change of membership was logged", when: {state: node.network_trouble, where: {quorum: kept, memberships: "0"}, on: same, between: [trouble.start, trouble.start]}}
confidence: 0.9
course: outage
intermittent: true
per: node
merge: {within: 2m, on: any}
find:
  - {as: trouble, state: node.network_trouble, where: {shape: storm, explained_by: ""}, on: same}
causes:
  - name: network
    cause: network
    prior: 0.7
    for:
      - {weight: 1.5, because: "a link went down or the token was late at about the same time", event: [knet_link_down, totem_token_lost, totem_token_warning], on: any, between: [trouble.start - 1m, trouble.end]}
    decided_by: "traffic on the cluster network at that time: backup, migration, storage, Ceph"
  - name: starved-host
    cause: starved_host
    prior: -0.5
    for:
      - {weight: 3.0, because: "corosync was not scheduled on a node", state: node.paused, on: any, between: [trouble.start - 1m, trouble.end]}
    decided_by: "load of all nodes at that time; the storm is logged by the peers of the slow node"
look:
  - text: "See how long packets take between the nodes now"
    on: "{node}"
    command: "corosync-cmapctl -m stats | grep latency_ave"
    expect: "Microseconds for each link. Above 5000 corosync loses messages."
hold:
  - text: "Start no backup or migration over the same network until it is calm"
press: []
later:
  - text: "Give corosync a network of its own, without storage, backup or migration traffic"
why: |
  Retransmits are the first sign of an overloaded network or node. A few in an hour are harmless; a storm ends in lost tokens.
not_to_confuse:
  - "Single `Retransmit List` lines, hours apart."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network
examples:
  - name: thirty lists in a minute
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Retransmit List: 1a 1b
        Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Retransmit List: 1a 1b 1c
        Mar 14 02:13:08 alpha corosync[1532]:   [TOTEM ] Retransmit List: 1a 1b 1d
        Mar 14 02:13:08 alpha corosync[1532]:   [TOTEM ] Retransmit List: 1a 1b 1e
        Mar 14 02:13:09 alpha corosync[1532]:   [TOTEM ] Retransmit List: 1a 1b 1f
        Mar 14 02:13:09 alpha corosync[1532]:   [TOTEM ] Retransmit List: 1a 1b 20
        Mar 14 02:13:10 alpha corosync[1532]:   [TOTEM ] Retransmit List: 21
        Mar 14 02:13:10 alpha corosync[1532]:   [TOTEM ] Retransmit List: 22
        Mar 14 02:13:11 alpha corosync[1532]:   [TOTEM ] Retransmit List: 23
        Mar 14 02:13:11 alpha corosync[1532]:   [TOTEM ] Retransmit List: 24
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: true}
  - name: two lists in an hour
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Retransmit List: 1a
        Mar 14 02:53:07 alpha corosync[1532]:   [TOTEM ] Retransmit List: 2f
        Mar 14 03:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no corosync line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
