id: member-behind-firewall
class: service_failure
title: "The firewall of {node} blocks SSH from the other nodes"
summary: "{node} is a cluster member, but the SSH login of `collect` failed. Line {block.fields.number} of {block.fields.file} blocks SSH from the other nodes[[ and the web interface from {block.fields.users}]]."
phrases:
  block.fields.blocked: {ssh: SSH, both: SSH and the web interface}
check: {name: "Firewall rules of cluster members that could not be collected", fallback: true}
impact: {interrupts: cluster, harm: none}
course: fault
kind: state
headline:
  says: "could not be reached through {block.fields.blocked}"
  since: "has been unreachable through {block.fields.blocked}"
  now: "is unreachable through {block.fields.blocked}"
  because: "a firewall rule blocks the connections ({block.fields.name}, line {block.fields.number})"
  consequence: "It is still a cluster member."
criticality: medium
severity_reason: "the node cannot be managed remotely, and guests cannot be migrated or replicated to it"
confidence: 0.9
per: node
find:
  - {as: block, state: node.behind_firewall, on: same}
diagnose:
  - text: "Review the firewall rules of {node}"
    on: "{block.fields.source}"
    command: "cat {block.fields.file}"
avoid:
  - text: "Do not start the guests of {node} on another node, because they may still be running"
prevent:
  - text: "Keep an SSH session open while you change the firewall, and test a new connection before you close it"
why: |
  The rules of a node and of the datacenter come before the built-in rules that admit the cluster network to the ports
  22 and 8006. Corosync uses other ports, so the node keeps its vote and still receives changes of /etc/pve.
not_to_confuse:
  - "A node whose pmxcfs or system disk has failed (member-unresponsive)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pve-firewall.html
examples:
  - name: a rule of the node drops SSH
    base: member-behind-firewall
    expect: {fires: {nodes: [gamma], count: 1}}
  - name: an earlier rule admits the other nodes
    base: member-behind-firewall
    files:
      alpha/etc/pve/nodes/gamma/host.fw: |
        [RULES]
        IN ACCEPT -source 192.0.2.0/24 -p tcp -dport 22,8006
        IN DROP -p tcp -dport 22,8006
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
