id: outage-of-guest-network
class: network_failure
title: "{guests} had no network connection"
summary: "{guests} had no network connection[[ on {node}]][[ from {outage.start}]][[ until {outage.end}]]."
check: {name: "Other network outages of guests", fallback: true}
course: outage
headline:
  subject: "{guests}"
  says: "had no network connection"
  since: "has had no network connection"
  since_many: "have had no network connection"
  now: "has no network connection"
  now_many: "have no network connection"
  recovered: "had a connection again"
criticality: high
severity_reason: "running guests could not reach the network"
confidence: 0.95
breaks: "{capability}"
find:
  - {as: outage, state: outage.guest, where: {aspect: reachable}}
guests: "{outage.fields.guests}"
impact: {effect: unreachable, text: "Without a network connection"}
diagnose:
  - text: "List the ports of the bridges[[ on {node}]]"
    on: "{node}"
    command: "bridge link"
why: |
  A guest needs its port on the bridge, and the bridge needs its uplink.
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: a port is attached again after five minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: vmbr0: port 2(tap100i0) entered disabled state
        Mar 14 02:13:07 alpha kernel: vmbr0: port 1(eno1) entered disabled state
        Mar 14 02:13:11 alpha kernel: vmbr0: port 1(eno1) entered forwarding state
        Mar 14 02:18:30 alpha kernel: vmbr0: port 2(tap100i0) entered forwarding state
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a guest is stopped and started
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: vmbr0: port 2(tap100i0) entered disabled state
        Mar 14 02:18:30 alpha kernel: vmbr0: port 2(tap100i0) entered forwarding state
    expect: {fires: false}
