id: corosync-exits-after-joining
class: service_failure
component: cluster
check: "Nodes that leave corosync right after joining"
impact: {interrupts: cluster}
title: "{node} left the cluster right after it had joined"
summary: "{node} joined the cluster[[ at {join.start}]] and left it again within seconds. The corosync configuration had been reloaded while the node was out of the cluster, so its corosync.conf was likely outdated.[[ It joined again at {join.end}.]]"
course: outage
headline:
  says: "failed to rejoin the cluster"
  since: "has been unable to rejoin the cluster"
  now: "has not rejoined the cluster"
  recovered: "joined the cluster again"
  consequence: "It missed a reload of corosync.conf, so its copy was likely outdated."
  reason: "the node[[ {elsewhere}]] left the cluster right after joining"
criticality: high
severity_reason: "a node outside the cluster has no quorum"
confidence: 0.8
per: node
merge: 10m
find:
  - {as: join, state: node.join_aborted, on: same}
  - {as: unstated, absence: {event: [corosync_config_version_mismatch, corosync_started], on: same, between: [join.start - 1m, join.start + 10s]}, coverage: best_effort}
causes:
  - {name: configuration, cause: configuration, prior: 1.2, asks_for: node_log, decided_by: "the journal of corosync on the node that left"}
  - {name: unknown, cause: unknown, prior: 0.0, asks_for: node_log, decided_by: "the journal of corosync on the node that left"}
diagnose:
  - text: "Check why corosync exited on {node}"
    on: "{node}"
    command: "journalctl -u corosync -n 100 --no-pager"
    expect: "no `Received config version` message. That message means that corosync.conf was outdated."
avoid: []
fix:
  - text: "Copy /etc/corosync/corosync.conf from a quorate node to {node} if its version is older, and then start corosync on {node}"
    aim: restore
    caution: "Copy the file in this direction only, and keep the old one under another name."
    acts: ["reconnect nodes"]
    forbids: ["restore the network"]  # The packets of the node arrive, so the network is not the fault.
    urgency: "off"
    follows_check: true
    while: lasting
why: |
  Corosync exits when it joins a cluster with a newer configuration version. Its peers log only a join and a leave.
not_to_confuse:
  - "An administrator who starts corosync and stops it again at once."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_edit_corosync_conf
examples:
  - name: the configuration changed while the node was offline
    base: three-nodes
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members left: 3
        Mar 14 02:05:00 alpha corosync[1532]:   [CFG   ] Config reload requested by node 1
        Mar 14 02:10:07 alpha corosync[1532]:   [TOTEM ] A new membership (1.1e) was formed. Members joined: 3
        Mar 14 02:10:08 alpha corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members left: 3
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [gamma], count: 1}}
  - name: nothing changed meanwhile
    base: three-nodes
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members left: 3
        Mar 14 02:10:07 alpha corosync[1532]:   [TOTEM ] A new membership (1.1e) was formed. Members joined: 3
        Mar 14 02:10:08 alpha corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members left: 3
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
