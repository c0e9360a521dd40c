id: fabric-adjacency-lost
class: network_failure
check: "Lost fabric adjacencies at the time of corosync errors"
component: cluster
title: "The routed fabric[[ on {node}]] lost a neighbor when corosync lost connectivity"
summary: "FRR[[ on {node}]] lost its adjacency[[ to {lost.fields.neighbor}]][[ on interface {lost.fields.iface}]][[ at {lost.start}]][[ ({lost.fields.reason})]]. A running node lost corosync connectivity at about the same time. This is the cause if the corosync links use that fabric."
headline:
  logged: true
  subject: "The routed fabric[[ on {node}]]"
  says: "lost its adjacency[[ to {lost.fields.neighbor}]][[ on {lost.fields.iface}]]"
  reason: "the routed fabric[[ on {elsewhere}]] lost its adjacency[[ to {lost.fields.neighbor}]][[ on {lost.fields.iface}]]"
course: event
criticality: medium
severity_reason: "traffic that is routed through a lost neighbor stops unless the fabric has another path"
confidence: 0.8
per: node
merge: 10m
proof: [lost]
find:
  - {as: lost, event: net.adjacency_lost, on: same}
  # A node that is down also loses its adjacencies, so the node that was cut off must have kept running.
  # Without a link loss, OSPF notices a silent neighbor after 40 s and OpenFabric after 30 s, which is later than corosync.
  - as: cut
    any:
      - {state: node.network_trouble, where: {presence: alive, decided: "yes", explained_by: "", peers_off: {not: "yes"}, peer_may_be_down: {not: ["yes", all]}}, on: same, between: [lost.start - 45s, lost.start + 15s]}
      - all:
          - {state: node.network_trouble, where: {presence: alive, decided: "yes", explained_by: "", peers_off: {not: "yes"}, peer_may_be_down: {not: ["yes", all]}}, on: other, between: [lost.start - 45s, lost.start + 15s]}
          - {absence: {event: net.adjacency_lost, on: other, between: [lost.start - 1m, lost.start + 1m]}, coverage: best_effort}
  - {as: began, event: [knet_link_down, totem_token_lost], on: same, between: [lost.start - 45s, lost.start + 15s]}
diagnose:
  - text: "Check the FRR log for the reason, and check that the other nodes are in the routing table"
    on: "{node}"
    command: "journalctl -u frr -n 100 --no-pager; ip route"
    expect: "there is a route to the fabric address of every node."
avoid:
  - text: "Do not apply SDN changes or restart FRR while HA is active and the fabric carries the only corosync link"
fix:
  - text: "Check the cable, the MTU and the fabric settings at both ends of interface {lost.fields.iface}"
    aim: restore
prevent:
  - text: "Add a corosync link that does not depend on the fabric"
why: |
  In an SDN fabric, the nodes reach each other over routes that OpenFabric or OSPF maintains. A lost adjacency removes
  the routes through that neighbor. A silent neighbor is detected after 30 to 40 seconds by default, which is much
  longer than the token timeout of corosync.
not_to_confuse:
  - "An adjacency that ends because the neighbor crashed or was shut down."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesdn.html#pvesdn_config_fabrics
examples:
  - name: a running node loses both neighbors
    lines:
      gamma: |
        Mar 14 02:00:00 gamma corosync[1532]:   [QUORUM] Members[3]: 1 2 3
        Mar 14 02:00:01 gamma systemd[1]: Started cron.service.
        Mar 14 02:00:02 gamma pvedaemon[1700]: worker 1702 started
        Mar 14 02:13:01 gamma fabricd[880]: %ADJCHANGE: Adjacency to alpha (eno2) for level-2 changed from Up to Down, holding time expired
        Mar 14 02:13:03 gamma corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:03 gamma corosync[1532]:   [KNET  ] host: host: 1 has no active links
        Mar 14 02:13:03 gamma corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:03 gamma corosync[1532]:   [KNET  ] host: host: 2 has no active links
        Mar 14 02:13:09 gamma corosync[1532]:   [TOTEM ] A new membership (3.2c) was formed. Members left: 1 2
        Mar 14 02:13:09 gamma corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1 2
        Mar 14 02:13:09 gamma corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:09 gamma corosync[1532]:   [QUORUM] Members[1]: 3
        Mar 14 02:30:00 gamma CRON[2201]: (root) CMD (true)
      alpha: |
        Mar 14 02:00:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
        Mar 14 02:00:01 alpha systemd[1]: Started cron.service.
        Mar 14 02:00:02 alpha pvedaemon[1700]: worker 1702 started
        Mar 14 02:13:01 alpha fabricd[880]: %ADJCHANGE: Adjacency to gamma (eno3) for level-2 changed from Up to Down, holding time expired
        Mar 14 02:13:03 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down
        Mar 14 02:13:03 alpha corosync[1532]:   [KNET  ] host: host: 3 has no active links
        Mar 14 02:13:09 alpha corosync[1532]:   [TOTEM ] A new membership (1.2c) was formed. Members left: 3
        Mar 14 02:13:09 alpha corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 3
        Mar 14 02:13:09 alpha corosync[1532]:   [QUORUM] Members[2]: 1 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [gamma]}}
  - name: the neighbor may have crashed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
        Mar 14 02:00:01 alpha systemd[1]: Started cron.service.
        Mar 14 02:00:02 alpha pvedaemon[1700]: worker 1702 started
        Mar 14 02:13:03 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down
        Mar 14 02:13:03 alpha corosync[1532]:   [KNET  ] host: host: 3 has no active links
        Mar 14 02:13:09 alpha corosync[1532]:   [TOTEM ] A new membership (1.2c) was formed. Members left: 3
        Mar 14 02:13:09 alpha corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 3
        Mar 14 02:13:09 alpha corosync[1532]:   [QUORUM] Members[2]: 1 2
        Mar 14 02:13:40 alpha ospfd[880]: AdjChg: Nbr 192.0.2.13, NbrIP 198.51.100.2 (default) on eno3:198.51.100.1: Full -> Deleted (InactivityTimer)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
