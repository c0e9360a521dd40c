id: two-nodes-without-qdevice
class: misconfiguration
title: "The two-node cluster has no QDevice"
summary: "The cluster has two nodes and no QDevice as a tie-breaker. {risk.fields.what}."
check: "Tie-breaker of a two-node cluster"
predicts: no_quorum
component: cluster
course: fault
headline:  # A common design choice has no verb forms, so it does not lead the report of a healthy cluster.
  consequence: "{risk.fields.what}."
phrases:
  risk.fields.what:
    two_nodes: "If either node fails, the other loses quorum"
    two_nodes_one_decides: "If {risk.fields.decisive} fails, the other node loses quorum"
    two_node_flag: "The two_node flag lets each node stay quorate alone, so a link failure causes a split-brain"
criticality: medium
severity_reason: "two nodes alone cannot safely survive every node or link failure"
confidence: 0.97
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.votes, where: {what: [two_nodes, two_nodes_one_decides, two_node_flag]}, on: same}
diagnose:
  - text: "Check the votes of the cluster"
    on: "any node"
    command: "pvecm status"
avoid: []
fix: []
prevent:
  - text: "Add a QDevice. Install corosync-qnetd on a host outside the cluster and corosync-qdevice on every node, then run `pvecm qdevice setup` with the address of that host"
    goal: qdevice
    where: {qdevice_obstacles: none}
    caution: "All nodes must be online. This changes the votes of the cluster."
  - text: "Remove {risk.fields.qdevice_obstacles} from /etc/pve/corosync.conf and increase `config_version` by one. Only then add a QDevice. Install corosync-qnetd on a host outside the cluster and corosync-qdevice on every node, then run `pvecm qdevice setup` with the address of that host"
    goal: qdevice
    where: {qdevice_obstacles: {not: [none, unchecked]}}
    caution: "Corosync does not start with both a QDevice and {risk.fields.qdevice_obstacles}. All nodes must be online. Unless you remove only `two_node`, restart corosync afterward on one node at a time, with the HA services stopped on all nodes."
  - text: "Check /etc/pve/corosync.conf for `two_node`, `last_man_standing`, `auto_tie_breaker` and `allow_downscale`, and remove any that are set. Only then add a QDevice. Install corosync-qnetd on a host outside the cluster and corosync-qdevice on every node, then run `pvecm qdevice setup` with the address of that host"
    goal: qdevice
    where: {qdevice_obstacles: unchecked}
    caution: "Corosync does not start with both a QDevice and one of these options. All nodes must be online. Unless you remove only `two_node`, restart corosync afterward on one node at a time, with the HA services stopped on all nodes."
why: |
  By default, a two-node cluster needs both votes for quorum. If one node is down, /etc/pve becomes read-only on the
  other, which is fenced if it runs HA guests. Lowering the expected votes risks running the same guests on both nodes.
not_to_confuse:
  - "A cluster with a QDevice, which has three votes."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_corosync_external_vote_support
examples:
  - name: one of two votes is left, in output that a chat joined and wrapped
    files:
      alpha/chat.txt: |
        Quorum information ------------------ Nodes: 1 Node ID: 0x00000001 Quorate: No Expected
        votes: 2 Highest expected: 2 Total votes: 1 Quorum: 2 Activity blocked Flags:
    expect: {fires: true}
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
        }
    expect: {fires: {nodes: [alpha, beta], criticality: medium}}
  - name: two nodes and a QDevice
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
          device {
            model: net
            votes: 1
            net {
              algorithm: ffsplit
              host: 192.0.2.99
            }
          }
        }
    expect: {fires: false}
  - name: three nodes
    base: corosync-of-three-nodes
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
