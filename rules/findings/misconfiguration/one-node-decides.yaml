id: one-node-decides
class: misconfiguration
title: "The cluster has no quorum without {risk.node}"
summary: "{risk.node} has {risk.fields.votes} of {risk.fields.total} votes. Without it, the other {risk.fields.others} nodes have no quorum."
check: "Distribution of quorum votes"
predicts: no_quorum
component: cluster
course: fault
headline:
  subject: "Quorum"
  says: "depended on {risk.node}"
  since: "has depended on {risk.node}"
  now: "depends on {risk.node}"
  because: "that node has {risk.fields.votes} of {risk.fields.total} votes"
  consequence: "If {risk.node} fails or reboots, all other nodes lose quorum."
criticality: medium
severity_reason: "the loss of this one node costs the whole cluster its quorum"
confidence: 0.97
per: node
find:
  - {as: risk, state: config.votes, where: {what: decisive}, on: same}
diagnose:
  - text: "Check the votes of each node"
    on: "any node"
    command: "pvecm nodes; pvecm status"
avoid:
  - text: "Do not reboot {risk.node} without preparation. The other nodes would lose quorum, and those with active HA guests would be fenced"
fix: []
prevent:
  - text: "Set `quorum_votes` to 1 for every node in /etc/pve/corosync.conf and increase `config_version` by one"
    caution: "Edit a copy, compare it with the original, and then move it into place. A syntax error can stop corosync on all nodes."
why: |
  Unequal votes can make one node a single point of failure. If that node or its network connection fails, all other
  nodes lose quorum.
not_to_confuse:
  - "A two-node cluster, where quorum needs both nodes."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_quorum
examples:
  - name: three votes of five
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
            quorum_votes: 3
            ring0_addr: 192.0.2.11
          }
          node {
            name: beta
            nodeid: 2
            quorum_votes: 1
            ring0_addr: 192.0.2.12
          }
          node {
            name: gamma
            nodeid: 3
            quorum_votes: 1
            ring0_addr: 192.0.2.13
          }
        }
        quorum {
          provider: corosync_votequorum
        }
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: one vote each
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
            quorum_votes: 1
            ring0_addr: 192.0.2.11
          }
          node {
            name: beta
            nodeid: 2
            quorum_votes: 1
            ring0_addr: 192.0.2.12
          }
          node {
            name: gamma
            nodeid: 3
            quorum_votes: 1
            ring0_addr: 192.0.2.13
          }
        }
        quorum {
          provider: corosync_votequorum
        }
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
