id: corosync-exits-with-older-conf
class: service_failure
component: cluster
check: "Corosync exits because of an outdated corosync.conf"
weighed_as: [configuration, service_hang]
impact: {interrupts: cluster}
title: "Corosync[[ on {node}]] exited because its corosync.conf was outdated"
summary: "Corosync[[ on {node}]] exited[[ at {stop.start}]] because its corosync.conf had version {older.fields.mine}, while the cluster had version {older.fields.theirs}.[[ It was started again at {stop.end}.]]"
course: outage
headline:
  subject: "Corosync[[ on {node}]]"
  says: "was down"
  since: "has been down"
  now: "is not running"
  recovered: "was started again"
  node_state: cluster_stopped
  because: "the local corosync.conf (version {older.fields.mine}) was older than the cluster's ({older.fields.theirs})"
  reason: "corosync.conf[[ on {elsewhere}]] (version {older.fields.mine}) was older than the cluster's ({older.fields.theirs})"
  weight: 35
proof: [older, stop]
criticality: high
severity_reason: "a node has no quorum without corosync"
confidence: 0.97
per: node
merge: 10m
find:
  - {as: stop, state: service.down, where: {unit: corosync, ended: crash}, on: same}
  - {as: older, event: corosync_config_version_mismatch, on: same, between: [stop.start - 5s, stop.start + 1s], pick: first}
causes:
  - name: configuration
    cause: configuration
    prior: 1.5
    for:
      - {weight: 3.0, stated: true, because: "corosync logged both versions as it exited", event: corosync_config_version_mismatch, on: same, between: [stop.start - 5s, stop.start + 1s]}
    decided_by: "corosync.conf on all nodes"
diagnose:
  - text: "Compare the configuration version on {node} with that of a quorate node"
    on: "{node}"
    command: "grep config_version /etc/corosync/corosync.conf /etc/pve/corosync.conf"
    expect: "both files have the same version as on the other nodes, which is at least {older.fields.theirs}."
avoid:
  - text: "Do not increase `config_version` in the outdated file on {node}, because its old settings could then replace those of the cluster"
    while: lasting
fix:
  - text: "Copy /etc/corosync/corosync.conf from a quorate node to {node}, and then start corosync on {node}"
    aim: restore
    caution: "Copy the file in this direction only, and keep the old one under another name."
    acts: ["reconnect nodes"]
    forbids: ["restore the network"]  # The packets of the node arrive, so the network is not the fault.
    urgency: "off"
    follows_check: true
    while: lasting
prevent:
  - text: "Change corosync.conf only while all nodes are online"
why: |
  A node that is down during a change of corosync.conf keeps the old file. Corosync exits when it joins a cluster with a
  newer version, usually before pmxcfs can fetch the new file.
not_to_confuse:
  - "A running corosync that rejects a new configuration and keeps the previous one."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_edit_corosync_conf
examples:
  - name: the file changed while the node was down
    base: three-nodes
    lines:
      gamma: |
        Mar 14 02:00:21 gamma corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:24 gamma corosync[1532]:   [CMAP  ] Received config version (8) is different than my config version (7)! Exiting
        Mar 14 02:30:00 gamma CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [gamma], count: 1}}
  - name: corosync ends for another reason
    base: three-nodes
    lines:
      gamma: |
        Mar 14 02:00:21 gamma corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:24 gamma corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting with status 8 at main.c:1445.
        Mar 14 02:30:00 gamma CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
