id: knet-early-faults
class: misconfiguration
title: "libknet {own.fields.version} on {node} has known bugs"
summary: "{node} has {own.fields.package} {own.fields.version}. Before 1.12-pve2, knet could detect a wrong MTU on overloaded links and reassemble packets from the wrong fragments. Before 1.11-pve2, it could also corrupt its link data in memory."
check: "Symptoms of the bugs in early libknet releases"
component: cluster
course: fault
headline:
  says: "had the faulty libknet version {own.fields.version}"
  since: "has had the faulty libknet version {own.fields.version}"
  since_many: "have had the faulty libknet version {own.fields.version}"
  now: "has the faulty libknet version {own.fields.version}"
  now_many: "have the faulty libknet version {own.fields.version}"
  consequence: "Versions before 1.12-pve2 can crash corosync or drop its links."
proof: [own, trouble]
criticality: medium
severity_reason: "this version can crash corosync or drop its links"
confidence: 0.9
per: node
find:
  - {as: own, state: package.installed, where: {package: libknet1, version: {versions: ["1.8", "1.12-pve2"]}}, on: same}
  - as: trouble
    any:
      - {state: service.down, where: {unit: corosync, ended: crash}, on: same}
      - {state: [link.down, node.network_trouble], on: same}
diagnose:
  - text: "Check the package versions on each node"
    on: "each node"
    command: "pveversion -v | grep -E 'corosync|libknet'"
avoid: []
fix: []
prevent:
  - text: "Upgrade corosync and libknet in a maintenance window, one node at a time in HA maintenance mode, and wait for quorum after each node"
    caution: "The upgrade restarts corosync. A node with an armed watchdog resets if corosync is down for 60 seconds."
why: |
  In early releases of Proxmox VE 6 (2019), these bugs caused link failures and corosync crashes under load, even on
  healthy networks.
not_to_confuse:
  - "Actual packet loss on the network."
references:
  - https://git.proxmox.com/?p=kronosnet.git;a=blob;f=debian/changelog
examples:
  - name: the first PVE 6, and corosync crashes
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.0.2 starting up
        Mar 14 02:13:07 alpha systemd[1]: corosync.service: Main process exited, code=killed, status=11/SEGV
        Mar 14 02:13:07 alpha systemd[1]: corosync.service: Failed with result 'signal'.
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 6.0-2 (running kernel: 5.0.15-1-pve)
        pve-manager: 6.0-4 (running version: 6.0-4/2a719255)
        corosync: 3.0.2-pve2
        libknet1: 1.10-pve1
        pve-cluster: 6.0-4
        qemu-server: 6.0-5
    expect: {fires: {nodes: [alpha]}}
  - name: the first PVE 6 without trouble
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvestatd[1820]: starting server
        Mar 14 02:02:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 6.0-2 (running kernel: 5.0.15-1-pve)
        pve-manager: 6.0-4 (running version: 6.0-4/2a719255)
        corosync: 3.0.2-pve2
        libknet1: 1.10-pve1
        pve-cluster: 6.0-4
    expect: {fires: false}
  - name: PVE 8
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 8.2.0 (running kernel: 6.8.4-2-pve)
        pve-manager: 8.2.2 (running version: 8.2.2/9355359cd7afbae4)
        corosync: 3.1.7-pve3
        libknet1: 1.28-pve1
        pve-cluster: 8.0.6
        qemu-server: 8.2.1
    expect: {fires: false}
  - name: no list of versions
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
