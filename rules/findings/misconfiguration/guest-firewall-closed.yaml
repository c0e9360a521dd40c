id: guest-firewall-closed
split_from: guest-disconnected
class: misconfiguration
check: {name: "Guest firewalls without a rule for incoming connections", fallback: true}
title: "The firewall of {guests} drops all incoming connections"
summary: "The firewall of {guests} was enabled or changed recently, and has no rule that accepts incoming connections. Outgoing connections and their replies still pass."
headline:
  subject: "The firewall of {guests}"
  says: "dropped all incoming connections"
  now: "drops all incoming connections"
  consequence: "Outgoing connections still work."
criticality: medium
severity_reason: "a service that the guest offers would accept no connections"
confidence: 0.95
course: fault
kind: state
per: node
merge: {within: 1h, subjects: any}
guests: "{closed.fields.guest}"
find:
  - {as: closed, state: guest.outbound_only, on: same}
diagnose:
  - text: "Check whether other machines need to connect to {guests}"
fix:
  - text: "For each service of {guests}, add and enable a rule under Firewall that accepts its port"
    aim: prevent
why: |
  The default input policy of a guest firewall is DROP. That is right for a guest that only opens connections itself,
  such as a tunnel client, but it shuts out the clients of a server.
not_to_confuse:
  - "A firewall whose rules for incoming connections are disabled or come too late (guest-disconnected)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pve-firewall.html
examples:
  - name: the firewall of a running VM was just enabled
    base: node-with-listings
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pvedaemon[700]: <root@pam> update VM 140: -net0 virtio=BC:24:11:00:01:40,bridge=vmbr0
        Mar 14 02:10:00 alpha pvedaemon[700]: <root@pam> update VM 140: -net0 virtio=BC:24:11:00:01:40,bridge=vmbr0,firewall=1
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/140.conf: "memory: 512\nonboot: 1\nnet0: virtio=BC:24:11:00:01:40,bridge=vmbr0,firewall=1\n"
      alpha/etc/pve/firewall/cluster.fw: "[OPTIONS]\nenable: 1\n"
      alpha/etc/pve/firewall/140.fw: "[OPTIONS]\nenable: 1\n"
      alpha/qm-list.txt: "VMID NAME STATUS MEM(MB) BOOTDISK(GB) PID\n140 worker running 512 8.00 4140\n"
    expect: {fires: {nodes: [alpha]}}
  - name: the firewall is off
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "hostname: media\nnet0: name=eth0,bridge=vmbr0,firewall=1\n"
    expect: {fires: false}
  - name: no guest configuration
    base: three-nodes
    expect: {could_not_check: true}
