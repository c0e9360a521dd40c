id: default-route
rules: [no-route-out]
starts: node_waits
stage: quorum
goal: Restore the network connection[[ of {node}]]. Use the console, because the connection may drop.
goal_when:
  - when: route.fields.problem=suspect
    text: Check from the console[[ of {node}]] whether the gateway responds[[, and which routes use {route.fields.tunnel}]].
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only an uplink that was set down and a second gateway were tested.
  stopped_when: the second gateway had been removed
steps:
  - role: check
    when: route.fields.problem=suspect
    text: Check whether the gateway itself responds.
    on: "{node}"
    command: ping -c 3 {route.fields.gateway}; ip neigh show {route.fields.gateway}
    expect: "`FAILED` or `INCOMPLETE`."
    otherwise: Stop. With replies, only its time service has failed. Without any, check `ip rule` and the packet filter.
  - role: check
    unless: route.fields.problem=silent|suspect
    text: Check that the failure persists, by pinging your workstation and a host behind the router from {node}.
    expect: at least one of them does not respond.
    otherwise: Stop, because these steps could cut off a working connection.
  - role: check
    when: route.fields.problem=silent|suspect
    text: Check which gateway a working device on the same switch and VLAN uses.
    expect: not {route.fields.gateway}, because the router was replaced, the network was renumbered or the entry is mistyped.
    otherwise: Leave the configuration as it is. Restore the router, or the cable, switch port and VLAN of {route.fields.iface}. Then skip to {next_step}.
    skip_past: change-guests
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
    otherwise: Correct the reported line, add `auto {route.fields.iface}` above its `iface` line in {route.fields.file}, or enable the service. If the commands are missing, install ifupdown2. Then repeat this check.
  - role: change
    when: route.fields.problem=no_auto
    text: Add the missing line. It must come before the `iface` line.
    on: "{node}"
    command: sed -i '1i auto '{route.fields.iface} {route.fields.file}
  - role: change
    when: route.fields.problem=invalid
    text: Correct the address {route.fields.actual} in [[line {route.fields.number} of ]]{route.fields.file}. /etc/hosts has the address of the node.
    on: "{node}"
  - role: change
    when: route.fields.problem=no_port
    text: Set `bridge-ports` of {route.fields.iface} in {route.fields.file}[[ (line {route.fields.number})]] to the NIC that has the cable, which is {route.fields.spare}.
    on: "{node}"
  - role: change
    when: route.fields.problem=no_gateway
    text: Add a `gateway` line with the address of your router to {route.fields.iface} in {route.fields.file}.
    on: "{node}"
  - role: check
    when: route.fields.problem=second_gateway
    text: Check that line {route.fields.number} of {route.fields.file} is unchanged.
    on: "{node}"
    command: sed -n {route.fields.number}p {route.fields.file}
    expect: the line has the gateway {route.fields.gateway}, and is not commented out.
    otherwise: Stop, and collect again. The next step would disable another gateway.
  - role: change
    when: route.fields.problem=second_gateway
    text: Comment out the gateway of {route.fields.iface}, so that the one of {route.fields.other} applies.
    on: "{node}"
    command: ["sed -i {route.fields.number}'s/.*gateway/#&/' {route.fields.file}", "ip route del default via {route.fields.gateway}"]
  - role: change
    when: route.fields.problem=wrong_address
    text: Restore the address {route.fields.expected}, which /etc/hosts has and which fits the gateway.
    on: "{node}"
    command: sed -i {route.fields.number}s/{route.fields.actual}/{route.fields.expected}/ {route.fields.file}
  - role: change
    when: route.fields.problem=unconfigured
    text: Restore {route.fields.file} from a backup, or give the management bridge its `address`[[ {route.fields.expected}]], `gateway` and `bridge-ports`[[ ({route.fields.spare})]] again.
    on: "{node}"
  - role: change
    when: route.fields.problem=no_nic
    text: Replace {route.fields.port} in {route.fields.file} with the current name of the NIC[[, which is {route.fields.spare}]].
    on: "{node}"
  - role: change
    when: route.fields.problem=vlan
    text: Undo the last edit of {route.fields.iface} in {route.fields.file}[[ (line {route.fields.number})]], or allow its VLAN as tagged on the switch port.
    on: "{node}"
  - role: change
    when: route.fields.problem=edited_port
    text: >-
      Undo the last edit of {route.fields.iface} in {route.fields.file}[[ (line {route.fields.number})]].
      [[Its port must be the NIC with the cable to your router, which may be {route.fields.spare}.]]
      If the edit is correct, check the switch port of {route.fields.port} and the router instead.
    on: "{node}"
  - {include: before-power-on, when: route.fields.extent=all}
  - role: check
    when: route.fields.address
    text: Check that line {route.fields.number} of {route.fields.file} is unchanged.
    on: "{node}"
    command: sed -n {route.fields.number}p {route.fields.file}
    expect: the line has the address {route.fields.address}, and is not commented out.
    otherwise: Stop, and collect again. The next step would disable another address.
  - role: change
    when: route.fields.address
    text: Remove the address {route.fields.address} from {route.fields.other}. Two interfaces cannot share a subnet.
    on: "{node}"
    command: ["sed -i {route.fields.number}'s/.*address/#&/' {route.fields.file}", "ip address del {route.fields.address} dev {route.fields.other}"]
  - role: change
    when: route.fields.problem=overlap
    unless: route.fields.address
    text: Remove the route, and give {route.fields.other} another subnet in the program that created it.
    on: "{node}"
    command: ip route del {route.fields.destination} dev {route.fields.other}
  - role: change
    when: route.fields.problem=diverted
    text: Route the local subnet directly. For a lasting fix, stop the VPN on {route.fields.other} from accepting that route.
    on: "{node}"
    command: ip rule add to {route.fields.subnet} lookup main priority 100
  - role: change
    when: route.fields.problem=no_ifupdown
    text: Install ifupdown2. Without a network, use its .deb file from /var/cache/apt/archives or from the installation ISO with `dpkg -i`.
    on: "{node}"
  - role: change
    when: route.fields.problem=service|no_ifupdown
    text: Enable and start the network service.
    on: "{node}"
    command: systemctl unmask networking && systemctl enable --now networking
  - role: change
    when: route.fields.problem=down
    text: Bring {route.fields.port} up.
    on: "{node}"
    command: ip link set {route.fields.port} up
  - role: change
    when: route.fields.problem=no_link
    text: Restore the cable and the switch port of {route.fields.port}. If the cable is in another NIC, enter that one in /etc/network/interfaces and run `ifreload -a`.
  - role: change
    unless: route.fields.problem=no_link|diverted
    text: Apply the network configuration.
    on: "{node}"
    command: ifreload -a
  - role: check
    when: [route.fields.detached, guests]
    text: Check that the ports of {guests} are still detached.
    on: "{node}"
    command: bridge link
    expect: no port with the ID of such a guest is on {route.fields.iface} or on one of its VLAN bridges.
    otherwise: Do not reboot a guest that is attached again. If all of them are, skip to {next_step}.
    skip_past: restart-guests
  - role: change
    name: restart-guests
    when: [route.fields.detached, guests]
    each: guest_records
    text: Restart {label}, which attaches it to the new bridge with its VLAN and firewall settings.
    on: "{node}"
    command: "{tool} reboot {vmid}"
  - role: change
    name: change-guests
    when: [route.fields.problem=silent, guests]
    each: guest_records
    text: Change the gateway of {every_guest} likewise under Network or Cloud-Init, and the address if the subnet is new. Then reboot each of these guests.
    acts: [restart guest]
    on: "{node}"
  - role: verify
    text: Verify the route and the gateway.
    on: "{node}"
    command: ip route show default; ip -6 route show default; ip neigh
    expect: a default route whose gateway is not listed as `FAILED`.
  - role: verify
    unless: route.fields.problem=no_link|diverted
    text: Verify that the running guests are attached to their bridges.
    on: "{node}"
    command: bridge link
    expect: a `tap` or `veth` port with the ID of each running guest.
    otherwise: Restart each guest whose port is missing, once you have checked that it can start again.
  - {include: after-power-on, when: route.fields.extent=all}
afterward:
  - text: If the subnet is new, also update /etc/resolv.conf, the time servers of chrony, storage servers and static addresses inside guests.
    when: route.fields.problem=silent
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
