id: knet-checks-interface
class: misconfiguration
title: "Corosync's \"Received packet\" messages are a known bug of libknet1 {own.fields.version}, fixed in 1.30-pve2"
summary: "Corosync on {node} reported packets that arrived on {seen.fields.iface} instead of {seen.fields.expected}. libknet1 {own.fields.version} checks this too strictly where one address is on several interfaces, as in a full mesh. Version 1.30-pve2 removed the check."
check: "Symptoms of the libknet interface check bug"
component: cluster
course: fault
proof: [seen, own]
criticality: low
severity_reason: "the messages do not indicate a network fault"
confidence: 0.95
per: node
merge: {within: 30d, on: any}
find:
  - {as: seen, event: knet_other_interface, on: same}
  - {as: own, state: package.installed, where: {package: [libknet1, libknet1t64], version: {versions: ["1.29", "1.30-pve2"]}}, on: same}
diagnose:
  - text: "Check the package versions on each node"
    on: "each node"
    command: "pveversion -v | grep -E 'corosync|libknet'"
avoid:
  - text: "Do not change cables or addresses because of these messages"
fix: []
prevent:
  - text: "Upgrade libknet1 to 1.30-pve2 or later in a maintenance window, one node at a time in HA maintenance mode, and wait for quorum after each node"
    caution: "The upgrade restarts corosync. A node with an armed watchdog resets if corosync is down for 60 seconds."
why: |
  These messages can repeat every few seconds and hide important ones in the log.
not_to_confuse:
  - "A link failure, which corosync logs explicitly."
references:
  - https://git.proxmox.com/?p=kronosnet.git;a=blob;f=debian/changelog
  - https://github.com/kronosnet/kronosnet/issues/440
examples:
  - name: a full mesh after an upgrade
    lines:
      alpha: |
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] udp: Received packet from 192.0.2.13 to 192.0.2.11 on i/f eno2 when expected eno1
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 8.3.0 (running kernel: 6.8.12-8-pve)
        pve-manager: 8.3.4 (running version: 8.3.4/65224a0f9cd294a3)
        corosync: 3.1.9-pve1
        libknet1: 1.30-pve1
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: the version without the fault
    lines:
      alpha: |
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] udp: Received packet from 192.0.2.13 to 192.0.2.11 on i/f eno2 when expected eno1
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 8.4.0 (running kernel: 6.8.12-9-pve)
        pve-manager: 8.4.1 (running version: 8.4.1/2a5fa54a8503f96d)
        corosync: 3.1.9-pve1
        libknet1: 1.30-pve2
    expect: {fires: false}
  - name: no list of versions
    lines:
      alpha: |
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] udp: Received packet from 192.0.2.13 to 192.0.2.11 on i/f eno2 when expected eno1
    expect: {could_not_check: true}
