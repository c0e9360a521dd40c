id: bond-switched-before-loss
class: network_failure
title: "Bond {switch.fields.bond}[[ on {node}]] changed its active interface just before corosync errors"
summary: "Bond {switch.fields.bond}[[ on {node}]] changed its active interface[[ to {switch.fields.iface}]][[ to {switch.fields.iface2}]][[ at {switch.start}]]. Corosync lost a link or its token within 10 seconds. The change is a possible cause if corosync uses this bond."
headline:
  logged: true
  subject: "Bond {switch.fields.bond}[[ on {node}]]"
  says: "changed its active interface[[ to {switch.fields.iface}]][[ to {switch.fields.iface2}]]"
  reason: "bond {switch.fields.bond}[[ on {elsewhere}]] changed its active interface"
check: "Bond failovers before corosync errors"
component: bond
course: event
criticality: low
severity_reason: "a bond failover can interrupt traffic for several seconds"
confidence: 0.6
per: node
merge: 10m
find:
  - {as: switch, event: net.bond_failover, on: same}
  - {as: loss, event: [knet_link_down, knet_no_active_links, totem_token_lost], on: same, between: [switch.start, switch.start + 10s]}
  - {as: known, absence: {any: [{event: bond_slave_down, where: {state: down}, on: same, between: [switch.start - 1m, switch.start + 10s]}, {event: [boot_started, corosync_started], on: same, between: [switch.start - 3m, switch.start + 10s]}]}, coverage: best_effort}
diagnose:
  - text: "Check the active interface and the `Up Delay` of bond {switch.fields.bond}"
    on: "{node}"
    command: "cat /proc/net/bonding/{switch.fields.bond}"
avoid: []
fix: []
prevent:
  - text: "Set `bond-updelay` so that the bond uses a port only after the switch forwards traffic on it"
why: |
  A switch port can report a link before it forwards traffic, for example while spanning tree converges. A bond that
  changes to such a port loses packets until then.
not_to_confuse:
  - "A bond that selects its first active interface at boot."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_bond
examples:
  - name: the link fails after the change
    lines:
      alpha: |
        Mar 14 02:13:01 alpha kernel: bond0: (slave eno2): making interface the new active one
        Mar 14 02:13:03 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
    expect: {fires: {nodes: [alpha]}}
  - name: a change without consequences
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:01 alpha kernel: bond0: (slave eno2): making interface the new active one
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
