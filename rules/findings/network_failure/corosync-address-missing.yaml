id: corosync-address-missing
class: network_failure
component: cluster
title: "{link.fields.problem} its corosync address {link.fields.address}"
summary: "corosync.conf gives {node} the address {link.fields.address}, but {link.fields.resolved}.[[ Line {link.fields.number} of {link.fields.file} gives {link.fields.iface} the address {link.fields.actual}.]]"
phrases:
  link.fields.problem: {moved: "{node} likely no longer has", "*": "No interface of {node} has"}
  link.fields.resolved: {"": "no interface has it", "*": "its name now resolves to {link.fields.resolved}"}
  link.fields.lacks:
    address: "no interface has its corosync address {link.fields.address}"
    old_address: "its address was changed, while corosync.conf still has {link.fields.address}"
    own_interface: "corosync interface {link.fields.iface} is a port of {link.fields.master}"
    nic: "corosync NIC {link.fields.port} is missing[[ (likely renamed to {link.fields.successor})]]"
check: "Corosync addresses on the interfaces of each node"
weighed_as: [configuration]
impact: {interrupts: cluster}
course: fault
kind: state
headline:
  says: "lost a corosync link"
  since: "has been without a corosync link"
  now: "cannot use its corosync address {link.fields.address}"
  because: "{link.fields.lacks}"
  lead: "[[Line {link.fields.number} of {link.fields.file} gives {link.fields.iface} the address {link.fields.actual} instead.]]"
  consequence: "[[{link.fields.iface} is set to {link.fields.actual}.]]"
  reason: "{link.fields.lacks}[[ on {elsewhere}]]"
criticality: high
severity_reason: "a node cannot join the cluster without its corosync address"
criticality_when:
  - {to: medium, because: "the node still has the address of another corosync link", when: {state: node.without_link_address, where: {redundant: "yes"}, on: same}}
confidence: 0.97
confidence_when:
  - {add: -0.22, because: "only the address of its name is logged, not those of its interfaces", when: {state: node.without_link_address, where: {problem: moved}, on: same}}
per: node
find:
  - {as: link, state: node.without_link_address, on: same}
diagnose:
  - text: "Compare the addresses of {node} with those in corosync.conf"
    on: "{node}"
    command: "ip -br address; grep _addr /etc/corosync/corosync.conf"
why: |
  Corosync uses only the addresses in corosync.conf. A change in the network configuration does not update that file.
not_to_confuse:
  - "A failed cable or switch port. The interface then keeps its address."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_edit_corosync_conf
examples:
  - name: the interface has another address
    base: readdressed-member
    expect: {fires: {nodes: [alpha]}}
  - name: the interface has the address
    base: three-nodes
    files:
      alpha/ip-address.txt: |
        1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN
            inet 127.0.0.1/8 scope host lo
        2: nic0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc mq state UP
            inet 192.0.2.11/24 scope global nic0
    expect: {fires: false}
  - name: no list of addresses
    base: three-nodes
    expect: {could_not_check: true}
