id: forward-guest-traffic
rules: [guest-traffic-not-forwarded]
subject: "{cut.fields.needs}"
starts: included
stage: services
goal: Let {node} forward the traffic of bridge {cut.fields.bridge}.
steps:
  - role: check
    text: Confirm that the guests on {cut.fields.bridge} were not isolated intentionally.
    expect: they are meant to reach the network.
    otherwise: Stop, and leave the block in place.
  - role: change
    when: cut.fields.program
    unless: cut.fields.program=nft
    text: Accept the traffic of the guests.
    on: "{node}"
    command: "{cut.fields.program} -I {cut.fields.base_chain} -i {cut.fields.bridge} -o {cut.fields.outbound} -j ACCEPT"
  - role: change
    when: cut.fields.problem=routed_filter
    unless: cut.fields.program=nft
    text: Accept the replies.
    on: "{node}"
    command: "{cut.fields.program} -I {cut.fields.base_chain} -o {cut.fields.bridge} -m conntrack --ctstate ESTABLISHED,RELATED,DNAT -j ACCEPT"
  - role: change
    when: cut.fields.program=nft
    text: Accept the traffic of the guests and the replies.
    on: "{node}"
    command: ["nft insert rule {cut.words.table} {cut.fields.base_chain} iifname {cut.fields.bridge} oifname {cut.fields.outbound} accept", "nft insert rule {cut.words.table} {cut.fields.base_chain} oifname {cut.fields.bridge} ct state established,related accept"]
    allow: {program: the collected rules show that it is installed}
  - role: change
    when: [cut.fields.firewall_bridges, cut.fields.program]
    unless: cut.fields.program=nft
    text: Accept the traffic on the bridges that the option `firewall=1` adds.
    on: "{node}"
    command: "{cut.fields.program} -I {cut.fields.base_chain} -i fwbr+ -o fwbr+ -j ACCEPT"
  - role: change
    when: [cut.fields.firewall_bridges, cut.fields.program=nft]
    text: Accept the traffic on the bridges that the option `firewall=1` adds.
    on: "{node}"
    command: nft insert rule {cut.words.table} {cut.fields.base_chain} iifname 'fwbr*' oifname 'fwbr*' accept
    allow: {program: the collected rules show that it is installed}
  - role: change
    when: cut.fields.problem=disabled
    text: Enable IP forwarding.
    on: "{node}"
    command: sysctl -w net.ipv4.ip_forward=1
  - role: change
    when: cut.fields.lacks_nat
    text: Add the NAT rule, unless your router has a route to {cut.fields.subnet}.
    on: "{node}"
    command: iptables -t nat -A POSTROUTING -s {cut.fields.subnet} -o {cut.fields.outbound} -j MASQUERADE
  - role: verify
    text: Ping your router from one of the guests.
    expect: replies.
    otherwise: Collect again, because another rule may drop the traffic too.
afterward:
  - Add the same commands as `post-up` lines to the bridge in /etc/network/interfaces, because a reboot discards them.
  - text: If you enable the Proxmox VE firewall, keep the rule for `fwbr+` below the jump to PVEFW-FORWARD. Above it, the rule bypasses the firewalls of the guests.
    when: [cut.fields.firewall_bridges, cut.fields.program=iptables-legacy]
examples:
  - name: the policy drops bridged traffic
    base: forward-policy-drop
    expect: {commands: [iptables-legacy -I FORWARD -i vmbr0 -o vmbr0 -j ACCEPT]}
