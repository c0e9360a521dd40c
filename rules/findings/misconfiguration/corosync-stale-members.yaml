id: corosync-stale-members
class: misconfiguration
title: "corosync {own.fields.version} on {node} has a known bug that can block pmxcfs after a failed join"
summary: "pmxcfs (/etc/pve) was blocked on {trouble.node}, and {node} has corosync {own.fields.version}. Before 3.1.10-pve3, a node that joins and immediately leaves can remain as a stale member, for which pmxcfs on all nodes waits."
check: "Symptoms of the corosync stale member bug"
component: cluster
course: fault
proof: [own, trouble, mismatch]
criticality: low
severity_reason: "the bug only occurs after a failed join"
confidence: 0.6
per: node
find:
  - {as: own, state: package.installed, where: {package: corosync, version: {versions: ["3.0", "3.1.10-pve3"]}}, on: same}
  - {as: trouble, state: service.blocked, where: {unit: pve-cluster, how: stuck}, on: any}
  - {as: mismatch, event: [corosync_config_version_mismatch, corosync_killed_by_peer, corosync_fatal_exit], on: any, between: [trouble.start - 10m, trouble.end]}
diagnose:
  - text: "Check which nodes joined and left at that time"
    on: "{trouble.node}"
    command: "journalctl -u corosync[[ --until {trouble.end}]] -r -n 500 | tac | grep -E 'Sync (joined|left)|config version'"
avoid: []
fix: []
prevent:
  - text: "Upgrade corosync in a maintenance window, one node at a time in HA maintenance mode, and wait for quorum after each node"
    caution: "The upgrade restarts corosync. A node with an armed watchdog resets if corosync is down for 60 seconds."
why: |
  With this bug, pmxcfs hangs on all nodes, and nodes with an armed watchdog reset without losing quorum. It is fixed in
  corosync 3.1.10-pve3 (July 2026). Matching symptoms do not prove that the bug was the cause.
not_to_confuse:
  - "pmxcfs that is blocked by a local disk, which affects only one node."
references:
  - https://git.proxmox.com/?p=corosync-pve.git;a=blob;f=debian/changelog
examples:
  - name: a node with a different configuration joins and then fails, and pmxcfs hangs
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 8.2.0 (running kernel: 6.8.4-2-pve)
        pve-manager: 8.2.2 (running version: 8.2.2/9355359cd7afbae4)
        corosync: 3.1.7-pve3
        pve-cluster: 8.0.6
        qemu-server: 8.2.1
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:07 alpha pve-ha-lrm[1910]: temporary inconsistent cluster state (cfs restart?), skip round
        Mar 14 02:13:12 alpha pve-ha-lrm[1910]: temporary inconsistent cluster state (cfs restart?), skip round
        Mar 14 02:13:17 alpha pve-ha-lrm[1910]: temporary inconsistent cluster state (cfs restart?), skip round
        Mar 14 02:13:22 alpha pve-ha-lrm[1910]: temporary inconsistent cluster state (cfs restart?), skip round
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:12:50 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:00 beta corosync[1532]:   [CMAP  ] Received config version (7) is different than my config version (6)! Exiting
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the same version where nothing hung
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 8.2.0 (running kernel: 6.8.4-2-pve)
        pve-manager: 8.2.2 (running version: 8.2.2/9355359cd7afbae4)
        corosync: 3.1.7-pve3
        pve-cluster: 8.0.6
        qemu-server: 8.2.1
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:30:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
  - name: no list of versions
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
