id: network-dead-on-several-nodes
class: network_failure
check: "Interfaces without a link on several nodes"
title: "{one.fields.ifname} had no link on several nodes"
summary: "The routing tables show {one.fields.ifname} without a link on several nodes, including those with the addresses {one.fields.address} and {other.fields.address}. This points to a shared switch, or to a direct cable between them."
headline:
  subject: "Interface {one.fields.ifname}"
  says: "had no link on several nodes"
  now: "has no link on several nodes"
  consequence: "This points to a shared switch, or to a direct cable between them."
  reason: "{one.fields.ifname} had no link on several nodes"
criticality: high
severity_reason: "several nodes cannot use that network"
confidence: 0.93
course: fault
per: cluster
merge: {within: 1d, on: any}
find:
  - {as: one, event: route_without_link, on: any}
  - {as: other, event: route_without_link, where: {net: "{one.fields.net}", ifname: "{one.fields.ifname}", address: {not: "{one.fields.address}"}}, on: any}
diagnose:
  - text: "Check the link state of {one.fields.ifname} on each node"
    on: "every node"
    command: "ip -br link; ip route"
    expect: "{one.fields.ifname} shows `UP`, and no route is marked `linkdown`."
avoid:
  - text: "Do not reboot the nodes, because a reboot cannot fix a switch and interrupts the guests that are still running"
fix:
  - text: "Check the power and the port LEDs of the switch, and restart it if it does not respond"
    aim: restore
why: |
  NICs in several nodes rarely fail at the same time, so a shared switch is the usual cause. Any storage, Ceph or
  corosync traffic on that network is interrupted.
not_to_confuse:
  - "A bridge without a physical port, which has no link while none of its guests is running."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: routes of two nodes
    files:
      alpha/terminal.txt: |
        root@alpha:~# for node in alpha beta; do ssh $node "ip route | grep vmbr1"; done
        192.0.2.0/24 dev vmbr1 proto kernel scope link src 192.0.2.11 linkdown
        192.0.2.0/24 dev vmbr1 proto kernel scope link src 192.0.2.12 linkdown
    expect: {fires: true}
  - name: two bridges of one node that no guest uses
    files:
      alpha/terminal.txt: |
        root@alpha:~# ip route
        default via 192.0.2.1 dev vmbr0 proto kernel onlink
        192.0.2.0/24 dev vmbr0 proto kernel scope link src 192.0.2.11
        198.51.100.0/24 dev vmbr1 proto kernel scope link src 198.51.100.1 linkdown
        203.0.113.0/24 dev vmbr2 proto kernel scope link src 203.0.113.1 linkdown
    expect: {fires: false}
  - name: no word of the network
    lines:
      beta: |
        Mar 14 02:20:00 beta pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
