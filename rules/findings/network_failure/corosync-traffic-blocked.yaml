id: corosync-traffic-blocked
class: network_failure
component: cluster
title: "Corosync traffic cannot reach {node}"
summary: "Corosync on {node} cannot reach the other nodes because {path.fields.problem}.[[ The rules are in iptables or nftables on {path.fields.peers}.]]"
phrases:
  path.fields.problem:
    disabled: "corosync interface {path.fields.iface} is administratively down"
    no_carrier: "corosync NIC {path.fields.iface} has no link"
    port: "corosync interface {path.fields.iface} is a port of {path.fields.master}"
    prefix: "corosync interface {path.fields.iface} has the prefix length {path.fields.actual} instead of {path.fields.expected}"
    firewall: "a firewall rule ({path.fields.name}, line {path.fields.number}) blocks corosync"
    filter: "{path.fields.owner} drops corosync packets (chain {path.fields.filter_chain})"
    peer_filter: "the peers' firewalls block corosync"
check: "Interfaces and firewall rules on the corosync links"
impact: {interrupts: cluster}
course: fault
kind: state
headline:
  says: "was cut off from the cluster"
  many: "were cut off from each other"
  since: "has been cut off from the cluster"
  since_many: "have been cut off from each other"
  now: "is cut off from the cluster"
  now_many: "are cut off from each other"
  because: "{path.fields.problem}"
  reason: "{path.fields.problem}[[ on {elsewhere}]]"
criticality: high
severity_reason: "a node outside the cluster cannot start or change guests"
confidence: 0.95
per: node
find:
  - {as: path, state: node.corosync_blocked, on: same}
diagnose:
  - text: "Check the corosync links on {node}"
    on: "{node}"
    command: "corosync-cfgtool -n"
    expect: "every link shows `connected`. Any other state means the fault persists."
why: |
  Corosync needs UDP ports 5405 to 5412 between all nodes. The firewall admits them automatically, but custom rules
  are evaluated first.
not_to_confuse:
  - "An inbound rule or policy of the Proxmox VE firewall, which still admits the replies of the peers."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network
examples:
  - name: the interface was set down
    base: member-with-interface-down
    expect: {fires: {nodes: [alpha]}}
  - name: the node is not shown to be outside the cluster
    base: readdressed-member
    expect: {fires: false}
  - name: no list of interfaces
    base: three-nodes
    expect: {could_not_check: true}
