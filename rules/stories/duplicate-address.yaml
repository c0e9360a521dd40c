id: duplicate-address
title: A guest has the address of another guest or of a node
rules: [address-conflict]
hedges: true
sentences:
  - role: trigger
    text: "The option {use.fields.key} gives {use.fields.newest} the {use.fields.family} address {use.fields.address}, which {use.fields.actual} also has on {use.fields.bridge}."
    unless: use.fields.set_inside
    replaces: [guests]
  - role: trigger
    text: "{use.fields.newest} has the {use.fields.family} address {use.fields.address}, which {use.fields.actual} also has on {use.fields.bridge}."
    when: use.fields.set_inside
    replaces: [guests]
  - role: effect
    text: "Both are running at the same time, so traffic for {use.fields.address} can reach the wrong one."
  - role: unknown
    text: "Whether a VM has overridden {use.fields.address}, which only cloud-init sets. `ip address` inside the VM would show it."
    when: is_doubtful
examples:
  - name: a copy runs next to its original
    base: copied-container
    expect: {says: [gives CT 201 the IP address 10.0.0.50], never: [became unreachable]}
