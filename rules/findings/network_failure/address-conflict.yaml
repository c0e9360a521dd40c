id: address-conflict
class: network_failure
title: "{use.fields.users} share the {use.fields.family} address {use.fields.address}"
summary: "{use.fields.users} are running with the same {use.fields.family} address, {use.fields.address}, on {use.fields.bridge}."
check: "Unique addresses of running guests and nodes"
course: fault
kind: state
phrases:
  use.fields.owner: {guest: "the guests use", node: "node {use.fields.actual} uses"}
headline:
  subject: "{guests}"
  says: "was not reliably reachable"
  many: "were not reliably reachable"
  since: "has not been reliably reachable"
  since_many: "have not been reliably reachable"
  now: "is not reliably reachable"
  now_many: "are not reliably reachable"
  because: "{use.fields.owner} the same {use.fields.family} address, {use.fields.address}, on {use.fields.bridge}"
  reason: "{use.fields.users} use the same {use.fields.family} address"
  mechanism: "Traffic for an address that two running systems share can reach the wrong one."
impact: {effect: unreachable, text: "Running with a duplicate address"}
criticality: high
severity_reason: "traffic for the address can reach either of its users"
confidence: 0.95
confidence_when:
  - {add: -0.25, because: "a VM can override the address that cloud-init gives it", when: {state: node.address_conflict, where: {address: "{use.fields.address}", basis: suspected}, on: same}}
per: node
guests: "{use.fields.sids}"
find:
  - {as: use, state: node.address_conflict, on: same}
diagnose:
  - text: "List the configurations that have the address"
    on: "{node}"
    command: "grep -s -i -w -F {use.fields.address} /etc/pve/nodes/*/*/*.conf"
why: |
  A clone or a restored backup keeps the static IP address of the original. A restore also keeps the MAC address,
  unless the option “Unique” is set.
not_to_confuse:
  - "A copy that is stopped, disconnected or in another VLAN."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pct.html#pct_container_network
examples:
  - name: a copy runs next to its original
    base: copied-container
    expect: {fires: {nodes: [alpha]}}
  - name: the copy is in another VLAN
    base: copied-container
    files:
      alpha/etc/pve/nodes/alpha/lxc/201.conf: |
        hostname: dns
        net0: name=eth0,bridge=vmbr0,ip=10.0.0.50/24,tag=9
        rootfs: local:201/vm-201-disk-0.raw,size=8G
    expect: {fires: false}
  - name: no list of guests
    base: three-nodes
    expect: {could_not_check: true}
