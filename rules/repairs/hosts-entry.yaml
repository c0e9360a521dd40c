id: hosts-entry
rules: [hosts-entry-outdated]
stage: services
goal: Correct the address of {node} in /etc/hosts.
steps:
  - role: change
    when: entry.fields.problem=removed
    text: Add the line `{entry.fields.expected}` to /etc/hosts.
    on: "{node}"
    command: printf '\n%s\n' {entry.fields.expected} >> /etc/hosts
  - role: change
    when: entry.fields.problem=outdated
    text: Change line {entry.fields.number} of /etc/hosts to `{entry.fields.new_line}`.
    on: "{node}"
    command: sed -i.bak {entry.fields.number}s/{entry.fields.actual}/{entry.fields.expected}/ /etc/hosts
  - role: verify
    text: Verify the address.
    on: "{node}"
    command: hostname --ip-address
    expect: "the address of the node. Proxmox VE uses it from the next start of pve-cluster."
examples:
  - name: the node has a new address
    base: node-network
    files:
      alpha/etc/hosts: |
        127.0.0.1 localhost
        10.7.0.11 alpha.example.com alpha
    expect: {commands: ["2s/10.7.0.11/10.0.0.11/ /etc/hosts"]}
