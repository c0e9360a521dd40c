id: retransmit-storm
class: network_failure
check: "Corosync retransmit storms"
impact: {harm: none}
component: cluster
title: "Corosync[[ on {trouble.fields.reporter_names}]] logged repeated retransmits"
summary: "Corosync[[ on {trouble.fields.reporter_names}]] repeatedly logged retransmit lists.[[ The errors were logged from {trouble.start} to {trouble.end}.]] At least one cluster message was lost or delayed. The node that logs the retransmits is not necessarily the one at fault.[[ At collection, the slowest corosync link of {links.node} ({links.fields.latency_link}) averaged {links.fields.latency_us} microseconds. The average should stay below 5000.]]"
headline:
  subject: "Corosync[[ on {trouble.fields.reporter_names}]]"
  says: "logged repeated retransmits"
  since: "has been logging repeated retransmits"
  now: "is logging repeated retransmits"
  consequence: "Packets on the cluster network were lost or delayed."
  reason: "packets on the cluster network were lost or delayed"
criticality: high
severity_reason: "sustained retransmits can end in a token timeout"
criticality_when:
  - {to: medium, because: "no loss of quorum or change of membership was detected at that time", when: {state: node.network_trouble, where: {quorum: kept, memberships: "0"}, on: same, between: [trouble.start, trouble.start]}}
confidence: 0.9
course: outage
intermittent: true
per: node
merge: {within: 2m, on: any}
find:
  - {as: trouble, state: node.network_trouble, where: {shape: storm, pattern: "", explained_by: ""}, on: same}
  - {as: links, snapshot: link_statistics, rows: {measure: latency_ave}, on: same, pick: last, optional: true}
causes:
  - name: network
    cause: network
    prior: 0.7
    for:
      - {weight: 1.5, because: "a link went down or the token was late at about the same time", event: [knet_link_down, totem_token_lost, totem_token_warning], on: any, between: [trouble.start - 1m, trouble.end]}
    decided_by: "the backup, migration, storage and Ceph traffic on the cluster network at that time"
  - name: starved-host
    cause: starved_host
    prior: -0.5
    for:
      - {weight: 3.0, because: "corosync was not scheduled on a node", state: node.paused, on: any, between: [trouble.start - 1m, trouble.end]}
    decided_by: "the load of all nodes at that time, including those that logged no retransmits"
diagnose:
  - text: "Check the latency of the corosync links"
    on: "{node}"
    command: "corosync-cmapctl -m stats | grep latency_ave"
    where: {links.fields.latency_us: ""}
    expect: "every link averages less than 5000 microseconds."
avoid:
  - text: "Do not start backups or migrations over the cluster network if corosync is still logging retransmits"
fix: []
prevent:
  - text: "Move corosync to a dedicated network without storage, backup or migration traffic"
why: |
  Retransmits are an early sign of an overloaded network or node. A few per hour are harmless, but sustained retransmits
  can lead to token timeouts.
not_to_confuse:
  - "Isolated `Retransmit List` messages that are hours apart."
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
