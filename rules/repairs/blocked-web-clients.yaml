id: blocked-web-clients
rules: [web-clients-blocked]
subject: "{block.fields.needs}"
stage: services
goal: Restore access to the web interface[[ of {node}]]. Use the console.
steps:
  - role: change
    when: [block.fields.problem=policy|rule, block.fields.expected]
    text: Admit the web interface and SSH from {block.fields.expected}. If that is not your own network, use the address of your workstation instead.
    on: "{node}"
    command: pvesh create /nodes/{node}/firewall/rules --type in --action ACCEPT --proto tcp --dport 22,8006 --source {block.fields.expected} --enable 1
  - role: change
    when: block.fields.problem=rule
    unless: block.fields.expected
    text: Disable the rule by putting `|` at the start of line {block.fields.number} of {block.fields.file}.
    on: "{node}"
  - role: change
    when: block.fields.problem=access_list
    text: In {block.fields.file}, add {block.fields.expected} to `ALLOW_FROM`, and set `DENY_FROM="all"` and `POLICY="allow"`.
    on: "{node}"
  - role: change
    when: block.fields.problem=access_list
    text: Restart pveproxy.
    on: "{node}"
    command: systemctl restart pveproxy
  - role: verify
    text: Open the web interface from your workstation.
    expect: the login page appears within 20 seconds.
examples:
  - name: the access list denies the last clients
    base: denied-web-clients
    expect: {commands: [restart pveproxy], says: [add 10.9.0.0/24]}
