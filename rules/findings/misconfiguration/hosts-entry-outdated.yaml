id: hosts-entry-outdated
class: misconfiguration
title: "/etc/hosts[[ on {node}]] has no valid entry for the node"
summary: "/etc/hosts[[ on {node}]] has {entry.fields.problem}."
phrases:
  entry.fields.problem:
    outdated: "{entry.fields.actual} for the node instead of its address {entry.fields.expected}"
    removed: "no entry for the node's name, which pve-cluster must resolve when it starts"
check: "Address of each node in its /etc/hosts"
course: fault
kind: state
headline:
  subject: "/etc/hosts[[ on {node}]]"
  says: "had {entry.fields.problem}"
  since: "has had {entry.fields.problem}"
  now: "has {entry.fields.problem}"
criticality: medium
severity_reason: "pmxcfs, the firewall and migrations use the address to which the node's name resolves"
confidence: 0.95
per: node
find:
  - {as: entry, state: node.misaddressed, where: {problem: [outdated, removed]}, on: same}
  - as: unexplained  # If the new address is itself the fault, the entry must stay.
    absence:
      any:
        - {state: node.shut_off, where: {problem: new_address}, on: same}
        - {state: node.without_route, where: {problem: wrong_address}, on: same}
    coverage: best_effort
  - {as: unreported, absence: {state: node.closed_to_transfers, where: {problem: address, number: {not: ""}}, on: same}, coverage: best_effort}
diagnose:
  - text: "Compare the address of the name with those of the interfaces"
    on: "{node}"
    command: "getent hosts {node}; ip -br address"
why: |
  pmxcfs resolves the name of its node when it starts. Other nodes connect to that address, and the firewall admits its subnet.
not_to_confuse:
  - "The public address of a node behind NAT."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: the node has a new address
    base: node-network
    files:
      alpha/etc/hosts: |
        127.0.0.1 localhost
        10.7.0.11 alpha.example.com alpha
    expect: {fires: {nodes: [alpha]}}
  - name: the entry is current
    base: node-network
    expect: {fires: false}
  - name: no list of addresses
    base: three-nodes
    expect: {could_not_check: true}
