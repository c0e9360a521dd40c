id: corosync-address
rules: [corosync-address-missing]
answers: [node-cut-off, lost-quorum, start-without-quorum, link-disconnected, lrm-dead]
subject: "{link.fields.needs}"
stage: quorum
starts: node_waits
goal: Restore the corosync address of {node}. Use the console, because the connection may drop.
cautions:
  - Do not lower the expected votes while other nodes may still be running, because a split-brain can corrupt the configuration and guest disks.
  - text: If the new address is intended, restore the old one first anyway. corosync.conf can be changed only with quorum.
    when: link.fields.problem=changed|moved
forbids: [pvecm expected]
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only a changed interface and a mistyped corosync.conf were tested. No peer had restarted corosync.
  stopped_when: the node had rejoined the cluster
steps:
  - {include: check-still-outside, when: link.fields.peer}
  - role: check
    when: link.fields.problem=moved
    text: Check the addresses of {node}, whose name now resolves to {link.fields.resolved}.
    on: "{node}"
    command: ip -br address
    expect: no interface has {link.fields.address}.
    otherwise: Stop. Check whether the other nodes are running and still have their addresses from corosync.conf.
  - {include: before-power-on}
  - role: change
    when: link.fields.problem=moved
    text: Replace {link.fields.resolved} with {link.fields.address} in /etc/network/interfaces and /etc/hosts. Restore the old address of each other node that was changed, too.
    on: "{node}"
  - role: change
    when: link.fields.problem=changed
    text: Change the address of {link.fields.iface} in [[line {link.fields.number} of ]]{link.fields.file} from {link.fields.actual} to {link.fields.address}.
    on: "{node}"
    command: sed -i {link.fields.number}s/{link.fields.actual}/{link.fields.address}/ {link.fields.file}
  - role: change
    when: link.fields.hosts_line
    text: Make the same change in line {link.fields.hosts_line} of /etc/hosts. Otherwise, the name {node} resolves to an address that the node no longer has.
    on: "{node}"
    command: sed -i {link.fields.hosts_line}s/{link.fields.actual}/{link.fields.address}/ /etc/hosts
  - role: change
    when: link.fields.problem=unassigned
    text: Add {link.fields.address} to the interface of the cluster network in /etc/network/interfaces.
    on: "{node}"
  - role: change
    when: link.fields.successor
    text: Replace {link.fields.port} with the unused NIC {link.fields.successor}. If several NICs are unused, choose the one that has the corosync cable.
    on: "{node}"
    command: sed -i s/\\b{link.fields.port}\\b/{link.fields.successor}/g {link.fields.file}
  - role: change
    when: link.fields.master
    text: In {link.fields.file}, move the `address` line of {link.fields.iface} to {link.fields.master}, or remove that port from {link.fields.master}.
    on: "{node}"
  - role: check
    when: link.fields.problem=not_applied
    unless: [link.fields.successor, link.fields.master]
    text: Check that {link.fields.iface} starts at boot and that its NIC exists.
    on: "{node}"
    command: ifquery --list; ip -br link
    expect: both lists have {link.fields.iface}.
    otherwise: Add `auto {link.fields.iface}` to {link.fields.file}, or enter the current name of the NIC there. Then repeat this check.
  - role: change
    unless: link.fields.problem=wrong_entry
    text: Apply the network configuration.
    on: "{node}"
    command: ifreload -a
    acts: [reconnect nodes]
    changes: [quorum]
  - role: check
    when: link.fields.absent_peers
    text: >-
      Check the addresses of {link.words.absent_peers}, which could not be reached at {link.fields.absent_addresses}.
      A node whose address was changed as well cannot contribute its vote.
    on: the console of each unreachable node
    command: ip -br address; hostname --ip-address
    expect: the node still has its address from corosync.conf, and its name resolves to an address of the node.
    otherwise: Restore that address in /etc/network/interfaces and /etc/hosts there, and run `ifreload -a`. If the node is down, collect from it once it is running. Then continue.
  - role: change
    when: link.fields.peer
    text: Correct the address in a copy of corosync.conf, and increment its version.
    on: "{link.fields.peer}"
    command: sed -e 's/ '{link.fields.address}'$/ '{link.fields.actual}/ -e '/config_version/s/[0-9].*/'{link.fields.new_version}/ /etc/pve/corosync.conf > /root/corosync.conf.new
  - role: check
    when: link.fields.peer
    text: Compare the copy with the original.
    on: "{link.fields.peer}"
    command: diff /etc/pve/corosync.conf /root/corosync.conf.new
    expect: only the address of {node} differs, and `config_version` is higher.
    otherwise: Stop, and collect again.
  - role: change
    when: link.fields.peer
    text: Distribute the copy to the nodes that have quorum.
    on: "{link.fields.peer}"
    command: cp /root/corosync.conf.new /etc/pve/corosync.conf
  - role: change
    when: link.fields.peer
    text: Copy the file to {node}, and restart corosync there.
    on: "{node}"
    command:
      - scp -o HostName={link.fields.peer_address} -o HostKeyAlias={link.fields.peer} -o UserKnownHostsFile=/etc/pve/nodes/{link.fields.peer}/ssh_known_hosts {link.fields.peer}:/root/corosync.conf.new /etc/corosync/corosync.conf
      - systemctl reset-failed corosync; systemctl restart corosync
    acts: [reconnect nodes]
    changes: [quorum]
  - role: change
    when: link.fields.problem=wrong_entry
    unless: link.fields.peer
    text: >-
      On a quorate node, replace {link.fields.address} with {link.fields.actual} in a copy of /etc/pve/corosync.conf, increment
      `config_version`, and move the copy into place. Copy it to /etc/corosync/ on {node}, and restart corosync there.
      If {node} has quorum over another link, stop pve-ha-lrm and pve-ha-crm there for the restart.
    acts: [reconnect nodes]
    changes: [quorum]
  # A reload refuses a new address for an existing link (corosync:exec/totemconfig.c).
  - role: protect
    when: link.fields.stale_peers
    text: >-
      Run `systemctl stop pve-ha-lrm` on every node that has quorum, and then `systemctl stop pve-ha-crm`. The guests keep running.
      Otherwise, HA can reset nodes during the next step.
  - role: change
    when: link.fields.stale_peers
    text: >-
      Restart corosync on {link.words.stale_peers}, which loaded the wrong address at startup. Do so on one node at a time, and wait for quorum each time.
      Then start pve-ha-lrm and pve-ha-crm again wherever you stopped them.
  - role: check
    when: link.fields.problem=wrong_entry
    text: Check that no other node still uses the wrong address.
    on: every other node
    command: corosync-cmapctl nodelist | grep -wF {link.fields.address}
    expect: no output.
    otherwise: Stop pve-ha-lrm on every node that has quorum, and then pve-ha-crm. Restart corosync on each node that lists the address, one at a time. Start both HA services again once all have quorum. Then repeat this check.
  - role: verify
    text: Verify the links and the quorum.
    on: "{node}"
    command: corosync-cfgtool -s; corosync-quorumtool -s
    expect: "`connected` for each running node, and `Quorate: Yes`, within 30 seconds."
    otherwise: If corosync is not running on {node}, start it. Then collect again.
  - role: verify
    when: link.fields.hosts_line
    text: Verify the address that {node} publishes to the other nodes.
    on: "{node}"
    command: cat /etc/pve/.members
    expect: "{node} is listed with {link.fields.address}."
    otherwise: Restart pve-cluster on {node}, because it reads /etc/hosts only when it starts.
  - {include: verify-pmxcfs-joined, when: link.fields.problem=wrong_entry}
  - {include: after-power-on}
