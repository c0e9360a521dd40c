id: node-without-log
class: evidence_gap
title: "No system log of {node} was found"
summary: "No journal or syslog in the bundle could be attributed to {node}."
course: event
criticality: info
severity_reason: "this is a gap in the evidence, not a proven failure"
confidence: 1.0
check: "Nodes without logs"
component: cluster
per: node
find:
  - {as: gap, state: node.no_log, where: {logs: [none, excerpts]}, on: same}
  - {as: server, absence: {state: node.backup_server, on: same}, coverage: best_effort}
diagnose:
  - text: "Collect the logs of {node} and analyze them together with these logs"
    on: "your own machine"
    command: "pveforensics analyze --ssh root@{node}"
    reaches: "{node}"
avoid: []
fix: []
why: |
  Most problems of a node are recorded only in its own system log.
not_to_confuse: []
references: []
examples:
  - name: a member of corosync.conf without a log
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files: {alpha/etc/corosync/corosync.conf: "totem {\n  cluster_name: demo\n  version: 2\n}\nnodelist {\n  node {\n    name: alpha\n    nodeid: 1\n    quorum_votes: 1\n    ring0_addr: 192.0.2.11\n  }\n  node {\n    name: beta\n    nodeid: 2\n    quorum_votes: 1\n    ring0_addr: 192.0.2.12\n  }\n}\nquorum {\n  provider: corosync_votequorum\n}\n"}
    expect: {fires: {nodes: [beta]}}
  - name: every member has its log
    lines:
      alpha: |
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    files: {alpha/etc/corosync/corosync.conf: "totem {\n  cluster_name: demo\n  version: 2\n}\nnodelist {\n  node {\n    name: alpha\n    nodeid: 1\n    quorum_votes: 1\n    ring0_addr: 192.0.2.11\n  }\n  node {\n    name: beta\n    nodeid: 2\n    quorum_votes: 1\n    ring0_addr: 192.0.2.12\n  }\n}\nquorum {\n  provider: corosync_votequorum\n}\n"}
    expect: {fires: false}
  - name: without corosync.conf nobody knows who else belongs to the cluster
    lines:
      alpha: |
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
