id: nic-link-degraded
class: misconfiguration
title: "NIC {nic.fields.iface}[[ on {node}]] is running at {nic.fields.degraded}"
summary: "ethtool shows that NIC {nic.fields.iface}[[ on {node}]] has a link at {nic.fields.degraded}."
check: "NICs at 100 Mbit/s or less, or at half duplex"
course: fault
headline:
  subject: "NIC {nic.fields.iface}[[ on {node}]]"
  says: "was running at {nic.fields.degraded}"
  since: "has been running at {nic.fields.degraded}"
  now: "is running at {nic.fields.degraded}"
  consequence: "The link can delay or drop packets under load."
phrases:
  nic.fields.degraded:
    speed: "only {nic.fields.speed} Mbit/s"
    duplex: "half duplex"
    both: "only {nic.fields.speed} Mbit/s and half duplex"
criticality: medium
severity_reason: "a slow or half-duplex link can delay or drop packets under load"
confidence: 0.9
per: node
find:
  - {as: nic, snapshot: link_settings, where: {degraded: [speed, duplex, both]}, rows: {name: [speed, duplex]}, on: same}
diagnose:
  - text: "Check which link modes {nic.fields.iface} and its switch port advertise"
    on: "{node}"
    command: "ethtool {nic.fields.iface}"
    expect: "`Speed` is the highest speed that both sides support, `Duplex` is `Full`, and `Auto-negotiation` is `on`."
avoid: []
fix:
  - text: "Enable auto-negotiation on {nic.fields.iface} and its switch port, and replace the cable if the link does not improve"
    aim: prevent
    caution: "This interrupts the link. If it is the only corosync link of a node with active HA, the node can be fenced."
why: |
  A damaged cable can make a gigabit link fall back to 100 Mbit/s. Half duplex usually means that only one side
  negotiates. A single backup or migration can then saturate the link and delay corosync if it shares that link.
not_to_confuse:
  - "A link to a device that supports only 100 Mbit/s."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network_requirements
examples:
  - name: a gigabit NIC fell back
    files:
      alpha/ethtool.txt: |
        Settings for eno1:
        	Supported link modes:   100baseT/Half 100baseT/Full
        	                        1000baseT/Full
        	Speed: 100Mb/s
        	Duplex: Full
        	Link detected: yes
    expect: {fires: {nodes: [alpha]}}
  - name: an excerpt with half duplex
    files:
      alpha/ethtool.txt: |
        Settings for eno1:
        	Speed: 1000Mb/s
        	Duplex: Half
    expect: {fires: {nodes: [alpha]}}
  - name: a NIC without a link, the USB NIC of a BMC, and a NIC at its top speed
    files:
      alpha/ethtool.txt: |
        Settings for eno2:
        	Supported link modes:   1000baseT/Full
        	Speed: 10Mb/s
        	Duplex: Half
        	Link detected: no
        Settings for idrac:
        	Supported link modes:   Not reported
        	Speed: 100Mb/s
        	Duplex: Half
        	Link detected: yes
        Settings for eno3:
        	Supported link modes:   100baseT/Half 100baseT/Full
        	Speed: 100Mb/s
        	Duplex: Full
        	Link detected: yes
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
