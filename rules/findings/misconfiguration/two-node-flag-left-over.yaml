id: two-node-flag-left-over
class: misconfiguration
title: "two_node is set in a cluster of {risk.fields.nodes} nodes"
summary: "The two_node flag is meant for clusters of two nodes, but this cluster has {risk.fields.nodes}."
check: "two_node flag in larger clusters"
component: cluster
course: fault
headline:
  subject: "The two_node flag"
  says: "was set in a cluster of {risk.fields.nodes} nodes"
  since: "has been set in a cluster of {risk.fields.nodes} nodes"
  now: "is set in a cluster of {risk.fields.nodes} nodes"
  consequence: "The flag is meant only for clusters of two nodes."
criticality: medium
severity_reason: "the flag changes the quorum rules and is meant only for two nodes"
confidence: 0.9
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.flags, where: {what: two_node}, on: same}
diagnose:
  - text: "Check the quorum flags"
    on: "any node"
    command: "pvecm status"
    expect: "`Flags` does not include `2Node`."
avoid: []
fix: []
prevent:
  - text: "Remove `two_node` from /etc/pve/corosync.conf and increase `config_version` by one"
    caution: "Edit a copy, compare it with the original, and then move it into place. A syntax error can stop corosync on all nodes."
why: |
  The two_node flag lets a two-node cluster stay quorate with one node. By default it also enables wait_for_all, so
  after a full shutdown the cluster has no quorum until all nodes have been online together.
not_to_confuse:
  - "A two-node cluster in which the flag is set deliberately."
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
