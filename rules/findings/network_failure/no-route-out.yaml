id: no-route-out
class: network_failure
title: "{node} has no working default route"
summary: "{node} is cut off from {route.fields.extent}[[ because {route.fields.cause}]].[[ ifupdown2 reported “{route.fields.error}”.]]"
phrases:
  route.fields.basis: {suspected: "None of its time servers responds any longer."}
  route.fields.extent: {all: the network, remote: other networks}
  route.fields.cause:
    no_link: "{route.fields.port} has no link"
    no_address: "{route.fields.iface} does not have its address {route.fields.expected}"
    down: "{route.fields.port} is administratively down"
    no_ifupdown: "ifupdown2, which sets up {route.fields.iface}, is not correctly installed"
    service: "networking.service, which sets up {route.fields.iface}, is {route.fields.actual}"
    no_auto: "{route.fields.file} lacks the line `auto {route.fields.iface}`"
    invalid: "the address {route.fields.actual} of {route.fields.iface} is invalid"
    wrong_address: "{route.fields.iface} has the address {route.fields.actual} instead of {route.fields.expected}"
    unconfigured: "{route.fields.file} does not configure its address[[ {route.fields.expected}]]"
    no_nic: "its NIC {route.fields.port} does not exist"
    vlan: "nothing responds in the VLAN of {route.fields.iface}"
    edited_port: "nothing responds through port {route.fields.port} of {route.fields.iface} after an edit of {route.fields.file}"
    no_port: "bridge {route.fields.iface} has no port in {route.fields.file}"
    overlap: "{route.fields.other} has taken over the route to {route.fields.subnet} from {route.fields.iface}"
    diverted: "routing table {route.fields.table} sends the traffic for {route.fields.subnet} to {route.fields.other}"
    second_gateway: "the default route uses a second gateway, {route.fields.gateway} on {route.fields.iface}, which does not respond"
    no_gateway: "{route.fields.file} has no gateway"
    no_lease: "{route.fields.iface} has received no address from DHCP"
    no_route: "the default route through gateway {route.fields.gateway} is missing"
    outside: "gateway {route.fields.gateway} is outside the subnet {route.fields.subnet} of {route.fields.iface}"
    silent: "gateway {route.fields.gateway} does not respond on {route.fields.iface}"
check: "Address, default route and gateway of each node"
course: fault
kind: state
headline:
  says: "was cut off from {route.fields.extent}"
  many: "were cut off from {route.fields.extent}"
  since: "has been cut off from {route.fields.extent}"
  since_many: "have been cut off from {route.fields.extent}"
  now: "is cut off from {route.fields.extent}"
  now_many: "are cut off from {route.fields.extent}"
  because: "[[{route.fields.cause}]]"
  lead: "[[ifupdown2 reported “{route.fields.error}”.]][[The gateway last responded to a time request {route.fields.last_reply} before the collection.]][[ {route.fields.perhaps} on the same bridge may be affected too.]][[{route.fields.basis}]][[ The routes of the VPN interface {route.fields.tunnel} are the first thing to check.]][[ Its service was started at {route.fields.tunnel_started}.]]"
  reason: "[[{route.fields.cause}]]"
  weight: 20
impact: {effect: unreachable, text: "Running without its gateway", interrupts: cluster}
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
  - "A gateway that was entered only because the installer requires one (gateway-unused)."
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
