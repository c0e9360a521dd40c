id: link-not-agreed
class: network_failure
check: "NIC link negotiation"
title: "A NIC[[ on {node}]] could not establish a link"
summary: "`ethtool`[[ on {node}]] reports no link on a NIC ({card.fields.reason})."
headline:
  subject: "A NIC[[ on {node}]]"
  says: "could not establish a link"
  now: "cannot establish a link"
  detail: "{card.fields.reason}"
  reason: "a NIC[[ on {elsewhere}]] had no link"
criticality: medium
severity_reason: "a NIC without a link carries no traffic"
confidence: 0.95
course: fault
per: node
merge: 1d
find:
  - {as: card, event: interface_link_refused, on: same}
diagnose:
  - text: "Check which NICs have a link. Run `ethtool -m` with the interface name to identify the transceiver, which both the NIC and the switch must support"
    on: "{node}"
    command: "ip -br link"
avoid: []
fix:
  - text: "Set the same speed and forward error correction (FEC) mode at both ends, then try another cable, transceiver or switch port"
    aim: restore
why: |
  High-speed NICs negotiate the link with the port at the other end. An unsupported transceiver or a mismatched FEC mode
  can prevent the link from coming up.
not_to_confuse:
  - "The reason `No cable`, which means that nothing is plugged in."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: the ends do not agree
    files:
      alpha/terminal.txt: |
        root@alpha:~# ethtool nic2
        Settings for nic2:
        	Speed: Unknown!
        	Port: Direct Attach Copper
        	Link detected: no (Link training failure, Remote side is not ready yet)
    expect: {fires: {nodes: [alpha]}}
  - name: nothing is plugged in
    files:
      alpha/terminal.txt: |
        root@alpha:~# ethtool nic2
        Settings for nic2:
        	Speed: Unknown!
        	Link detected: no (No cable)
    expect: {fires: false}
  - name: no word of the network
    lines:
      beta: |
        Mar 14 02:20:00 beta pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
