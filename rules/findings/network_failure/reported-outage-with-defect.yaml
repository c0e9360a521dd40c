id: reported-outage-with-defect
class: network_failure
title: "{ticket.fields.label} was reported unavailable while {ticket.fields.how}"
summary: "{ticket.fields.label} was reported unavailable[[ from {ticket.start}]][[ until {ticket.end}]], while {ticket.fields.how}."
phrases:
  ticket.fields.how:
    address: "{ticket.fields.other} was running with the same {ticket.fields.family} address"
    firewall: "its firewall was set to drop incoming connections"
    firewall_out: "its firewall was set to drop outgoing connections"
    firewall_rules: "its firewall was set to drop the connections that no rule allowed"
    mtu: "the MTU of {ticket.fields.interface} was lowered to {ticket.fields.mtu}"
check: {name: "Network defects at the time of an outage given with --outage", fallback: true}
course: outage
headline:
  subject: "{ticket.fields.label}"
  says: "was reported unavailable"
  since: "has been unavailable"
  now: "is unavailable"
  recovered: "was available again"
  because: "{ticket.fields.how}"
  inferred: true
  lead: "When {guests} was reported unavailable, {ticket.fields.how}.[[ Its collected rules allow only {ticket.fields.ports}.]]"
criticality: low
severity_reason: "only the ticket shows an effect"
confidence: 0.9
find:
  - {as: ticket, state: ticket.stated, where: {how: [address, firewall, firewall_out, firewall_rules, mtu]}}
guests: "{ticket.fields.guests}"
diagnose:
  - text: "Check that {guests} and {ticket.fields.other} have different addresses before both run again"
    where: {how: address}
  - text: "Check that the firewall of {guests} has a rule for each of its services before it is enabled again"
    where: {how: [firewall, firewall_out]}
  - text: "Check that the MTU of {ticket.fields.interface} is not below that of the guests"
    where: {how: mtu}
    on: "{node}"
    command: "ip link"
fix:
  - text: "Check that /etc/pve/firewall/{vmid}.fw has a rule for each port that the users of {guests} need, and add any that is missing"
    aim: restore
    where: {how: firewall_rules}
why: |
  Each of these settings can be harmless, and no log shows its effect. It held when the users lost the guest, though.
not_to_confuse:
  - "A fault inside the guest at the same time."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
always_tells: It words a ticket, and is never listed as passed or not run.
examples:
  - name: the MTU of the bridge is lowered
    outage: "103"
    base: vm-that-fell-silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:30 alpha sudo[900]:     dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu 1400
        Mar 14 02:15:00 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the MTU of the bridge is raised
    outage: "103"
    base: vm-that-fell-silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:30 alpha sudo[900]:     dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu 9000
        Mar 14 02:15:00 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
