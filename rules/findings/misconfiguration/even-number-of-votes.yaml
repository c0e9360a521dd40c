id: even-number-of-votes
class: misconfiguration
title: "The cluster has an even number of votes ({risk.fields.votes})"
summary: "The cluster has {risk.fields.votes} votes and no tie-breaker. If it splits into two equal partitions, neither has quorum."
check: "Tie-breaker for an even number of votes (more than two nodes)"
component: cluster
course: fault
criticality: low
severity_reason: "it only matters when the cluster splits into equal partitions"
confidence: 0.97
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.votes, where: {what: even}, on: same}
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
  If a cluster splits into two equal partitions, neither has a majority. Nodes with active HA guests are then fenced in
  both partitions.
not_to_confuse:
  - "A cluster with an even number of nodes and a QDevice."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_corosync_external_vote_support
examples:
  - name: four nodes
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
          node {
            name: delta
            nodeid: 4
            ring0_addr: 192.0.2.14
          }
        }
        quorum {
          provider: corosync_votequorum
        }
    expect: {fires: {criticality: low}}
  - name: five nodes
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
          node {
            name: delta
            nodeid: 4
            ring0_addr: 192.0.2.14
          }
          node {
            name: epsilon
            nodeid: 5
            ring0_addr: 192.0.2.15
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
