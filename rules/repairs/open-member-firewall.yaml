id: open-member-firewall
rules: member-behind-firewall
stage: services
goal: Restore access to {node}.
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
  - role: change
    when: [block.fields.name=cluster.fw, block.fields.clients]
    text: In {block.fields.file}, add `IN ACCEPT -p tcp -dport {block.fields.ports} -source {block.fields.clients}` as the first line under `[RULES]`. It applies to all nodes.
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
