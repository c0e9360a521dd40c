id: conntrack-full
class: resource_exhaustion
title: "The connection tracking table of {node} was full"
summary: "{node} dropped packets of new connections because its connection tracking table (conntrack) was full.[[ This was logged at {full.start}.]]"
course: event
intermittent: true
headline:
  says: "dropped new network connections"
  because: "the connection tracking table was full"
  reason: "the connection tracking table[[ on {elsewhere}]] was full"
check: "Full connection tracking table"
criticality: high
severity_reason: "new connections of guests, storage and the cluster can fail"
confidence: 0.97
per: node
merge: 10m
find:
  - {as: full, event: net.conntrack_full, on: same}
diagnose:
  - text: "Compare the number of tracked connections with the limit"
    on: "{node}"
    command: "sysctl net.netfilter.nf_conntrack_count net.netfilter.nf_conntrack_max"
avoid: []
fix:
  - text: "Raise `nf_conntrack_max` in the firewall options of {node}, and identify the source of the connections"
    aim: prevent
why: |
  While the connection tracking table is full, the kernel drops packets of new connections. This can affect guests,
  storage, the web interface and cluster traffic.
not_to_confuse:
  - "A firewall rule that drops packets."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pve-firewall.html
examples:
  - name: packets dropped
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: nf_conntrack: nf_conntrack: table full, dropping packet
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: neighbour table
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: neighbour: arp_cache: neighbor table overflow!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
