id: guests-without-network
class: network_failure
check: {name: "Network paths of running guests", evaluates: vlans}
title: "Bridge {cut.fields.bridge}[[ on {node}]] does not connect {guests}"
summary: "The traffic of {guests} cannot pass bridge {cut.fields.bridge}[[ on {node}]] because {cut.fields.how}.[[ The uplink carries the VLANs {cut.fields.vlans}.]]"
headline:
  subject: "{guests}"
  says: "had no connection through bridge {cut.fields.bridge}"
  since: "has had no connection through bridge {cut.fields.bridge}"
  since_many: "have had no connection through bridge {cut.fields.bridge}"
  now: "has no connection through bridge {cut.fields.bridge}"
  now_many: "have no connection through bridge {cut.fields.bridge}"
  because: "{cut.fields.how}"
  consequence: "[[{cut.fields.host} itself is unreachable too.]]"
phrases:
  cut.fields.how:
    no_bridge: "the bridge does not exist[[ on {node}]]"
    no_link: "port {cut.fields.port} has no link"
    port_down: "port {cut.fields.port} is administratively down"
    unplugged: "the guest ports were detached from it[[ by a restart of {cut.fields.restarted}]]"
    vlan: "its uplink does not carry VLAN {cut.fields.tag}"
criticality: high
severity_reason: "running guests cannot reach the network"
confidence: 0.9
course: fault
kind: state
per: node
guests: "{cut.fields.guests}"
impact: {effect: unreachable, text: "Cut off behind bridge {cut.fields.bridge}"}
find:
  - {as: cut, state: bridge.cuts_off_guests, on: same}
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Apply network changes with `ifreload -a`, because a restart of the networking service detaches running guests"
    where: {how: unplugged, restarted: {not: ""}}
  - text: "Apply network changes with `ifreload -a`, because taking bridge {cut.fields.bridge} down and up detaches running guests"
    where: {how: unplugged, recreated: "yes"}
  - text: "Add a second NIC to bridge {cut.fields.bridge} as a bond"
    where: {how: no_link}
why: |
  A guest starts and runs even if its bridge cannot forward its traffic, so no task fails and no error is logged.
not_to_confuse:
  - "A bridge or VLAN that is meant only for traffic between the guests of one node."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: the cable of the only port is unplugged
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        net0: virtio=BC:24:11:00:01:00,bridge=vmbr0
      alpha/ip-address.txt: |
        1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN group default qlen 1000
            inet 127.0.0.1/8 scope host lo
        2: eno1: <NO-CARRIER,BROADCAST,MULTICAST,UP> mtu 1500 qdisc mq master vmbr0 state DOWN group default qlen 1000
        3: vmbr0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP group default qlen 1000
        4: tap100i0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc fq_codel master vmbr0 state UNKNOWN group default qlen 1000
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the bridge of a running guest was renamed
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        net0: virtio=BC:24:11:00:01:00,bridge=vmbr1
      alpha/etc/network/interfaces: |
        auto lo
        iface lo inet loopback
        auto vmbr10
        iface vmbr10 inet manual
            bridge-ports eno1
      alpha/ip-address.txt: |
        1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN group default qlen 1000
            inet 127.0.0.1/8 scope host lo
        2: eno1: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc mq master vmbr10 state UP group default qlen 1000
        4: tap100i0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc fq_codel state UNKNOWN group default qlen 1000
        5: vmbr10: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP group default qlen 1000
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the only guest on that bridge is stopped
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        net0: virtio=BC:24:11:00:01:00,bridge=vmbr0
      alpha/ip-address.txt: |
        1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN group default qlen 1000
            inet 127.0.0.1/8 scope host lo
        2: eno1: <NO-CARRIER,BROADCAST,MULTICAST,UP> mtu 1500 qdisc mq master vmbr0 state DOWN group default qlen 1000
        3: vmbr0: <NO-CARRIER,BROADCAST,MULTICAST,UP> mtu 1500 qdisc noqueue state DOWN group default qlen 1000
    expect: {fires: false}
  - name: logs without command output
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
