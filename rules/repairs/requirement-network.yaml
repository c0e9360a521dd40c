id: requirement-network
rules: requirement-unmet
when: [guest, need.fields.thing=bridge|vnet|zone|tag]
unless: need.fields.role=dormant
subject: "{guest} {need.fields.option} {need.fields.resource}"
answers: guest-start-failed
stage: guests
goal: Give `{need.fields.option}` of {label} a network that works on {node}.
goal_many: Give {every_guest} a network that works on {every_node}.
goal_when:
  - text: "Apply the pending network changes of {every_node}, which add {every_need.fields.resource}, if all of them are intended."
    when: need.fields.unapplied
  - text: "Restore {every_need.fields.resource:bridge|bridges} {every_need.fields.resource} on {every_node}, or attach {every_guest} to {every_need.fields.candidate} if that has replaced it."
    when: [need.fields.thing=bridge, need.fields.problem=missing, need.fields.candidate]
  - text: "Create {every_need.fields.resource:bridge|bridges} {every_need.fields.resource} on {every_node}, or attach {every_guest} to another bridge."
    when: [need.fields.thing=bridge, need.fields.problem=missing]
  - text: "Bring up {every_need.fields.resource:bridge|bridges} {every_need.fields.resource} on {every_node}."
    when: [need.fields.thing=bridge, need.fields.problem=inactive]
  - text: "Make {every_need.fields.resource:bridge|bridges} {every_need.fields.resource} on {every_node} VLAN aware, or remove the VLAN tag from {every_guest}."
    when: need.fields.problem=vlan_refused
  - text: "Make {every_need.fields.resource} available on {every_node} under Datacenter > SDN."
    when: need.fields.thing=vnet|zone
table: {Guest: guest, Node: node, Option: need.fields.option, New value: need.fields.new_value}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered an inactive bridge, and a missing one of an HA guest.
  stopped_when: the network device had been corrected
steps:
  - {include: check-guest-option, when: need.fields.new_value, given: {option: "{need.fields.option}", value: "{need.fields.resource}"}}
  - role: check
    text: Confirm that {need.fields.candidate} is the network that {need.fields.resource} stood for.
    when: need.fields.candidate
    expect: The guest belongs in that network.
    otherwise: Create the bridge {need.fields.resource} under System > Network of {node}, and apply the change. Then skip to {next_step}.
    skip_past: set-option
  - role: check
    text: Confirm that {every_guest} should use {need.fields.resource} without a VLAN tag.
    when: need.fields.problem=vlan_refused
    expect: The tag is not needed.
    otherwise: Enable “VLAN aware” for {need.fields.resource}, and apply the change. Then skip to {next_step}.
    skip_past: set-option
  - include: set-guest-option
    name: set-option
  - role: change
    text: Create the bridge {need.fields.resource} under System > Network of {node} and apply the change, or select an existing bridge for {every_guest}.
    when: [need.fields.thing=bridge, need.fields.problem=missing]
    unless: [need.fields.new_value, need.fields.unapplied]
  - role: change
    text: Review the pending changes under System > Network of {node}, which add {need.fields.resource}. If all of them are intended, click “Apply Configuration”.
    when: need.fields.unapplied
  - role: check
    text: Check that {need.fields.resource} is still inactive.
    when: [need.fields.thing=bridge, need.fields.problem=inactive]
    on: "{node}"
    command: ip -br link show {need.fields.resource}
    expect: The device does not exist, or its flags lack `UP`.
    otherwise: Skip to {next_step}.
    skip_past: bring-up
  - role: change
    name: bring-up
    text: Bring up {need.fields.resource}. It comes up at boot only if /etc/network/interfaces has the line `auto {need.fields.resource}`.
    when: [need.fields.thing=bridge, need.fields.problem=inactive]
    on: "{node}"
    command: ifup {need.fields.resource}
  - role: change
    text: Under Datacenter > SDN, make the zone {need.fields.resource} available on {node}.
    when: need.fields.thing=zone
  - role: check
    text: Check each node for pending network changes, because applying the SDN configuration activates them.
    when: need.fields.thing=vnet|zone
    on: every node
    command: diff -u /etc/network/interfaces /etc/network/interfaces.new
    expect: interfaces.new does not exist.
    otherwise: Revert the change under System > Network unless it is correct, because it can cut off the node. Then continue.
  - role: change
    text: Review the pending changes under Datacenter > SDN, and apply them. This reloads the network of every node.
    when: need.fields.thing=vnet|zone
  - include: verify-guest-option
examples:
  - name: a mistyped bridge
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        net0: virtio=BC:24:11:00:00:01,bridge=vmbr7,firewall=1
    expect: {commands: ["qm set 100 --net0 virtio=BC:24:11:00:00:01,bridge=vmbr0,firewall=1"], says: [Create the bridge vmbr7]}
  - name: the bridge was created, but not applied
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        net0: virtio=BC:24:11:00:00:01,bridge=vmbr7,firewall=1
      alpha/etc/network/interfaces: |
        iface lo inet loopback
        iface vmbr0 inet manual
            bridge-ports none
      alpha/etc/network/interfaces.new: |
        iface lo inet loopback
        iface vmbr0 inet manual
            bridge-ports none
        iface vmbr7 inet manual
            bridge-ports none
    expect: {says: [Review the pending changes], never: [qm set 100]}
