id: duplicate-address
rules: [address-conflict]
subject: "{use.fields.newest} {use.fields.nic}"
stage: guests
goal: Give {use.fields.newest} its own {use.fields.family} address.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only two containers with one IP address were tested, with and without HA.
  stopped_when: the other guest had a new address
steps:
  - role: check
    when: use.fields.basis=suspected
    text: Check the addresses inside the VMs, which can differ from their cloud-init settings.
    expect: both {use.fields.newest} and {use.fields.actual} have {use.fields.address}.
    otherwise: Stop, because there is no conflict. Only correct the outdated `ipconfig` option.
  - role: check
    when: use.fields.owner=guest
    text: Check that {use.fields.address} belongs to {use.fields.actual}.
    expect: "{use.fields.newest} is the copy, or was given the address by mistake."
    otherwise: Stop, and give {use.fields.actual} another address instead.
  - role: check
    when: use.fields.set_inside
    text: Check the addresses inside {use.fields.users}, because at least one of them is not set in Proxmox VE.
    expect: both still have {use.fields.address}.
    otherwise: Stop, because the conflict is over.
  - role: check
    unless: use.fields.set_inside
    text: Check that {use.fields.newest} still has that address.
    on: "{node}"
    command: grep -m1 ^{use.fields.key} /etc/pve/local/*/{use.fields.vmid}.conf
    expect: the line has `{use.fields.address}`.
    otherwise: Stop. The next step would undo the correction and disconnect the guest.
  - role: check
    when: use.fields.owner=guest
    unless: use.fields.set_inside
    text: Check that {use.fields.actual} still has it too.
    on: "{node}"
    command: grep -ilw {use.fields.address} /etc/pve/nodes/*/*/*.conf
    expect: the configurations of both guests are listed.
    otherwise: Stop, because the conflict is over.
  - role: change
    when: use.fields.type=ct
    risks: lockout
    text: Disconnect {use.fields.nic} of {use.fields.newest}, which ends the conflict.
    on: "{node}"
    command: pct set {use.fields.vmid} --{use.fields.nic} {use.fields.disconnected}
  - role: change
    when: use.fields.type=vm
    risks: lockout
    text: Disconnect {use.fields.nic} of {use.fields.newest}, which ends the conflict.
    on: "{node}"
    command: qm set {use.fields.vmid} --{use.fields.nic} {use.fields.disconnected}
  - role: change
    when: use.fields.set_inside
    text: Give {use.fields.newest} an unused address where its present one is set, and then clear “Disconnect”.
  - role: change
    unless: use.fields.set_inside
    text: Give {use.fields.key} of {use.fields.newest} unused IP and MAC addresses in the web interface, and then clear “Disconnect”.
  - role: verify
    text: Connect to {use.fields.actual} several times from another machine.
    expect: every attempt succeeds once the ARP caches have expired, usually within a minute.
examples:
  - name: a copy runs next to its original
    base: copied-container
    expect: {commands: [grep -m1 ^net0, "pct set 201 --net0 name=eth0,bridge=vmbr0,ip=10.0.0.50/24,link_down=1"]}
