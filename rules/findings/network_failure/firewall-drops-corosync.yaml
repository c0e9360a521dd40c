id: firewall-drops-corosync
class: network_failure
check: "Firewall rules for corosync"
component: cluster
title: "The firewall[[ on {node}]] dropped corosync traffic"
summary: "The firewall[[ on {node}]] dropped corosync packets from {drop.fields.src} to port {drop.fields.dpt}.[[ The problem was detected at {drop.start}.]] A node had corosync or NIC errors, or lacked quorum, at about the same time."
headline:
  subject: "The firewall[[ on {node}]]"
  says: "dropped corosync traffic"
  since: "has been dropping corosync traffic"
  now: "is dropping corosync traffic"
  reason: "the firewall[[ on {elsewhere}]] dropped corosync traffic"
criticality: high
severity_reason: "blocked corosync traffic can isolate a node"
criticality_when:
  - {to: catastrophic, because: "a node had no quorum at about that time", when: {state: node.inquorate, on: any, between: [drop.start - 2m, drop.end + 5m]}}
confidence: 0.9
course: outage
per: node
merge: 1h
find:
  - {as: drop, event: net.firewall_drops_corosync, where: {policy: [DROP, REJECT]}, on: same}
  - {as: trouble, state: [node.network_trouble, node.inquorate], on: any, between: [drop.start - 2m, drop.end + 5m]}
causes:
  - {name: rules, cause: configuration, prior: 1.0, decided_by: "the firewall rules and recent changes to them (`/etc/pve/firewall`, `host.fw`)"}
diagnose:
  - text: "Check the local network that the firewall detected and the active rules for corosync"
    on: "{node}"
    command: "pve-firewall localnet; iptables-save | grep -E '54(0[4-9]|1[0-2])'; nft list ruleset | grep -E '54(0[4-9]|1[0-2])'"
    expect: "the rules accept UDP ports 5405 to 5412 from the addresses of all nodes."
    allow: {program: "Proxmox VE includes iptables or nftables, depending on the version"}
avoid: []
fix:
  - text: "Allow UDP ports 5405 to 5412 in both directions between all nodes, on every corosync link"
    aim: restore
why: |
  The automatic firewall rules cover only the cluster addresses that Proxmox VE detects. Corosync traffic can be dropped
  after an address change, on an additional network, or by a custom rule.
not_to_confuse:
  - "Isolated packets from an unrelated host while the cluster is healthy."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pve-firewall.html#_ports_used_by_proxmox_ve
examples:
  - name: dropped by the host's own policy, and the peer is lost
    files:
      alpha/var/log/pve-firewall.log: |
        0 6 PVEFW-HOST-IN 14/Mar/2026:02:12:55 +0000 policy DROP: IN=vmbr1 MAC=3c:ec:ef:00:00:01:3c:ec:ef:00:00:02:08:00 SRC=192.0.2.12 DST=192.0.2.11 LEN=132 TOS=0x00 PREC=0x00 TTL=64 ID=4711 DF PROTO=UDP SPT=5405 DPT=5405 LEN=112
        0 6 PVEFW-HOST-IN 14/Mar/2026:02:13:05 +0000 policy DROP: IN=vmbr1 MAC=3c:ec:ef:00:00:01:3c:ec:ef:00:00:02:08:00 SRC=192.0.2.12 DST=192.0.2.11 LEN=132 TOS=0x00 PREC=0x00 TTL=64 ID=4712 DF PROTO=UDP SPT=5405 DPT=5405 LEN=112
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:00 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:00 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
        Mar 14 02:13:04 alpha corosync[1532]:   [TOTEM ] A processor failed, forming new configuration: token timed out (3650ms), waiting 4380ms for consensus.
        Mar 14 02:13:08 alpha corosync[1532]:   [QUORUM] Sync members[1]: 1
        Mar 14 02:13:08 alpha corosync[1532]:   [QUORUM] Sync left[1]: 2
        Mar 14 02:13:08 alpha corosync[1532]:   [TOTEM ] A new membership (1.1e) was formed. Members left: 2
        Mar 14 02:13:08 alpha corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 2
        Mar 14 02:13:08 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:08 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: catastrophic}}
  - name: a packet of a stranger while the cluster is well
    files:
      alpha/var/log/pve-firewall.log: |
        0 6 PVEFW-HOST-IN 14/Mar/2026:02:12:55 +0000 policy DROP: IN=vmbr1 MAC=3c:ec:ef:00:00:01:3c:ec:ef:00:00:02:08:00 SRC=192.0.2.99 DST=192.0.2.11 LEN=132 TOS=0x00 PREC=0x00 TTL=64 ID=4711 DF PROTO=UDP SPT=5405 DPT=5405 LEN=112
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
