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
    when: link.fields.problem=changed
forbids: [pvecm expected]
steps:
  - {include: before-power-on}
  - role: change
    when: link.fields.problem=changed
    text: Change the address of {link.fields.iface} in [[line {link.fields.number} of ]]{link.fields.file} from {link.fields.actual} to {link.fields.address}.
    on: "{node}"
    command: sed -i {link.fields.number}s/{link.fields.actual}/{link.fields.address}/ {link.fields.file}
  - role: change
    when: link.fields.problem=unassigned
    text: Add {link.fields.address} to the interface of the cluster network in /etc/network/interfaces.
    on: "{node}"
  - role: check
    when: link.fields.problem=not_applied
    text: Check that {link.fields.iface} starts at boot and that its NIC exists.
    on: "{node}"
    command: ifquery --list; ip -br link
    expect: both lists have {link.fields.iface}.
    otherwise: Add `auto {link.fields.iface}` to {link.fields.file}, or enter the current name of the NIC there.
  - role: change
    unless: link.fields.problem=wrong_entry
    text: Apply the network configuration.
    on: "{node}"
    command: ifreload -a
    acts: [reconnect nodes]
    changes: [quorum]
  - role: change
    when: link.fields.problem=wrong_entry
    text: >-
      On a quorate node, replace {link.fields.address} with {link.fields.actual} in a copy of /etc/pve/corosync.conf, increment
      `config_version`, and move the copy into place. Copy it to /etc/corosync/ on {node}, and restart corosync there.
    acts: [reconnect nodes]
    changes: [quorum]
  - role: verify
    text: Verify the links and the quorum.
    on: "{node}"
    command: corosync-cfgtool -s; corosync-quorumtool -s
    expect: "`connected` for each running node, and `Quorate: Yes`, within 30 seconds."
    otherwise: If corosync is not running on {node}, start it. Then collect again.
  - {include: after-power-on}
examples:
  - name: the interface has another address
    base: readdressed-member
    expect: {commands: [sed -i 3s/10.0.0.11/192.0.2.11/ /etc/network/interfaces, ifreload -a]}
