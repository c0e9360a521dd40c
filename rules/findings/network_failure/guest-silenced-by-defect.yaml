id: guest-silenced-by-defect
class: network_failure
check: {name: "Traffic of guests with a shared address, a closed firewall or a small MTU", fallback: true}
title: "{guests} was likely unreachable because {cut.fields.how}"
summary: "The {cut.fields.direction} traffic of {guests}[[ on {node}]] fell from {cut.fields.usual} to {cut.fields.remaining} while {cut.fields.how}."
headline:
  subject: "{guests}"
  says: "was unreachable"
  many: "were unreachable"
  since: "has been unreachable"
  since_many: "have been unreachable"
  now: "is unreachable"
  now_many: "are unreachable"
  recovered: "was reachable again"
  because: "{cut.fields.how}"
  inferred: true
  lead: "[[The address was {cut.fields.address}.]]"
  consequence: "[[The {cut.fields.direction} traffic fell from {cut.fields.usual} to {cut.fields.remaining}, although nothing had stopped.]]"
phrases:
  cut.fields.how:
    address: "{cut.fields.other} was running with the same {cut.fields.family} address"
    firewall: "its firewall dropped incoming connections"
    firewall_out: "its firewall dropped outgoing connections"
    mtu: "the MTU of {cut.fields.interface} was lowered to {cut.fields.mtu}"
  cut.fields.remaining: {"": almost nothing}
criticality: high
severity_reason: "a guest that was in use had almost no traffic"
confidence: 0.9
course: outage
per: node
merge: {within: 1m, edges: both, by: [how, interface, other], subjects: any}
guests: "{cut.fields.guest}"
impact: {effect: unreachable, text: "Unreachable"}
find:
  - {as: cut, state: guest.silenced, where: {how: [address, firewall, firewall_out, mtu]}, on: same}
diagnose:
  - text: "Compare the MTU of {cut.fields.interface} with that of the other interfaces"
    where: {how: mtu}
    on: "{node}"
    command: "ip link"
    expect: "each bridge and its ports have an MTU of at least {cut.fields.guest_mtu}."
fix:
  - text: "Raise the MTU of {cut.fields.interface} to {cut.fields.guest_mtu} again, also in /etc/network/interfaces"
    where: {how: mtu}
    aim: restore
    while: lasting
    follows_check: true
prevent:
  - text: "Disable “Start at boot” for {cut.fields.other} or give it its own address, because the next boot would bring the conflict back"
    where: {at_boot: "yes"}
  - text: "Give a copy of a guest its own addresses, or disconnect its network device, before its first start"
    where: {how: address}
  - text: "Add the rules for the services of a guest before you enable its firewall"
    where: {how: [firewall, firewall_out]}
why: |
  Proxmox VE logs no error for any of these settings, and each of them can be harmless.
  The traffic of this guest ended when the setting took effect, or returned when it was corrected.
not_to_confuse:
  - "The same setting without a fall of traffic, which is only a risk (guest-network-was-at-risk)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: the MTU of the bridge is lowered and raised again
    base: vm-that-fell-silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:06:58 alpha sudo[900]:     dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu 1280
        Mar 14 02:12:01 alpha sudo[900]:     dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu 1500
        Mar 14 02:15:00 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the traffic had ended before
    base: vm-that-fell-silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:09:30 alpha sudo[900]:     dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu 1280
        Mar 14 02:14:30 alpha sudo[900]:     dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu 1500
        Mar 14 02:15:00 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: no metrics
    base: three-nodes
    expect: {could_not_check: true}
