id: neighbour-table-full
class: resource_exhaustion
title: "The neighbor table of {node} overflowed"
summary: "The neighbor table (ARP or NDP cache) of {node} overflowed[[ at {full.start}]]."
course: event
intermittent: true
headline:
  says: "had a neighbor table (ARP cache) overflow"
  many: "had neighbor table (ARP cache) overflows"
  reason: "the neighbor table[[ on {elsewhere}]] overflowed"
check: "Neighbor table overflows"
criticality: medium
severity_reason: "connections to addresses that do not fit into the table fail"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: full, event: net.arp_overflow, on: same}
diagnose:
  - text: "Compare the number of neighbor entries with the limits"
    on: "{node}"
    command: "ip neigh | wc -l && sysctl net.ipv4.neigh.default.gc_thresh3 net.ipv6.neigh.default.gc_thresh3"
avoid: []
fix:
  - text: "Raise the three `gc_thresh` values for IPv4 and IPv6 in a file in /etc/sysctl.d, or split the network into smaller subnets"
    aim: prevent
why: |
  While the neighbor table is full, the node cannot reach addresses that have no entry in it. This can affect guests,
  storage and cluster traffic.
not_to_confuse:
  - "The connection tracking table of the firewall (`nf_conntrack`)."
references:
  - https://www.kernel.org/doc/html/latest/networking/ip-sysctl.html
examples:
  - name: too many neighbours
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: neighbour: arp_cache: neighbor table overflow!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the connection table
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: nf_conntrack: nf_conntrack: table full, dropping packet
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
