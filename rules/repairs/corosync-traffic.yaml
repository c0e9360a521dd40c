id: corosync-traffic
rules: [corosync-traffic-blocked]
answers: [node-cut-off, cluster-split, cluster-split-completely, one-end-unknown, firewall-drops-corosync, lost-quorum, start-without-quorum,
  link-disconnected, lrm-dead]
stage: quorum
starts: node_waits
goal: Let corosync traffic reach {node} again.
goal_many: Let corosync traffic reach {subjects} again.
table: {Node: node}
cautions:
  - Do not lower the expected votes while other nodes may still be running, because a split-brain can corrupt the configuration and guest disks.
forbids: [pvecm expected]
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only a wrong prefix length, and rules of iptables and of pve-firewall on the isolated node, were tested.
  stopped_when: the node had rejoined the cluster
steps:
  - role: check
    when: path.fields.problem=disabled|filter|peer_filter|firewall
    text: Confirm that nobody isolated {every_node} intentionally.
    expect: the block is a mistake.
    otherwise: Stop, and leave it in place.
  - {include: before-power-on}
  - role: change
    when: path.fields.problem=disabled
    text: Bring {path.fields.iface} up.
    on: "{node}"
    command: ip link set {path.fields.iface} up
    acts: [reconnect nodes]
    changes: [quorum]
  - role: change
    when: path.fields.problem=no_carrier
    text: Restore the link of {path.fields.iface}. Check the cable, the switch and its port.
    on: "{node}"
    acts: [reconnect nodes]
    changes: [quorum]
  - role: change
    when: path.fields.problem=port
    text: In /etc/network/interfaces, move the `address` line of {path.fields.iface} to {path.fields.master}, or remove that port from {path.fields.master}.
    on: "{node}"
  - role: change
    when: path.fields.problem=prefix
    text: Give {path.fields.iface} the prefix length that the other nodes use.
    on: "{node}"
    command: sed -i {path.fields.number}s,{path.fields.actual},{path.fields.expected}, {path.fields.file}
  - role: change
    when: path.fields.problem=port|prefix
    text: Apply the network configuration from the console.
    on: "{node}"
    command: ifreload -a
    acts: [reconnect nodes]
    changes: [quorum]
  - role: check
    when: path.fields.owner=pve-firewall|proxmox-firewall
    text: Check that corosync is still blocked.
    on: "{node}"
    command: corosync-cfgtool -s
    expect: "`disconnected` for a node that is running."
    otherwise: Stop, and leave the firewall on.
  - role: change
    when: path.fields.owner=proxmox-firewall
    text: Stop the nftables firewall, because its rules cannot be changed without quorum. The node and its guests are unfiltered until you start it again.
    on: "{node}"
    command: systemctl stop proxmox-firewall
    acts: [reconnect nodes]
    changes: [quorum]
  - role: change
    when: path.fields.owner=pve-firewall
    text: Stop the firewall, because its rules cannot be changed without quorum. The node and its guests are unfiltered until you start it again.
    on: "{node}"
    command: pve-firewall stop
    acts: [reconnect nodes]
    changes: [quorum]
  - role: change
    when: path.fields.problem=filter
    unless: path.fields.program=nft
    text: Admit corosync ahead of the other rules.
    on: "{node}"
    command: ["{path.fields.program} -I INPUT -s {path.fields.subnet} -p udp --dport 5405:5412 -j ACCEPT", "{path.fields.program} -I OUTPUT -d {path.fields.subnet} -p udp --dport 5405:5412 -j ACCEPT"]
    acts: [reconnect nodes]
    changes: [quorum]
  - role: change
    when: [path.fields.problem=filter, path.fields.program=nft]
    text: Admit corosync ahead of the other rules.
    on: "{node}"
    command: nft insert rule {path.words.table} {path.fields.base_chain} ip saddr {path.fields.subnet} udp dport 5405-5412 accept
    allow: {program: the collected rules show that it is installed}
    acts: [reconnect nodes]
    changes: [quorum]
  - role: change
    when: [path.fields.problem=peer_filter, path.fields.program]
    unless: path.fields.program=nft
    text: Admit {node} ahead of the other rules, on {path.fields.peers} in quick succession. A partial connection can make HA fence nodes.
    on: every other node
    command: "{path.fields.program} -I INPUT -s {path.fields.subnet} -j ACCEPT"
    acts: [reconnect nodes]
    changes: [quorum]
  - role: change
    when: [path.fields.problem=peer_filter, path.fields.program=nft]
    text: Admit {node} ahead of the other rules, on {path.fields.peers} in quick succession. A partial connection can make HA fence nodes.
    on: every other node
    command: nft insert rule {path.words.table} {path.fields.base_chain} ip saddr {path.fields.subnet} accept
    allow: {program: the collected rules show that it is installed}
    acts: [reconnect nodes]
    changes: [quorum]
  - role: change
    when: path.fields.problem=peer_filter
    unless: path.fields.program
    text: Admit {path.fields.subnet} in iptables or nftables on {path.fields.peers} in quick succession. A partial connection can make HA fence nodes.
    acts: [reconnect nodes]
    changes: [quorum]
  - {include: verify-membership}
  - role: change
    when: path.fields.owner=proxmox-firewall
    text: Admit corosync ahead of the rule in line {path.fields.number} of {path.fields.file}, and start the firewall again.
    on: "{node}"
    command: pvesh create /nodes/{node}/firewall/rules --type out --action ACCEPT --proto udp --dport 5405:5412 --dest {path.fields.subnet} --enable 1 && systemctl start proxmox-firewall
  - role: change
    when: path.fields.owner=pve-firewall
    text: Admit corosync ahead of the rule in line {path.fields.number} of {path.fields.file}, and start the firewall again.
    on: "{node}"
    command: pvesh create /nodes/{node}/firewall/rules --type out --action ACCEPT --proto udp --dport 5405:5412 --dest {path.fields.subnet} --enable 1 && pve-firewall start
  - {include: after-power-on}
afterward:
  - text: Make the same change in the file or script that loads these rules at boot, such as /etc/nftables.conf or /etc/iptables/rules.v4.
    when: path.fields.problem=filter|peer_filter
examples:
  - name: the interface was set down
    base: member-with-interface-down
    expect: {commands: [ip link set nic0 up]}
