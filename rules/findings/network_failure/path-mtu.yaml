id: path-mtu
class: network_failure
check: "Path MTU discovery on corosync links"
component: cluster
title: "Path MTU discovery failed on the corosync links of {nodes}"
summary: "Path MTU discovery failed on a corosync link of {nodes}.[[ The problem was detected at {trouble.start}.]][[ The interface has an MTU of {size.fields.mtu} bytes, but the peer did not acknowledge packets of that size.]][[ At collection, the lowest corosync MTU on {links.node} was {links.fields.mtu} bytes ({links.fields.mtu_link}).]]"
headline:
  says: "had path MTU errors on the cluster network"
  since: "has had path MTU errors on the cluster network"
  since_many: "have had path MTU errors on the cluster network"
  now: "has path MTU errors on the cluster network"
  now_many: "have path MTU errors on the cluster network"
  reason: "path MTU discovery failed on the cluster network[[ of {elsewhere}]]"
criticality: high
severity_reason: "corosync stalls when its large packets are dropped"
confidence: 0.9
course: fault
intermittent: true
per: node
merge: {within: 10m, on: any}
find:
  - {as: trouble, state: node.network_trouble, where: {shape: mtu, explained_by: ""}, on: same}
  - {as: size, state: node.mtu_refused, on: same, between: [trouble.start, trouble.end], optional: true}
  - {as: links, snapshot: link_statistics, rows: {measure: mtu}, on: same, pick: last, optional: true}
causes:
  - {name: network, cause: network, prior: 0.5, decided_by: "the result of `ping -M do -s 1472` (8972 for jumbo frames) in both directions"}
  - {name: configuration, cause: configuration, prior: 0.5, decided_by: "the MTU of every interface, bridge, bond, VLAN and switch port on the path"}
diagnose:
  - text: "Compare the MTU of each corosync link with the MTU of its interface"
    on: "{node}"
    command: "corosync-cmapctl -m stats | grep -i mtu; ip link"
    where: {links.fields.mtu: ""}
    expect: "each link MTU is close to the MTU of its interface. A much smaller value means that a device on the path drops large packets."
avoid: []
fix:
  - text: "Set the same MTU on all NICs, bridges and switch ports that the corosync link uses"
    aim: prevent
    urgency: again
why: |
  If a path drops large packets, a corosync link can appear to be up while large messages, such as pmxcfs updates, are
  lost. This can lead to token timeouts.
not_to_confuse:
  - "A single MTU change while a link comes up."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network
examples:
  - name: discovery gives up again and again
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: Aborting PMTUD process: Too many attempts. MTU might have changed during discovery.
        Mar 14 02:13:08 alpha corosync[1532]:   [KNET  ] pmtud: Aborting PMTUD process: Too many attempts. MTU might have changed during discovery.
        Mar 14 02:13:09 alpha corosync[1532]:   [KNET  ] pmtud: Aborting PMTUD process: Too many attempts. MTU might have changed during discovery.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the card of the node is set to larger packets than its network carries
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: 9000 bytes for host 3 link 0 but the other node is not acknowledging packets of this size.
        Mar 14 02:15:07 alpha corosync[1532]:   [KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: 9000 bytes for host 3 link 0 but the other node is not acknowledging packets of this size.
        Mar 14 02:17:07 alpha corosync[1532]:   [KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: 9000 bytes for host 3 link 0 but the other node is not acknowledging packets of this size.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the MTU is found
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:27 alpha corosync[1532]:   [KNET  ] pmtud: Global data MTU changed to: 1397
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no corosync line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
