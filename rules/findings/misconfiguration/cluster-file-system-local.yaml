id: cluster-file-system-local
class: misconfiguration
title: "pmxcfs[[ on {node}]] was started in local mode"
summary: "pmxcfs (/etc/pve)[[ on {node}]] was started in local mode[[ at {local.start}]]. In this mode it accepts changes without quorum and does not replicate them to the other nodes."
check: "pmxcfs left in local mode"
component: cluster
course: fault
headline:
  subject: "pmxcfs[[ on {node}]]"
  says: "was started in local mode"
  since: "has been running in local mode"
  now: "is running in local mode"
  consequence: "Changes to /etc/pve in this mode do not reach the other nodes."
criticality: medium
severity_reason: "the node's configuration can diverge from the cluster's"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: local, event: pmxcfs_local_mode, on: same}
  - {as: ended, absence: {any: [{event: pmxcfs_started_by_hand, on: same, between: [local.start, local.start + 1d]}, {event: service.started, where: {desc: {contains: cluster filesystem}}, on: same, between: [local.start, local.start + 1d]}]}, coverage: best_effort}
diagnose:
  - text: "Check whether pmxcfs is still running in local mode"
    on: "{node}"
    command: "ps -eo pid,args | grep pmxcfs"
    expect: "`/usr/bin/pmxcfs` is running without `-l`."
avoid:
  - text: "Do not start guests with shared disks on this node, because they may also be running on another node"
fix:
  - text: "Stop the local pmxcfs process (`killall pmxcfs`), and then start pve-cluster"
    aim: prevent
    on: "{node}"
    command: "systemctl start pve-cluster"
    caution: "If this node was separated intentionally, finish that instead. Otherwise, first save the directory /var/lib/pve-cluster on all nodes, because a rejoin discards the changes to /etc/pve on one side."
    while: lasting
why: |
  Local mode is intended for repairs and for removing a node from a cluster. When the node rejoins, the configuration
  database with the newer version replaces the other.
not_to_confuse:
  - "A standalone node, where pmxcfs always runs locally."
  - "A node that was removed from its cluster and runs pmxcfs as a service again."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_separate_node_without_reinstall
examples:
  - name: by hand
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[8811]: [main] notice: forcing local mode (although corosync.conf exists)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the service was started afterwards
    files:
      alpha/terminal.txt: |
        root@alpha:~# systemctl stop pve-cluster corosync
        root@alpha:~# pmxcfs -l
        [main] notice: forcing local mode (although corosync.conf exists)
        root@alpha:~# killall pmxcfs
        root@alpha:~# systemctl start pve-cluster
    expect: {fires: false}
  - name: nothing of it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
