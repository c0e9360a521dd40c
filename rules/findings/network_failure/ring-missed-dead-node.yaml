id: ring-missed-dead-node
class: network_failure
check: "Corosync errors caused by a node that went down"
component: cluster
title: "Corosync lost {trouble.node} because the node went down"
summary: "Corosync reported the loss of {trouble.node}.[[ The problem was detected at {trouble.start}.]] The node went down unexpectedly at about that time, which explains these errors."
headline:
  subject: "{trouble.node}"
  says: "dropped out of the cluster"
  because: "the node went down"
  reason: "{trouble.node} went down"
criticality: info
severity_reason: "these corosync errors are expected when a node goes down"
confidence: 0.9
course: event
per: node
find:
  - {as: trouble, state: node.network_trouble, where: {explained_by: boot_end, reporters: {not: "{node}"}}, on: same}
  - {as: end, state: node.ended, where: {manner: unclean}, on: same, between: [trouble.start - 2m, trouble.start + 10s]}
  - {as: seen, event: [totem_token_lost, totem_leave_not_received, totem_token_warning, knet_no_active_links], on: other, between: [trouble.start - 5s, trouble.start + 30s], optional: true}
# The errors are in the logs of the peers, so the finding concerns them too. Its sentences name only the lost node.
nodes: [seen]
causes:
  - {name: unknown, cause: unknown, prior: 0.0, asks_for: bmc_log, decided_by: "the node's BMC event log"}
diagnose:
  - text: "Review the journal of {trouble.node} just before the outage"
    on: "{trouble.node}"
    command: "journalctl --until {end.start} -r -n 200 | tac"
avoid: []
fix: []
why: |
  When a node stops without a leave message, the corosync token times out after a few seconds. The remaining nodes then
  form a new membership without it.
not_to_confuse:
  - "A link failure, which the nodes on both sides report."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: power cut of one node, seen by the survivor
    lines:
      alpha: |
        Mar 14 01:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:00:20 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 01:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 01:00:30 alpha pvestatd[1820]: starting server
        Mar 14 02:12:59 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:21:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:21:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
      beta: |
        Mar 14 01:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:08 beta corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    files: {beta/etc/corosync/corosync.conf: "totem {\n  cluster_name: demo\n  version: 2\n}\nnodelist {\n  node {\n    name: alpha\n    nodeid: 1\n    quorum_votes: 1\n    ring0_addr: 192.0.2.11\n  }\n  node {\n    name: beta\n    nodeid: 2\n    quorum_votes: 1\n    ring0_addr: 192.0.2.12\n  }\n  node {\n    name: gamma\n    nodeid: 3\n    quorum_votes: 1\n    ring0_addr: 192.0.2.13\n  }\n}\nquorum {\n  provider: corosync_votequorum\n}\n"}
    expect: {fires: {nodes: [alpha, beta]}}
  - name: a link fails while both live
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:37 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no corosync line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
