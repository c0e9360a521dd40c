id: link-not-agreed
class: network_failure
check: "NIC link negotiation"
title: "A NIC[[ on {node}]] could not establish a link"
summary: "`ethtool`[[ on {node}]] reports no link on a NIC: {card.fields.reason}. Check the NIC, the cable or transceiver, and the port at the other end."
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
look:
  - text: "See which cards have a link; `ethtool -m` with a card's name tells what is plugged in, which card and switch must both accept"
    on: "{node}"
    command: "ip -br link"
hold: []
press:
  - text: "Set speed and error correction (FEC) alike at both ends; then try another cable or transceiver, and another port"
why: |
  Fast cards train their link with the other end. A plug that one of them does not know, or another FEC, ends in no link at all.
not_to_confuse:
  - "`No cable`: nothing is plugged in."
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