examples:
  - name: the interface has another address
    base: readdressed-member
    expect: {commands: [corosync-cfgtool -s, sed -i 3s/10.0.0.11/192.0.2.11/ /etc/network/interfaces, ifreload -a], never: [/etc/hosts]}
  - name: the hosts file was changed as well
    base: readdressed-member
    files:
      alpha/etc/hosts: "127.0.0.1 localhost\n10.0.0.11 alpha.example.com alpha\n"
    expect: {commands: [sed -i 2s/10.0.0.11/192.0.2.11/ /etc/hosts, ifreload -a, /etc/pve/.members]}
  - name: the peers refused a mistyped address in their subnet
    base: three-nodes
    files:
      alpha/ip-address.txt: |
        1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN
            inet 127.0.0.1/8 scope host lo
        2: nic0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc mq state UP
            inet 192.0.2.21/24 scope global nic0
      alpha/etc/network/interfaces: |
        auto nic0
        iface nic0 inet static
            address 192.0.2.21/24
    lines:
      beta: |
        Mar 14 02:13:07 beta corosync[1532]:   [TOTEM ] new config has different address for link 0 (addr changed from 192.0.2.21 to 192.0.2.11). Internal value was NOT changed.
    expect: {commands: [corosync-cmapctl nodelist], never: [ifreload], says: [replace 192.0.2.11 with 192.0.2.21]}
