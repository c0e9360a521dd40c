id: two-node-flag-left-over
class: misconfiguration
title: "two_node is set in a cluster of {bomb.fields.nodes} nodes"
summary: "The two_node flag is meant for clusters of two nodes, but this cluster has {bomb.fields.nodes}."
check: "two_node flag in larger clusters"
component: cluster
course: fault
headline:
  subject: "The two_node flag"
  says: "was set in a cluster of {bomb.fields.nodes} nodes"
  since: "has been set in a cluster of {bomb.fields.nodes} nodes"
  now: "is set in a cluster of {bomb.fields.nodes} nodes"
  consequence: "Where corosync applies the flag, a single node can stay quorate, which risks a split-brain."
criticality: medium
severity_reason: "the flag can let a minority of the nodes stay quorate"
confidence: 0.9
per: node
merge: {within: 0s, on: any}
find:
  - {as: bomb, state: config.flags, where: {what: two_node}, on: same}
look:
  - text: "See the flags"
    on: "any node"
    command: "pvecm status"
    expect: "`Flags: 2Node`: a single node goes on alone, and so do the others."
hold: []
press: []
later:
  - text: "Remove `two_node` from /etc/pve/corosync.conf and raise `config_version` by one"
    caution: "Edit a copy, compare it with the old file, then move it over: a typo stops corosync on all nodes."
why: |
  two_node is made for two votes and brings wait_for_all with it: after a power cut no node gains quorum before all were seen once.
not_to_confuse:
  - "A cluster of two nodes that set it on purpose."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: three nodes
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
          }
          node {
            name: beta
            nodeid: 2
            ring0_addr: 192.0.2.12
          }
          node {
            name: gamma
            nodeid: 3
            ring0_addr: 192.0.2.13
          }
        }
        quorum {
          provider: corosync_votequorum
          two_node: 1
        }
    expect: {fires: {nodes: [alpha, beta, gamma]}}
  - name: two nodes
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
          }
          node {
            name: beta
            nodeid: 2
            ring0_addr: 192.0.2.12
          }
        }
        quorum {
          provider: corosync_votequorum
          two_node: 1
        }
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
