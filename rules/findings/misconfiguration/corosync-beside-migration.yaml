id: corosync-beside-migration
class: misconfiguration
title: "Corosync shares a network with {risk.fields.user} traffic on {nodes}"
summary: "{risk.fields.what} on {risk.node} ({risk.fields.addresses}) is in {risk.fields.network}, which is also the {risk.fields.user} network."
check:
  name: "Separation of corosync and migration traffic"
  second_input: {kind: totem, name: "corosync.conf"}
component: cluster
course: fault
headline:  # A common design choice has no verb forms, so it does not lead the report of a healthy cluster.
  consequence: "A large transfer can delay corosync packets on that network."
phrases:
  risk.fields.what: {all_links: "Every corosync link", one_of_several: "A corosync link"}
criticality: low
severity_reason: "corosync has another link outside this network"
criticality_when:
  - {to: medium, because: "corosync has no link outside this network", when: {state: config.migration, where: {what: all_links}, on: same}}
confidence: 0.85
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.migration, on: same}
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Move migration traffic to a network that corosync does not use (Datacenter > Options > Migration Settings)"
  - text: "Add a redundant corosync link on a separate NIC and switch"
    goal: "redundant link"
    where: {what: all_links}
why: |
  A migration or an initial replication can saturate a network for minutes and delay the corosync token. Evacuating a
  node for maintenance can then cost other nodes their quorum.
not_to_confuse:
  - "A migration bandwidth limit (`bwlimit`) that leaves enough capacity for corosync."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network_requirements
examples:
  - name: the network that datacenter.cfg names
    base: corosync-of-three-nodes
    files:
      alpha/etc/pve/datacenter.cfg: |
        keyboard: de
        migration: secure,network=192.0.2.0/24
    expect: {fires: {nodes: [alpha, beta, gamma], criticality: medium}}
  - name: another link lies elsewhere
    files:
      alpha/etc/corosync/corosync.conf: |
        totem {
          cluster_name: demo
          config_version: 3
          version: 2
        }
        nodelist {
          node {
            name: alpha
            nodeid: 1
            ring0_addr: 192.0.2.11
            ring1_addr: 198.51.100.11
          }
          node {
            name: beta
            nodeid: 2
            ring0_addr: 192.0.2.12
            ring1_addr: 198.51.100.12
          }
          node {
            name: gamma
            nodeid: 3
            ring0_addr: 192.0.2.13
            ring1_addr: 198.51.100.13
          }
        }
        quorum {
          provider: corosync_votequorum
        }
      alpha/etc/pve/datacenter.cfg: |
        keyboard: de
        migration: secure,network=192.0.2.0/24
    expect: {fires: {criticality: low}}
  - name: a network of its own
    base: corosync-of-three-nodes
    files:
      alpha/etc/pve/datacenter.cfg: |
        keyboard: de
        migration: secure,network=203.0.113.0/24
    expect: {fires: false}
  - name: no datacenter.cfg
    base: corosync-of-three-nodes
    expect: {could_not_check: true}
