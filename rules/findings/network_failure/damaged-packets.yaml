id: damaged-packets
class: network_failure
check: "NIC receive errors"
title: "NIC {bad.fields.card}[[ on {node}]] had receive errors"
summary: "NIC {bad.fields.card}[[ on {node}]] counted {bad.fields.errors} receive errors and {bad.fields.packets} good packets ({bad.fields.percent}% errors). The counters do not show when the errors occurred. The usual cause is the cable, a connector or the switch port."
headline:
  subject: "NIC {bad.fields.card}[[ on {node}]]"
  says: "showed {bad.fields.percent}% receive errors"
  consequence: "The usual cause is the cable or the switch port."
  reason: "NIC {bad.fields.card}[[ on {elsewhere}]] had receive errors"
criticality: medium
severity_reason: "lost packets slow down storage and corosync traffic"
confidence: 0.9
# The counters are cumulative, so they do not show that the errors continue.
course: event
per: node
find:
  - {as: bad, state: card.damaged, on: same}
diagnose:
  - text: "Check the error counters of NIC {bad.fields.card} twice, one minute apart"
    on: "{node}"
    command: "ip -s -s link show {bad.fields.card}"
    expect: "the `errors` counter does not rise."
avoid: []
fix:
  - text: "Replace the cable of {bad.fields.card} if its errors keep rising, then try another switch port, transceiver or NIC"
    aim: restore
    follows_check: true
why: |
  Damaged packets are discarded and must be retransmitted. This slows down storage traffic and can cause corosync token
  timeouts.
not_to_confuse:
  - "Packets counted as `dropped` or `missed`, which indicate an overloaded node or unwanted traffic."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: one packet in fifty
    files:
      alpha/ip-link.txt: |
        2: eno3: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc mq state UP mode DEFAULT group default qlen 1000
            link/ether 02:00:00:00:00:03 brd ff:ff:ff:ff:ff:ff
            RX: bytes  packets  errors  dropped overrun mcast
            5000000000 5000000  100000  0       0       12
            TX: bytes  packets  errors  dropped carrier collsns
            4000000000 4000000  0       0       0       0
    expect: {fires: {nodes: [alpha]}}
  - name: ifconfig shows it
    files:
      alpha/ifconfig.txt: |
        eno3: flags=4163<UP,BROADCAST,RUNNING,MULTICAST>  mtu 1500
                ether 02:00:00:00:00:03  txqueuelen 1000  (Ethernet)
                RX packets 5000000  bytes 5000000000 (4.6 GiB)
                RX errors 100000  dropped 0  overruns 0  frame 100000
                TX packets 4000000  bytes 4000000000 (3.7 GiB)
                TX errors 0  dropped 0 overruns 0  carrier 0  collisions 0
    expect: {fires: {nodes: [alpha]}}
  - name: a few errors in months, and many dropped packets
    files:
      alpha/ip-link.txt: |
        2: eno3: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc mq state UP mode DEFAULT group default qlen 1000
            link/ether 02:00:00:00:00:03 brd ff:ff:ff:ff:ff:ff
            RX: bytes  packets  errors  dropped overrun mcast
            5000000000 5000000  14      90000   0       12
            TX: bytes  packets  errors  dropped carrier collsns
            4000000000 4000000  0       0       0       0
    expect: {fires: false}
  - name: no counters
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
