id: hosts-entry
rules: [hosts-entry-outdated]
stage: services
goal: Correct the address of {node} in /etc/hosts.
steps:
  - role: change
    text: Change line {entry.fields.number} of /etc/hosts to `{entry.fields.new_line}`.
    on: "{node}"
    command: sed -i.bak {entry.fields.number}c{entry.fields.new_line} /etc/hosts
  - role: verify
    text: Verify the address.
    on: "{node}"
    command: hostname --ip-address
    expect: "{entry.fields.expected}. Proxmox VE uses it from the next start of pve-cluster."
examples:
  - name: the node has a new address
    base: node-network
    files:
      alpha/etc/hosts: |
        127.0.0.1 localhost
        10.7.0.11 alpha.example.com alpha
    expect: {commands: ["2c'10.0.0.11 alpha.example.com alpha' /etc/hosts"]}
