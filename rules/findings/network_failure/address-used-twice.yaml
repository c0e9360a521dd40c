id: address-used-twice
class: network_failure
check: "Duplicate IP addresses of nodes"
component: cluster
title: "Another device[[ ({taken.fields.other})]] used the IP address {taken.fields.address} of {taken.node}"
summary: "{taken.fields.how}"
phrases:
  taken.fields.how:
    shared: "Two MAC addresses responded for {taken.fields.address}, the IP address of {taken.node}.[[ The problem was detected at {taken.start}.]][[ The new MAC address was {taken.fields.other}.]] The node had corosync errors or no quorum at about that time."
    refused: "{taken.node} detected[[ at {taken.start}]] that another device[[ ({taken.fields.other})]] was using its IP address {taken.fields.address}. The node had corosync errors or no quorum at that time."
headline:
  says: "had cluster network errors"
  since: "has had cluster network errors"
  now: "has cluster network errors"
  recovered: "regained cluster network connectivity"
  because: "another device[[ ({taken.fields.other})]] used the IP address {taken.fields.address}"
  reason: "another device[[ ({taken.fields.other})]] used the IP address {taken.fields.address}[[ of {elsewhere}]]"
criticality: high
severity_reason: "traffic for the node can reach the wrong device"
confidence: 0.95
course: outage
per: node
merge: 1h
find:
  - {as: taken, state: node.address_shared, on: same}
  - as: harm
    any:
      - {state: node.network_trouble, where: {shape: [isolated, asymmetric, unknown, partition, outage, flapping, link, churn], explained_by: ""}, on: same, between: [taken.start - 1m, taken.start + 10m]}
      - {state: node.inquorate, where: {opened_by: start}, min: 60s, on: same, between: [taken.start, taken.start + 2m]}
end: harm.end
causes:
  - {name: network, cause: network, prior: 1.0, decided_by: "the switch's MAC address table, which shows the port of the other device"}
diagnose:
  - text: "Check which MAC address responds for {taken.fields.address}"
    on: "any other node"
    command: "ip neigh flush to {taken.fields.address}; ping -c 1 {taken.fields.address}; ip neigh show to {taken.fields.address}"
    expect: "the `lladdr` belongs to {taken.node}. Any other value means that another device still uses the address."
avoid:
  - text: "Do not change the IP address of {taken.node}, because corosync.conf, /etc/hosts and storage servers refer to it"
fix:
  - text: "Locate the other device in the MAC address table of the switch, then change its IP address or disconnect it"
    aim: restore
prevent:
  - text: "Exclude the node addresses from all DHCP ranges, and move corosync to a dedicated network"
why: |
  The kernel does not log duplicate IPv4 addresses, but other hosts can see the MAC address change. The usual causes are
  a new device, a cloned guest, or a DHCP range that includes the address of a node.
not_to_confuse:
  - "A single change of the MAC address, as after a NIC replacement or a change of bridge ports."
  - "Addresses that move by design, such as those of a load balancer or keepalived."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network
examples:
  - name: two cards take turns, and the node is lost
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:05 beta arpwatch[750]: changed ethernet address 192.0.2.11 0:11:32:9b:4e:71 (3c:ec:ef:7a:12:c) vmbr0
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] host: host: 1 has no active links
        Mar 14 02:13:08 beta corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:16:05 beta arpwatch[750]: flip flop 192.0.2.11 3c:ec:ef:7a:12:c (0:11:32:9b:4e:71) vmbr0
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a node starts, and its address is taken
    base: three-nodes
    lines:
      alpha: |
        Mar 14 02:06:10 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:06:23 alpha kernel: IPv6: vmbr0: IPv6 duplicate address 192.0.2.11 used by 00:11:32:9b:4e:71 detected!
        Mar 14 02:06:24 alpha systemd[1]: Starting corosync.service - Corosync Cluster Engine...
        Mar 14 02:06:25 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:06:26 alpha corosync[1532]:   [QUORUM] Sync members[1]: 1
        Mar 14 02:06:26 alpha corosync[1532]:   [TOTEM ] A new membership (1.1e) was formed. Members joined: 1
        Mar 14 02:07:01 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:40:01 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a node comes back with a new card
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:05 beta arpwatch[750]: changed ethernet address 192.0.2.11 0:11:32:9b:4e:71 (3c:ec:ef:7a:12:c) vmbr0
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] host: host: 1 has no active links
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: addresses of others take turns
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:05 beta arpwatch[750]: changed ethernet address 192.0.2.80 0:11:32:9b:4e:71 (3c:ec:ef:7a:12:c) vmbr0
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] host: host: 1 has no active links
        Mar 14 02:16:05 beta arpwatch[750]: flip flop 192.0.2.80 3c:ec:ef:7a:12:c (0:11:32:9b:4e:71) vmbr0
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
