id: links-share-a-network
class: misconfiguration
title: "Several corosync links of {nodes} share one network"
summary: "Several corosync links on {risk.node} ({risk.fields.addresses}) are in the same network, {risk.fields.network} on {risk.fields.interface}. A failure of that network affects all of them."
check:
  name: "Independence of corosync links"
  second_input: {kind: totem, name: "corosync.conf"}
predicts: link_loss
component: cluster
course: fault
headline:  # A common design choice has no verb forms, so it does not lead the report of a healthy cluster.
  consequence: "One network failure can take these links down together."
criticality: medium
severity_reason: "links in one network fail together"
confidence: 0.9
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.paths, where: {what: one_network}, on: same}
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Move one link to a separate NIC, switch and network. First remove the link from /etc/pve/corosync.conf: its `ringX_addr` of every node and its `interface` section. Then add it with the new addresses in a second edit. Increase `config_version` by one each time"
    caution: "Corosync refuses to change the address of an existing link. Proceed only if `corosync-cfgtool -n` shows the remaining link as connected on every node. Edit a copy, compare it with the original, and then move it into place. A syntax error can stop corosync on all nodes."
why: |
  The kernel normally sends all traffic for a subnet through one interface. Links in the same subnet therefore share one
  network path and fail together.
not_to_confuse:
  - "Two VLANs on one bond, which protects against a cable failure but not necessarily a switch failure."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_redundancy
examples:
  - name: both addresses in one network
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
            ring1_addr: 192.0.2.91
          }
          node {
            name: beta
            nodeid: 2
            ring0_addr: 192.0.2.12
            ring1_addr: 192.0.2.92
          }
          node {
            name: gamma
            nodeid: 3
            ring0_addr: 192.0.2.13
            ring1_addr: 192.0.2.93
          }
        }
        quorum {
          provider: corosync_votequorum
        }
      alpha/etc/network/interfaces: |
        auto lo
        iface lo inet loopback
        auto vmbr0
        iface vmbr0 inet static
          address 192.0.2.11/24
        auto vmbr1
        iface vmbr1 inet static
          address 203.0.113.11/24
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: each in its own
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
      alpha/etc/network/interfaces: |
        auto lo
        iface lo inet loopback
        auto vmbr0
        iface vmbr0 inet static
          address 192.0.2.11/24
        auto vmbr1
        iface vmbr1 inet static
          address 198.51.100.11/24
    expect: {fires: false}
  - name: no network configuration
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
    expect: {could_not_check: true}
