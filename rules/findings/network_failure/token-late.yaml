id: token-late
class: network_failure
check: "Corosync token delays"
impact: {harm: none}
component: cluster
title: "The corosync token was delayed[[ ({nodes})]]"
summary: "Corosync reported a delayed token.[[ The first recognized warning is from {token.at}.]] Packet loss or a node that is short of CPU time can cause such a delay.[[ At collection, the slowest corosync link of {links.node} ({links.fields.latency_link}) averaged {links.fields.latency_us} microseconds. The average should stay below 5000.]]"
headline:
  subject: "The corosync token"
  says: "was delayed"
  nodes_after: "on"
  reason: "the corosync token was delayed"
criticality: medium
severity_reason: "longer delays make a node drop out of the cluster"
criticality_when:
  - {to: info, because: "only one warning and no token timeout was detected at that time", when: {state: node.network_trouble, where: {shape: token, token_warnings: "1", token_losses: "0"}, on: same, between: [trouble.start, trouble.start]}}
confidence: 0.85
course: event
intermittent: true
per: node
merge: {within: 5s, on: any}
find:
  - {as: trouble, state: node.network_trouble, where: {shape: token, explained_by: ""}, on: same}
  - {as: token, event: [totem_token_warning, totem_token_lost], on: any, between: [trouble.start, trouble.end], pick: first, optional: true}
  - {as: links, snapshot: link_statistics, rows: {measure: latency_ave}, on: same, pick: last, optional: true}
start: token.at
proof: [token, trouble]
causes:
  - name: network
    cause: network
    prior: 0.3
    for:
      - {weight: 1.5, because: "corosync retransmitted messages at about the same time", event: totem_retransmit, on: any, between: [trouble.start - 1m, trouble.end]}
    decided_by: "the latency and load of the cluster network at that time"
  - name: starved-host
    cause: starved_host
    prior: 0.3
    for:
      - {weight: 1.0, because: "a pause of corosync coincided with the delay", state: node.paused, on: any, between: [trouble.start - 2s, trouble.end]}
      - {weight: 2.0, because: "corosync was not scheduled on a node", state: node.paused, on: any, between: [trouble.start - 30s, trouble.start + 30s]}
      - {weight: 1.0, because: "corosync was not scheduled on a node within five minutes of the delay", state: node.paused, on: any, between: [trouble.start - 5m, trouble.end + 5m]}
      - {weight: 2.0, because: "the kernel reported lockups, stalls or hung tasks", event: [soft_lockup, rcu_stall, hung_task], on: any, between: [trouble.start - 1m, trouble.end + 30s]}
    decided_by: "the load and memory history of all nodes"
  - {name: unknown, cause: unknown, prior: 0.3, asks_for: node_log, decided_by: "the logs of all nodes for the preceding minute"}
diagnose:
  - text: "Check the latency of the corosync links"
    on: "{node}"
    command: "corosync-cmapctl -m stats | grep latency_ave"
    where: {links.fields.latency_us: ""}
    expect: "every link averages less than 5000 microseconds."
avoid: []
fix: []
prevent:
  - text: "If the cluster network or the node that delays the token is overloaded, reduce its load"
why: |
  By default, corosync logs a warning after 75% of the token timeout. The warning does not distinguish packet loss from
  a node that is short of CPU time.
not_to_confuse:
  - "A node failure, which also changes the membership."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network
examples:
  - name: one warning, nothing else
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:08 alpha corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: true}
  - name: a quiet ring
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:30:01 alpha sshd[702]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:30:02 alpha pvestatd[1820]: starting server
        Mar 14 02:30:03 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
  - name: no corosync line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
