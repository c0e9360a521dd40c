id: guest-network-was-at-risk
class: misconfiguration
check: {name: "Earlier address conflicts and lowered MTUs", fallback: true}
title: "{guests} ran {risk.fields.how}"
summary: "{guests}[[ on {node}]] ran {risk.fields.how}[[ from {risk.start}]][[ until {risk.end}]]. The bundle does not show whether that affected any client."
phrases:
  risk.fields.how:
    address: "with the same {risk.fields.family} address as {risk.fields.other}, {risk.fields.address},"
    firewall_out: "with a firewall that dropped its own outgoing connections"
    mtu: "behind {risk.fields.interface} with an MTU of only {risk.fields.mtu}"
criticality: low
severity_reason: "some connections to the guest may have failed"
confidence: 0.95
course: outage
per: node
merge: {within: 1d, by: [how, interface, address], subjects: any}
guests: "{risk.fields.guest}"
find:
  - {as: risk, state: guest.exposed, where: {how: [address, firewall_out, mtu], basis: shown}, on: same}
prevent:
  - text: "If {guests} has to open connections, as for DNS or updates, add outgoing rules for them to its firewall"
    where: {how: firewall_out}
  - text: "Give a copy of a guest its own addresses, or disconnect its network device, before its first start"
    where: {how: address}
  - text: "Keep the MTU of {risk.fields.interface} at {risk.fields.guest_mtu} or more, or lower that of the guests too"
    where: {how: mtu}
why: |
  With a shared address, the router sends the clients to whichever guest replied last.
  A bridge drops frames that exceed its MTU, so small requests still work while large replies stall.
not_to_confuse:
  - "An address conflict that lasts (address-conflict)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
examples:
  - name: the MTU is lowered while the traffic continues
    base: vm-that-fell-silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:00 alpha sudo[900]:     dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu 1400
        Mar 14 02:04:00 alpha sudo[900]:     dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu 1500
        Mar 14 02:15:00 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the MTU is raised
    base: vm-that-fell-silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:00 alpha sudo[900]:     dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu 9000
        Mar 14 02:04:00 alpha sudo[900]:     dana : TTY=pts/0 ; PWD=/home/dana ; USER=root ; COMMAND=/usr/sbin/ip link set vmbr0 mtu 1500
        Mar 14 02:15:00 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
