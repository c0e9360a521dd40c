id: blocked-web-clients
rules: [web-clients-blocked]
subject: "{block.fields.needs}"
stage: services
goal: Restore access to the web interface[[ of {node}]]. Use the console.
goal_when:
  - when: [block.fields.problem=filter, block.fields.expected]
    text: "Allow TCP port 8006 from {block.fields.expected} in the {block.fields.owner} rules[[ of {node}]], unless the block is intended. Use the console."
tested: {extent: repair, version: Proxmox VE 9.1.7, limits: "Only LISTEN_IP and rules of pve-firewall, iptables and nftables were tested."}
steps:
  - role: check
    when: block.fields.problem=policy|rule|blacklist|access_list|listen|filter|replies|loopback|banned
    text: Confirm that the block[[ of {block.fields.expected}]] is not intended.
    expect: these connections are meant to work.
    otherwise: Stop, and leave the block in place.
  - role: check
    when: [block.fields.problem=policy|rule, block.fields.expected]
    text: Check that the rule has not been added already.
    on: "{node}"
    command: pvesh get /nodes/{node}/firewall/rules
    expect: the first rule does not accept {block.fields.expected}.
    otherwise: Skip to {next_step}.
    skip_past: add-rule
  - role: check
    when: block.fields.problem=filter|replies|loopback
    unless: [block.fields.program=nft, block.fields.owner=ufw]
    text: Check that the rules have not been added already.
    on: "{node}"
    command: "{block.fields.program} -S {block.fields.base_chain}"
    expect: the chain does not begin with the `ACCEPT` rules of the next steps.
    otherwise: Leave out each command whose rule is already there, and continue.
  - role: check
    when: [block.fields.problem=filter|replies|loopback, block.fields.program=nft]
    unless: block.fields.owner=ufw
    text: Check that the rules have not been added already.
    on: "{node}"
    command: nft list chain {block.words.table} {block.fields.base_chain}
    expect: the chain does not begin with the `accept` rules of the next steps.
    otherwise: Leave out each command whose rule is already there, and continue.
    allow: {program: the collected rules show that it is installed}
  - role: change
    name: add-rule
    when: [block.fields.problem=policy|rule, block.fields.expected]
    text: Admit the web interface[[ and {block.fields.also}]] from {block.fields.expected}. If that is not your own network, use the address of your workstation instead.
    on: "{node}"
    command: pvesh create /nodes/{node}/firewall/rules --type in --action ACCEPT --proto tcp --dport {block.fields.ports} --source {block.fields.expected} --enable 1
  - role: change
    when: block.fields.problem=rule
    unless: block.fields.expected
    text: Disable the rule by putting `|` at the start of line {block.fields.number} of {block.fields.file}.
    on: "{node}"
  - role: change
    when: block.fields.problem=blacklist
    text: Remove or narrow the entry in line {block.fields.number} of {block.fields.file}. No rule can override the blacklist.
    on: "{node}"
  - role: change
    when: block.fields.problem=access_list
    text: In {block.fields.file}, add {block.fields.expected} to `ALLOW_FROM`, and set `DENY_FROM="all"` and `POLICY="allow"`.
    on: "{node}"
  - role: change
    when: block.fields.problem=banned
    text: Lift the ban, unless the failed logins were not yours.
    on: "{node}"
    command: fail2ban-client unban {block.fields.client}
    allow: {program: the collected rules show that it is installed}
  - role: change
    when: [block.fields.problem=filter, block.fields.owner=ufw]
    text: Admit the web interface[[ and {block.fields.also}]] from {block.fields.expected}.
    on: "{node}"
    command: ufw prepend allow proto tcp from {block.fields.expected} to any port {block.fields.ports}
    allow: {program: the collected rules show that it is installed}
  - role: change
    when: block.fields.problem=filter
    unless: [block.fields.owner=ufw, block.fields.program=nft]
    text: Admit the web interface[[ and {block.fields.also}]] from {block.fields.expected}.
    on: "{node}"
    command: "{block.fields.program} -I {block.fields.base_chain} -s {block.fields.expected} -p tcp -m multiport --dports {block.fields.ports} -j ACCEPT"
  - role: change
    when: [block.fields.problem=filter, block.fields.program=nft]
    text: Admit the web interface[[ and {block.fields.also}]] from {block.fields.expected}.
    on: "{node}"
    command: nft insert rule {block.words.table} {block.fields.base_chain} ip saddr {block.fields.expected} tcp dport {block.fields.port_set} accept
    allow: {program: the collected rules show that it is installed}
  - role: change
    when: block.fields.stateless
    unless: block.fields.program=nft
    text: Accept the replies of established connections.
    on: "{node}"
    command: "{block.fields.program} -I {block.fields.base_chain} -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT"
  - role: change
    when: [block.fields.stateless, block.fields.program=nft]
    text: Accept the replies of established connections.
    on: "{node}"
    command: nft insert rule {block.words.table} {block.fields.base_chain} ct state established,related accept
    allow: {program: the collected rules show that it is installed}
  - role: change
    when: block.fields.loopback
    unless: block.fields.program=nft
    text: Accept local traffic, with which pveproxy reaches pvedaemon.
    on: "{node}"
    command: "{block.fields.program} -I {block.fields.base_chain} -s 127.0.0.1 -d 127.0.0.1 -j ACCEPT"
  - role: change
    when: [block.fields.loopback, block.fields.program=nft]
    text: Accept local traffic, with which pveproxy reaches pvedaemon.
    on: "{node}"
    command: nft insert rule {block.words.table} {block.fields.base_chain} ip saddr 127.0.0.1 ip daddr 127.0.0.1 accept
    allow: {program: the collected rules show that it is installed}
  - role: change
    when: block.fields.problem=front
    text: Fix any error that `systemctl status {block.fields.actual}` shows, and start the reverse proxy.
    on: "{node}"
    command: systemctl restart {block.fields.actual}
  - role: check
    when: block.fields.problem=new_address
    text: Confirm that the new address {block.fields.actual} is a mistake.
    expect: the node was not meant to be renumbered.
    otherwise: Stop. Enter {block.fields.actual} in /etc/hosts, and connect to it.
  - role: change
    when: block.fields.subnet=new
    text: Set {block.fields.iface} in {block.fields.file} back to {block.fields.former}, with the prefix length and the gateway of that network. Then run `ifreload -a`.
    on: "{node}"
  - role: change
    when: block.fields.subnet=same
    text: Restore the address {block.fields.former}.
    on: "{node}"
    command: ["sed -i {block.fields.number}s/{block.fields.actual}/{block.fields.former}/ {block.fields.file}", "ifreload -a"]
  - role: change
    when: block.fields.problem=listen
    text: Comment out LISTEN_IP. If a reverse proxy is meant to serve the web interface, start that instead.
    on: "{node}"
    command: sed -i.bak '/^LISTEN_IP/s/^/#/' {block.fields.file}
  - role: change
    when: block.fields.problem=access_list|listen
    text: Restart pveproxy.
    on: "{node}"
    command: systemctl restart pveproxy
  - role: change
    when: block.fields.problem=new_lease
    text: Connect to {block.fields.actual} for now. Reserve {block.fields.former} on the DHCP server, or make it the static address of {block.fields.iface} and run `ifreload -a`.
    on: "{node}"
  - role: change
    when: block.fields.problem=prefix
    text: Replace {block.fields.actual} in [[line {block.fields.number} of ]]{block.fields.file} with the prefix length of your network, and run `ifreload -a`.
    on: "{node}"
  - role: verify
    text: Open the web interface from your workstation.
    expect: the login page appears within 20 seconds.
afterward:
  - text: Also allow the connections that {node} opens itself, such as for DNS, NTP and storages.
    when: block.fields.problem=replies
  - text: Make the same change in the file or script that loads these rules at boot, such as /etc/nftables.conf or /etc/iptables/rules.v4.
    when: block.fields.owner=iptables|nftables
examples:
  - name: the access list denies the last clients
    base: denied-web-clients
    expect: {commands: [restart pveproxy], says: [add 10.9.0.0/24]}
