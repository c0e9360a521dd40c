id: retransmits-never-arrive
class: network_failure
component: cluster
check: "Corosync messages that no retransmit delivers"
title: "The same corosync messages were lost repeatedly, which points to an MTU problem"
summary: "Corosync[[ on {trouble.fields.reporter_names}]] kept retransmitting the same messages, such as number {trouble.fields.message}.[[ The problem was detected at {trouble.start}.]] No link or token loss was detected at first, so small packets still arrived. This is typical of a path that drops large packets.[[ Afterward, path MTU discovery was slow or found a smaller MTU on the links of {trouble.fields.suspect}.]][[ {trouble.fields.closed_by}]][[ At collection, the lowest corosync MTU on {links.node} was {links.fields.mtu} bytes ({links.fields.mtu_link}).]]"
phrases:
  trouble.fields.closed_by:
    up: "Path MTU discovery found the full MTU again by {trouble.end}."
    boot_end: "No repair of the path was detected."
    stopped: "No repair of the path was detected."
    quiet: "The retransmits continued until {trouble.end}."
    last_message: "No repair of the path was detected."
headline:
  subject: "Corosync"
  says: "kept losing the same messages"
  since: "has been losing the same messages"
  now: "keeps losing the same messages"
  consequence: "The network likely dropped large packets (MTU)[[ at {trouble.fields.suspect}]]."
  reason: "corosync kept losing messages (typical of an MTU problem[[ at {trouble.fields.suspect}]])"
criticality: high
severity_reason: "one undelivered message blocks /etc/pve on all nodes, although they keep quorum"
confidence: 0.85
course: outage
intermittent: true
per: node
merge: {within: 0s, on: any, edges: both}
find:
  - {as: trouble, state: node.network_trouble, where: {pattern: large_packets}, on: same}
  - {as: links, snapshot: link_statistics, rows: {measure: mtu}, on: same, pick: last, optional: true}
causes:
  - {name: network, cause: network, prior: 2.0, decided_by: "the result of `ping -M do -s 1472` (8972 for jumbo frames) between all nodes"}
diagnose:
  - text: "Compare the MTU of each corosync link with the MTU of its interface"
    on: "{node}"
    command: "corosync-cmapctl -m stats | grep -i mtu; ip link"
    where: {links.fields.mtu: ""}
    expect: "each link MTU is close to the MTU of its interface. A much smaller value means that a device on the path drops large packets."
avoid: []
fix:
  - text: "Set the same MTU on all NICs, bridges and switch ports that the corosync link uses[[, starting with the switch port of {trouble.fields.suspect}]]"
    aim: prevent
    urgency: again
why: |
  Heartbeats and the token are small, so links and quorum look sound. Corosync delivers messages in order, so one large
  message that never arrives blocks all later ones. /etc/pve then hangs, and HA resets every node with an armed watchdog.
not_to_confuse:
  - "An overloaded network, where the numbers in the retransmit lists keep changing."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network
examples:
  - name: one number never leaves the list
    base: three-nodes
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:23 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up
        Mar 14 02:13:40 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a 4b
        Mar 14 02:13:45 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a 4b
        Mar 14 02:13:50 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a 4b
        Mar 14 02:13:55 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a 4b
        Mar 14 02:13:58 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a 4b
        Mar 14 02:14:05 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a 4b
        Mar 14 02:14:15 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a 4b
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {count: 1}}
  - name: the numbers change
    base: three-nodes
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:23 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up
        Mar 14 02:13:40 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a
        Mar 14 02:13:45 alpha corosync[1532]:   [TOTEM ] Retransmit List: 5a
        Mar 14 02:13:50 alpha corosync[1532]:   [TOTEM ] Retransmit List: 6a
        Mar 14 02:13:55 alpha corosync[1532]:   [TOTEM ] Retransmit List: 7a
        Mar 14 02:13:58 alpha corosync[1532]:   [TOTEM ] Retransmit List: 8a
        Mar 14 02:14:05 alpha corosync[1532]:   [TOTEM ] Retransmit List: 9a
        Mar 14 02:14:15 alpha corosync[1532]:   [TOTEM ] Retransmit List: 10a
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
