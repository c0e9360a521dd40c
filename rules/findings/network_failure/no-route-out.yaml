id: no-route-out
class: network_failure
title: "{node} has no working default route"
summary: "{node} cannot reach other networks because {route.fields.problem}."
phrases:
  route.fields.problem:
    no_link: "{route.fields.port} has no link"
    no_address: "{route.fields.iface} does not have its address {route.fields.expected}"
    no_lease: "{route.fields.iface} has received no address from DHCP"
    no_route: "the default route through gateway {route.fields.gateway} is missing"
    outside: "gateway {route.fields.gateway} is outside the subnet {route.fields.subnet} of {route.fields.iface}"
    silent: "gateway {route.fields.gateway} does not respond on {route.fields.iface}"
    suspect: "gateway {route.fields.gateway} has stopped responding to time requests (NTP)"
check: "Address, default route and gateway of each node"
course: fault
kind: state
headline:
  says: "was cut off from other networks"
  many: "were cut off from other networks"
  since: "has been cut off from other networks"
  since_many: "have been cut off from other networks"
  now: "is cut off from other networks"
  now_many: "are cut off from other networks"
  because: "{route.fields.problem}"
  reason: "{route.fields.problem}"
impact: {effect: unreachable, text: "Running without its gateway"}
criticality: high
severity_reason: "users, storages and time servers in other networks are out of reach"
confidence: 0.95
confidence_when:
  - {add: -0.4, because: "the output of `ip neigh` does not show whether the gateway itself responds", when: {state: node.without_route, where: {problem: suspect}, on: same}}
per: node
guests: "{route.fields.sids}"
find:
  - {as: route, state: node.without_route, on: same}
diagnose:
  - text: "Check the addresses, routes and neighbors of {node}"
    on: "{node}"
    command: "ip -br address; ip route; ip neigh"
why: |
  A node keeps its static address and gateway when the router is replaced or the network is renumbered.
  Its guests keep running.
not_to_confuse:
  - "A node in an isolated network, whose gateway was entered only because the installer requires one."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: the gateway does not respond
    base: node-network
    files:
      alpha/ip-neigh.txt: |
        10.0.0.1 dev vmbr0 FAILED
    expect: {fires: {nodes: [alpha]}}
  - name: the node has its default route
    base: node-network
    expect: {fires: false}
  - name: no routes
    base: three-nodes
    expect: {could_not_check: true}
