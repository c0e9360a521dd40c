id: guest-network
rules: guest-disconnected
starts: included
stage: guests
goal: Restore the network of {label}.
goal_many: Restore the network of {subjects}.
table: {Guest: guest, Node: node, Option: cut.fields.option, New value: cut.fields.new_value}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only a disconnected device and a missing address of containers on a standalone node were tested.
  stopped_when: the address had been assigned
steps:
  - role: check
    text: Confirm that nobody isolated {every_guest} intentionally, as for a restored copy or after an intrusion.
    when: cut.fields.how=link_down|alone|firewall_in|firewall_out
    expect: The guest belongs in the network.
    otherwise: Stop, and leave that guest as it is.
  - role: check
    text: Confirm that {every_guest} should use {cut.fields.candidate}, like {node}.
    when: [cut.fields.how=gateway, cut.fields.candidate]
    expect: "{cut.fields.gateway} is outdated or mistyped."
    otherwise: Stop, and bring the router {cut.fields.gateway} back instead.
  - role: check
    text: Check that nobody has edited the network device since the collection, because the next step replaces all of its properties.
    when: cut.fields.new_value
    on: "{node}"
    command: "{tool} config {vmid} | grep ^{cut.fields.option}:"
    expect: It still has the fault, and otherwise equals the value in the next step.
    otherwise: Skip to {next_step}.
    skip_past: correct-device
  - role: change
    name: correct-device
    text: Correct the network device.
    when: cut.fields.new_value
    on: "{node}"
    command: "{tool} set {vmid} --{cut.fields.option} {cut.fields.new_value}"
  - role: change
    text: Bring the router {cut.fields.gateway} back, or correct the address, gateway, bridge and VLAN tag in `{cut.fields.option}` of {every_guest}.[[ The network on {cut.fields.bridge} is {cut.fields.subnet}.]]
    when: cut.fields.how=gateway
    unless: cut.fields.new_value
  - role: change
    text: Select a bridge with an uplink for `{cut.fields.option}` of {every_guest}.
    when: cut.fields.how=alone
    unless: cut.fields.new_value
  - role: change
    text: Accept connections from the local network. Narrow this rule to the required ports later.
    when: [cut.fields.how=firewall_in, cut.fields.subnet]
    on: "{node}"
    command: pvesh create /nodes/{node}/{cut.fields.api_type}/{vmid}/firewall/rules --type in --action ACCEPT --source {cut.fields.subnet} --enable 1
  - role: change
    text: Under Firewall of {every_guest}, add a first rule that accepts the connections to its services, and enable it.
    when: cut.fields.how=firewall_in
    unless: cut.fields.subnet
  - role: change
    text: Accept outgoing connections. Narrow this rule to the required destinations later.
    when: cut.fields.how=firewall_out
    on: "{node}"
    command: pvesh create /nodes/{node}/{cut.fields.api_type}/{vmid}/firewall/rules --type out --action ACCEPT --enable 1
  - role: change
    text: Add the address to the IP filter.
    when: cut.fields.how=ip_filter
    on: "{node}"
    command: pvesh create /nodes/{node}/lxc/{vmid}/firewall/ipset/ipfilter-{cut.fields.option} --cidr {cut.fields.address}
  - role: change
    text: Make sure that a DHCP server with free addresses is running in the network of {cut.fields.bridge}[[, VLAN {cut.fields.tag}]]. Otherwise, give {every_guest} a static address[[ in {cut.fields.subnet}]].
    when: cut.fields.how=no_lease
  - role: check
    text: Check that {every_guest} still has no connection through `{cut.fields.option}`.
    when: cut.fields.how=invalid
    expect: It does not respond there.
    otherwise: Do not reboot it. Skip to {next_step}.
    skip_past: restart
  - role: change
    text: Correct the line `{cut.fields.option}` in /etc/pve/{config_dir}/{vmid}.conf. `{tool} config {vmid}` names the invalid part.
    when: cut.fields.how=invalid
  - role: check
    text: Check that the address is still missing.
    when: cut.fields.how=no_lease|no_address
    on: "{node}"
    command: pct exec {vmid} -- ip address
    expect: The interface has no `inet` line.
    otherwise: Do not reboot it. Skip to {next_step}.
    skip_past: restart
  - role: check
    text: Confirm that {every_guest} may be rebooted now.
    when: cut.fields.how=no_lease|no_address|invalid
    expect: No job is running inside that a reboot would interrupt.
    otherwise: Stop until it may be rebooted.
  - role: change
    name: restart
    text: Restart {every_guest}, which sets up the network again.
    when: cut.fields.how=no_lease|no_address|invalid
    on: "{node}"
    command: "{tool} reboot {vmid}"
  - role: verify
    text: Verify the address.
    when: cut.fields.how=no_lease|no_address
    on: "{node}"
    command: pct exec {vmid} -- ip address
    expect: The interface has an `inet` line.
    otherwise: Check the network service inside the container. A recent systemd needs the feature `nesting=1`, which weakens the isolation of a privileged container.
  - role: verify
    text: After 15 seconds, test a connection to and from {every_guest}.
    unless: cut.fields.how=no_lease|no_address
    expect: Both work.
    otherwise: Collect again.
examples:
  - name: a container has the address of a router that no longer exists
    files:
      alpha/etc/network/interfaces: "auto vmbr0\niface vmbr0 inet static\n  address 10.0.0.11/24\n  gateway 10.0.0.1\n  bridge-ports eno1\n"
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "hostname: media\nnet0: name=eth0,bridge=vmbr0,gw=10.0.0.254,ip=10.0.0.50/24\n"
      alpha/pct-list.txt: "VMID       Status     Lock         Name\n200        running                 media\n"
      alpha/commands/container-states.txt: "### [alpha] query container_states ###\n# began 2026-03-14T02:30:00+0000, limit 10 s\nvmid=200\tstatus=running\taddressed=yes\tgateway=10.0.0.254\treplies=no\n# ended 2026-03-14T02:30:00+0000, ok, exit 0\n"
    expect: {commands: ["pct set 200 --net0 name=eth0,bridge=vmbr0,gw=10.0.0.1,ip=10.0.0.50/24"]}
