id: undo-interface
stage: quorum
goal: Undo the change of {name}[[ on {node}]].
cautions:
  - text: Use the console, because the connection may drop.
    unless: is_pending
  - text: Do not lower the expected votes while other nodes may still be running, because a split-brain can corrupt the configuration and guest disks.
    when: rejoins
forbids:
  - {text: pvecm expected, when: rejoins}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only changed management and corosync addresses were tested.
  stopped_when: the node had rejoined the cluster
steps:
  - role: change
    text: Restore the previous `{key}` of {name}[[, which was {old}]].
    when: script
    on: "{node}"
    command: sed -i {script} {file}
  - role: change
    text: Add {name} again with its previous options.
    when: stanza
    on: "{node}"
    command: printf '\n%s' {stanza} '' >> {file}
  - role: change
    text: Apply the network configuration.
    when: rejoins
    on: "{node}"
    command: ifreload -a
    acts: [reconnect nodes]
    changes: [quorum]
  - role: change
    text: Apply the network configuration.
    unless: [is_pending, rejoins]
    on: "{node}"
    command: ifreload -a
  - role: verify
    text: Verify that the file matches the running state of {name}.
    on: "{node}"
    command: ifquery --check -i {file} {name}
    expect: "`pass` in every line."
  - role: verify
    text: Verify the ports of the bridge.
    when: key=bridge-ports
    unless: is_pending
    on: "{node}"
    command: bridge link
    expect: "`state forwarding` for the uplink, and for the port of each running guest."
    otherwise: If the port of a guest is missing, check that the guest can start again. Then shut it down and start it.
  - role: verify
    text: Verify the quorum.
    when: rejoins
    on: "{node}"
    command: corosync-quorumtool -s
    expect: "`Quorate: Yes` within 30 seconds."
    otherwise: If corosync is not running on {node}, start it. Then collect again.
  - {include: after-power-on, unless: is_pending}
examples:
  - name: a pending change names a missing port
    base: pending-port
    expect: {commands: ["#bridge-ports nic0#' /etc/network/interfaces.new"], never: [ifreload]}
