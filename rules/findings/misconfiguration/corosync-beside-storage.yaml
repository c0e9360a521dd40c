id: corosync-beside-storage
class: misconfiguration
title: "Corosync shares a network with storage traffic on {nodes}"
summary: "{risk.fields.what} on {risk.node} ({risk.fields.addresses}) is in {risk.fields.network}, which is also used by {risk.fields.user}."
check:
  name: "Separation of corosync and storage traffic"
  second_input: {kind: totem, name: "corosync.conf"}
component: cluster
course: fault
headline:  # A common design choice has no verb forms, so it does not lead the report of a healthy cluster.
  consequence: "Heavy storage traffic can delay corosync packets on that network."
phrases:
  risk.fields.what: {all_links: "Every corosync link", one_of_several: "A corosync link"}
criticality: low
severity_reason: "corosync has another link outside this network"
criticality_when:
  - {to: medium, because: "corosync has no link outside this network", when: {state: [config.network, config.ceph], where: {what: all_links}, on: same}}
confidence: 0.8
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: [config.network, config.ceph], where: {what: [all_links, one_of_several], present: "yes"}, on: same}
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Move storage and backup traffic to a network that corosync does not use"
  - text: "Add a redundant corosync link on a separate NIC and switch"
    goal: "redundant link"
    where: {what: all_links}
    caution: "Keep storage, backup and migration traffic off the new link."
why: |
  Backups and guest disk I/O can saturate a network in bursts. This delays the corosync token and can break the cluster
  membership under load.
not_to_confuse:
  - "A single high-bandwidth network on which the switch prioritizes corosync traffic."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network_requirements
examples:
  - name: one link, and the storage beside it
    base: corosync-of-three-nodes
    files:
      alpha/etc/network/interfaces: |
        auto lo
        iface lo inet loopback
        auto vmbr0
        iface vmbr0 inet static
          address 192.0.2.11/24
      alpha/etc/pve/storage.cfg: |
        nfs: nas
          server 192.0.2.50
          export /pool
          content images
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: the storage is in another network
    base: corosync-of-three-nodes
    files:
      alpha/etc/network/interfaces: |
        auto lo
        iface lo inet loopback
        auto vmbr0
        iface vmbr0 inet static
          address 192.0.2.11/24
      alpha/etc/pve/storage.cfg: |
        nfs: nas
          server 198.51.100.50
          export /pool
          content images
    expect: {fires: false}
  - name: Ceph's public network
    base: corosync-of-three-nodes
    files:
      alpha/etc/pve/ceph.conf: |
        [global]
          public_network = 192.0.2.11/24
          cluster_network = 203.0.113.11/24
          fsid = 0f1e2d3c-4b5a-6978-8796-a5b4c3d2e1f0
    expect: {fires: {nodes: [alpha, beta, gamma], criticality: medium}}
  - name: Ceph has networks of its own
    base: corosync-of-three-nodes
    files:
      alpha/etc/pve/ceph.conf: |
        [global]
          public_network = 198.51.100.11/24
          cluster_network = 203.0.113.11/24
          fsid = 0f1e2d3c-4b5a-6978-8796-a5b4c3d2e1f0
    expect: {fires: false}
  - name: storage.cfg is not there
    base: corosync-of-three-nodes
    files:
      alpha/etc/network/interfaces: |
        auto lo
        iface lo inet loopback
        auto vmbr0
        iface vmbr0 inet static
          address 192.0.2.11/24
    expect: {could_not_check: true}
  - name: no network configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
