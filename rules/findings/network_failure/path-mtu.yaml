id: path-mtu
class: network_failure
check: "Path MTU discovery on corosync links"
component: cluster
title: "Path MTU discovery failed on the corosync links of {nodes}"
summary: "Path MTU discovery failed on a corosync link of {nodes}[[, starting at {trouble.start}]]. If only small packets pass, the link appears to be up while cluster traffic stalls.[[ The interface has an MTU of {size.fields.mtu} bytes, but the peer did not acknowledge packets of that size.]]"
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
causes:
  - {name: network, cause: network, prior: 0.5, decided_by: "`ping -M do -s 1472` (or 8972) along the path in both directions"}
  - {name: configuration, cause: configuration, prior: 0.5, decided_by: "MTU of every interface, bridge, bond, VLAN and switch port on the path"}
look:
  - text: "See the packet size that corosync found for each link, and the one that each card is set to"
    on: "{node}"
    command: "corosync-cmapctl -m stats | grep -i mtu; ip link"
    expect: "All links near the size of their card. A much smaller one: something on the path passes small packets only."
hold: []
press:
  - text: "Set one packet size (MTU) on all cards, bridges and switch ports of the link"
    haste: again
why: |
  Corosync's big messages (cluster file system updates) then never arrive, and the token is lost although every link is up.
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
