id: open-member-firewall
rules: member-behind-firewall
stage: services
goal: Restore access to {node}.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered a rule in host.fw and a security group, but neither the IP set `blacklist` nor proxmox-firewall.
steps:
  - role: check
    text: Check that the block in line {block.fields.number} is still there and is not intended.
    on: "{block.fields.source}"
    command: grep -n . {block.fields.file}
    expect: no rule above that line admits your network. Look for a mistyped address.
    otherwise: Stop, and leave the rules as they are.
  # The API passes a request for the rules of a node on to that node, which is blocked. The file is shared.
  - role: change
    when: [block.fields.name=host.fw, block.fields.clients]
    text: Admit {block.fields.clients} ahead of the other rules. {node} applies the file within 10 seconds.
    on: "{block.fields.source}"
    command: sed -i '/^.RULES/Ia IN ACCEPT -p tcp -dport '{block.fields.ports}' -source '{block.fields.clients} {block.fields.file}
  # The rules of host.fw come first, and may use a security group that cluster.fw defines (pve-firewall:src/PVE/Firewall.pm).
  - role: change
    when: [block.fields.name=cluster.fw, block.fields.clients]
    text: >-
      In /etc/pve/nodes/{node}/host.fw, add `IN ACCEPT -p tcp -dport {block.fields.ports} -source {block.fields.clients}` as the first line under `[RULES]`.
      Create the file or that section if it is missing. Repeat this for any other node that is blocked.
    on: "{block.fields.source}"
  - role: change
    unless: block.fields.clients
    text: Remove the other nodes from the IP set `blacklist` in line {block.fields.number} of {block.fields.file}. No rule can override it.
    on: "{block.fields.source}"
  - role: verify
    text: Log in to {node} through SSH again.
    expect: the login succeeds.
    otherwise: Run `pve-firewall status` and `pve-firewall compile` on its console, which show why the rules were not applied.
examples:
  - name: a rule of the node drops SSH
    base: member-behind-firewall
    expect: {commands: [/etc/pve/nodes/gamma/host.fw], says: ["Admit 192.0.2.11,192.0.2.12 ahead"]}
  - name: the node uses a security group that drops SSH
    base: member-behind-firewall
    files:
      alpha/etc/pve/firewall/cluster.fw: "[OPTIONS]\nenable: 1\n[group lockdown]\nIN DROP -p tcp -dport 22\n"
      alpha/etc/pve/nodes/gamma/host.fw: "[RULES]\nGROUP lockdown\n"
    expect: {says: [/etc/pve/nodes/gamma/host.fw, "-dport 22 -source 192.0.2.11,192.0.2.12"]}
