id: nic-name-changed
class: network_failure
check: "NIC names after a boot"
title: "NIC {port.fields.port} on {node} came up as {renamed.fields.new}, which left {port.fields.iface} without its port"
summary: "The NIC at PCI address {renamed.fields.pci} on {node} was named {port.fields.port} before the boot and {renamed.fields.new} after it. The network configuration still used the old name, so the NIC was not added to {port.fields.iface}.[[ The bridge had its port again at {back.start}.]][[ One of several networks of {loss.fields.partly} was affected.]]"
headline:
  subject: "Bridge {port.fields.iface} on {node}"
  says: "came up without its port"
  since: "has been without its port"
  now: "is without its port"
  recovered: "had its port again"
  because: "NIC {port.fields.port} was renamed to {renamed.fields.new} at boot"
  lead: "[[The name changed with the first boot of kernel {loss.fields.new_kernel}. ]]The network configuration still used the name {port.fields.port}."
  reason: "NIC {port.fields.port}[[ on {elsewhere}]] was renamed to {renamed.fields.new} at boot"
criticality: high
severity_reason: "the node and its guests cannot reach the network through a bridge without its port"
confidence: 0.97
course: outage
per: node
guests: "{loss.fields.guests}"
impact: {effect: unreachable, text: "Cut off behind bridge {port.fields.iface}"}
find:
  - {as: port, event: net.ifreload_error, where: {port: {not: ""}}, on: same}
  # The PCI address shows that the old and the new name belong to the same NIC.
  - as: before
    any:
      - {event: [nic_link_up, nic_link_down], where: {ifname: "{port.fields.port}"}, on: same, between: [port.start - 90d, port.start], pick: last}
      - {event: change.iface_renamed, where: {new: "{port.fields.port}"}, on: same, between: [port.start - 90d, port.start], pick: last}
  - {as: renamed, event: change.iface_renamed, where: {pci: "{before.fields.pci}", new: {not: "{port.fields.port}"}}, on: same, between: [port.start - 10m, port.start], pick: last}
  - {as: back, event: bridge_port_state, where: {bridge: "{port.fields.iface}", ifname: ["{renamed.fields.new}", "{port.fields.port}"], state: forwarding}, on: same, between: [port.start, port.start + 90d], optional: true}
  - {as: loss, state: bridge.without_port, where: {bridge: "{port.fields.iface}"}, on: same, between: [port.start, port.start], optional: true}
end: back.start
proof: [renamed, port, before]
diagnose:
  - text: "Check that /etc/network/interfaces on {node} uses the current name of the NIC, or the next reboot repeats the outage"
    on: "{node}"
    command: "ip -br link; grep -n bridge.ports /etc/network/interfaces"
    expect: "the port of {port.fields.iface} is an interface that exists. If the file still names {port.fields.port} and the NIC is {renamed.fields.new}, correct the file."
    urgency: doubtful
avoid: []
fix:
  - text: "Replace {port.fields.port} with {renamed.fields.new} in /etc/network/interfaces on {node}, and apply the change"
    aim: restore
    on: "{node}"
    command: "ifreload -a"
    caution: "This can interrupt the network connections of {node}, so run it from the console."
    while: lasting
prevent:
  - text: "Pin the NIC names to their MAC addresses with systemd link files on every node, so that an update cannot change them"
why: |
  The name of a NIC depends on the kernel, its driver, systemd, the firmware and the PCI layout. An update or a hardware
  change can therefore rename it at the next boot. A bridge that still lists the old name comes up without that port.
not_to_confuse:
  - "The renaming from eth0 to the usual name, which happens at every boot."
  - "A NIC that is missing because it failed or its driver was not loaded."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#network_override_device_names
examples:
  - name: the NIC has another name after a reboot and is added to the bridge later
    lines:
      alpha: |
        Mar 14 01:58:00 alpha kernel: i40e 0000:65:00.0 ens2f0: NIC Link is Down
        Mar 14 02:00:05 alpha kernel: i40e 0000:65:00.0 ens2f0np0: renamed from eth2
        Mar 14 02:00:12 alpha networking[811]: error: vmbr1: bridge port ens2f0 does not exist
        Mar 14 02:40:00 alpha kernel: vmbr1: port 1(ens2f0np0) entered forwarding state
        Mar 14 02:50:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: only the previous boot shows the old name
    lines:
      alpha: |
        Mar 10 08:00:05 alpha kernel: i40e 0000:65:00.0 ens2f0: renamed from eth2
        Mar 14 02:00:05 alpha kernel: i40e 0000:65:00.0 ens2f0np0: renamed from eth2
        Mar 14 02:00:12 alpha networking[811]: error: vmbr1: bridge port ens2f0 does not exist
        Mar 14 02:50:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the NIC is missing, and another one gets its usual name
    lines:
      alpha: |
        Mar 14 01:58:00 alpha kernel: i40e 0000:65:00.0 ens2f0: NIC Link is Down
        Mar 14 02:00:05 alpha kernel: igb 0000:03:00.0 eno1: renamed from eth0
        Mar 14 02:00:12 alpha networking[811]: error: vmbr1: bridge port ens2f0 does not exist
        Mar 14 02:50:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
