id: default-route
rules: [no-route-out]
stage: quorum
goal: Restore the default route[[ of {node}]]. Use the console, because the connection may drop.
steps:
  - role: check
    when: route.fields.problem=suspect
    text: Check whether the gateway itself responds.
    on: "{node}"
    command: ping -c 3 {route.fields.gateway}; ip neigh show {route.fields.gateway}
    expect: "`FAILED` or `INCOMPLETE`."
    otherwise: Stop. Only the time service of the gateway has failed.
  - role: check
    when: route.fields.problem=silent|suspect
    text: Check which gateway a working device on the same switch and VLAN uses.
    expect: not {route.fields.gateway}, because the router was replaced, the network was renumbered or the entry is mistyped.
    otherwise: Leave the configuration as it is. Restore the router, or the cable, switch port and VLAN of {route.fields.iface}, and skip to the last step.
  - role: change
    when: route.fields.problem=silent|suspect|outside
    text: >-
      Replace {route.fields.gateway} in [[line {route.fields.number} of ]]{route.fields.file} with the address of your router.
      [[If that is outside {route.fields.subnet}, also change the address of {route.fields.iface} there and in /etc/hosts.]]
    on: "{node}"
  - role: change
    when: route.fields.problem=no_lease
    text: Restore the DHCP server, or give {route.fields.iface} a static address in {route.fields.file}.
    on: "{node}"
  - role: check
    when: route.fields.problem=no_address|no_route
    text: Check that the configuration is valid and starts {route.fields.iface} at boot.
    on: "{node}"
    command: ifquery --list; systemctl is-enabled networking
    expect: no error, a list that has {route.fields.iface}, and `enabled`.
    otherwise: Correct the reported line, add `auto {route.fields.iface}` to {route.fields.file}, or enable the service. If the commands are missing, install ifupdown2.
  - {include: before-power-on, when: route.fields.problem=no_address|no_link}
  - role: change
    when: route.fields.problem=no_link
    text: Restore the cable and the switch port of {route.fields.port}.
  - role: change
    unless: route.fields.problem=no_link
    text: Apply the network configuration.
    on: "{node}"
    command: ifreload -a
  - role: verify
    text: Verify the route and the gateway.
    on: "{node}"
    command: ip route show default; ip -6 route show default; ip neigh
    expect: a default route whose gateway is not listed as `FAILED`.
  - {include: after-power-on, when: route.fields.problem=no_address|no_link}
cautions:
  - text: Do not change an address that corosync.conf uses without changing that file too. The node would lose quorum.
    when: route.fields.clustered
examples:
  - name: the gateway does not respond
    base: node-network
    files:
      alpha/ip-neigh.txt: |
        10.0.0.1 dev vmbr0 FAILED
    expect: {commands: [ifreload -a], says: [Replace 10.0.0.1 in line 4 of /etc/network/interfaces]}
