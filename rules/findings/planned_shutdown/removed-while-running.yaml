id: removed-while-running
class: planned_shutdown
title: "{node} was removed from the cluster while it was running"
summary: "`pvecm delnode` on {removed.node} removed {node} from the cluster[[ at {removed.at}]] while it was still running, which terminated its corosync. Without corosync, /etc/pve is read-only, and guests cannot be started or managed."
headline:
  says: "was removed from the cluster (pvecm delnode) while running"
  many: "were removed from the cluster (pvecm delnode) while running"
  since: "has been removed from the cluster (pvecm delnode)"
  since_many: "have been removed from the cluster (pvecm delnode)"
  now: "is no longer a cluster member"
  now_many: "are no longer cluster members"
  recovered: "started corosync again"
  reason: "the node[[ {elsewhere}]] was removed from the cluster"
  consequence: "The command was run on {removed.node}."
course: outage
criticality: medium
severity_reason: "a running node lost its cluster membership, so its guests cannot be managed"
criticality_when:
  - {to: catastrophic, because: "HA was armed on the node, and the watchdog resets an armed node that leaves the cluster", when: {state: ha.armed, on: same, between: [killed.at - 1m, killed.at]}}
confidence: 0.97
check: "Removal of a running node"
component: cluster
per: node
find:
  - {as: killed, event: corosync_killed_by_peer, on: same}
  - {as: removed, event: change.node_removed, where: {node: "{node}"}, on: other, between: [killed.at - 30s, killed.at + 30s]}
  - {as: down, state: service.down, where: {unit: corosync}, on: same, between: [killed.at - 5s, killed.at + 30s], optional: true}
proof: [removed, killed]
start: killed.at
end: down.end
causes:
  - {name: operator, cause: operator, prior: 1.0, decided_by: "the login records of {removed.node}"}
diagnose:
  - text: "List the cluster members, and check whether a different node should have been removed"
    on: "{removed.node}"
    command: "pvecm nodes; ls /etc/pve/nodes"
    expect: "only nodes that are in service are listed. A decommissioned node that is still listed was probably the intended one."
avoid:
  - text: "Do not start the guests of {node} on another node. They may still be running, and two instances would write to the same disks"
  - text: "Do not remove another node until {node} has rejoined, because each removal costs a vote"
    forbids: ["pvecm delnode"]
fix:
  - text: "If the removal was a mistake, add {node} with its old `nodeid` to the node list in /etc/pve/corosync.conf on {removed.node}, and increment `config_version`"
    aim: restore
    caution: "Edit a copy and move it into place, as the Proxmox VE manual describes. A typo can stop corosync on all nodes."
    follows_check: true
    while: lasting
  - text: "Copy the corrected corosync.conf to {node} and start corosync there"
    aim: restore
    on: "{node}"
    command: "ssh root@{removed.node} cat /etc/pve/corosync.conf > /etc/corosync/corosync.conf.new && mv /etc/corosync/corosync.conf.new /etc/corosync/corosync.conf && systemctl start corosync"
    caution: "Restore the node's entry first. The other nodes reject a node that is not in their list."
    follows_check: true
    reaches: "{removed.node}"
    while: lasting
why: |
  A node must be powered off permanently before it is removed. A running node keeps its guests and its old member
  list, but is no longer part of the cluster.
not_to_confuse:
  - "A node that was powered off before it was removed, which is the correct procedure."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_remove_a_cluster_node
examples:
  - name: a node that runs is removed
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Killed by node 2 : Killed by corosync-cfgtool
        Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting with status -1 at cfg.c:624.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:13:07 beta pvecm[81222]: <root@pam> deleting node alpha from cluster
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the node that is removed is off
    lines:
      alpha: |
        Mar 14 01:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 01:13:07 alpha systemd[1]: Reached target shutdown.target - System Shutdown.
        Mar 14 01:13:08 alpha systemd-journald[412]: Journal stopped
      beta: |
        Mar 14 02:13:07 beta pvecm[81222]: <root@pam> deleting node alpha from cluster
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no corosync line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
