id: corosync-fences-on-membership
class: misconfiguration
title: "corosync {own.fields.version} on {node} has a known bug that can fence the whole cluster"
summary: "{node} has corosync {own.fields.version}. Before 3.1.5-pve2, a node that joins or leaves can block pmxcfs (/etc/pve) on all nodes. Every node with an armed HA watchdog then resets despite having quorum."
check: "Corosync version (cluster-wide fencing bug)"
component: cluster
course: fault
headline:
  says: "had the faulty corosync version {own.fields.version}"
  since: "has had the faulty corosync version {own.fields.version}"
  since_many: "have had the faulty corosync version {own.fields.version}"
  now: "has the faulty corosync version {own.fields.version}"
  now_many: "have the faulty corosync version {own.fields.version}"
  consequence: "Before 3.1.5-pve2, a node that joins or leaves can cause all HA nodes to reset."
criticality: medium
severity_reason: "a membership change can reset every node with active HA"
criticality_when:
  - {to: high, because: "pmxcfs was blocked on a node", when: {state: service.blocked, where: {unit: pve-cluster, how: stuck}, on: any}}
confidence: 0.9
per: node
find:
  - {as: own, state: package.installed, where: {package: corosync, version: {versions: ["3.0", "3.1.5-pve2"]}}, on: same}
diagnose:
  - text: "Check the package versions on each node"
    on: "each node"
    command: "pveversion -v | grep -E 'corosync|libknet|pve-cluster'"
avoid: []
fix: []
prevent:
  - text: "Schedule a maintenance window. Stop pve-ha-lrm on all nodes, then pve-ha-crm on all nodes, upgrade one node at a time, and start both services again"
    caution: "The upgrade causes membership changes, so no watchdog may be armed. HA does not protect any guests during this time."
why: |
  This bug (corosync issue 660) has fenced entire Proxmox VE 6 and 7 clusters. It is fixed in 3.1.5-pve2.
not_to_confuse:
  - "An actual loss of quorum."
references:
  - https://github.com/corosync/corosync/issues/660
examples:
  - name: an early PVE 7
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 7.0-2 (running kernel: 5.11.22-5-pve)
        pve-manager: 7.0-11 (running version: 7.0-11/63d82f4e)
        corosync: 3.1.2-pve2
        pve-cluster: 7.0-3
        qemu-server: 7.0-13
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: the version with the fix
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 7.1-1 (running kernel: 5.13.19-2-pve)
        pve-manager: 7.1-8 (running version: 7.1-8/5b267f33)
        corosync: 3.1.5-pve2
        pve-cluster: 7.1-2
        qemu-server: 7.1-4
    expect: {fires: false}
  - name: PVE 5, whose corosync 2 is another matter
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 5.4-2 (running kernel: 4.15.18-12-pve)
        pve-manager: 5.4-3 (running version: 5.4-3/0a6eaa62)
        corosync: 2.4.4-pve1
        pve-cluster: 5.0-36
        qemu-server: 5.0-50
    expect: {fires: false}
  - name: no list of versions
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
