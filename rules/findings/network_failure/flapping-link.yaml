id: flapping-link
class: network_failure
check: "Corosync link stability"
component: cluster
title: "A corosync link of {nodes} {trouble.fields.shape}"
summary: "A corosync link of {nodes}[[ (link {trouble.fields.numbers})]] went down[[ {trouble.fields.repeated} times, first]][[ at {trouble.start}]].[[ {trouble.fields.redundancy}]]"
phrases:
  trouble.fields.shape: {flapping: "flapped", link: "went down"}
  trouble.fields.redundancy:
    held: "Corosync did not report losing all links to any node at that time."
    lost: "For a time, at least one node was unreachable on all links."
    unknown: "The logs do not show whether another link stayed up."
headline:
  subject: "A corosync link of {nodes}[[ (link {trouble.fields.numbers})]]"
  says: "{trouble.fields.shape}"
  since: "has been down or unstable"
  now: "is down or unstable"
  recovered: "came up again"
  reason: "a corosync link[[ of {elsewhere}]] {trouble.fields.shape}"
criticality: high
severity_reason: "corosync needs at least one stable link to every node"
criticality_when:
  - {to: medium, because: "corosync did not report losing all links to any node", when: {state: node.network_trouble, where: {redundancy: held}, on: same, between: [trouble.start, trouble.start]}}
confidence: 0.92
course: outage
intermittent: {flaps: {above: 1}}
per: node
merge: {within: 10m, on: any}
find:
  - {as: trouble, state: node.network_trouble, where: {shape: [flapping, link], explained_by: ""}, on: same}
causes:
  - name: network
    cause: network
    prior: 1.5
    for:
      - {weight: 2.0, because: "the NIC lost its link or hung", event: [nic_link_down, bond_slave_down, nic_tx_hang, network_interface_down], on: same, between: [trouble.start - 30s, trouble.end + 5s]}
    against:
      - {weight: 2.0, because: "the node was unreachable on all links, and no line of its own shows that it kept running", state: node.network_trouble, where: {own_log: "no", redundancy: lost, shape: link}, on: same, between: [trouble.start, trouble.start]}
    decided_by: "switch port counters and `ethtool -S` of the interface"
  - name: unknown
    cause: unknown
    prior: 0.0
    decided_by: "`corosync-cfgtool -s` and the switch's log at that time"
look:
  - text: "See which link is bad now, and whether its card drops packets"
    on: "{node}"
    command: "corosync-cfgtool -n; ip -s -s link"
    expect: "`disconnected`, or numbers under `errors` or `carrier` that grow when you ask again."
hold:
  - text: "Do not take another link into maintenance while this one is bad"
press:
  - text: "Change cable, transceiver and port of that link, one after the other, until its errors stand still"
why: |
  While one link flaps the cluster lives on the other alone. The next fault then costs quorum.
not_to_confuse:
  - "A node that is being restarted: its links come and go once."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_redundancy
examples:
  - name: link 0 flaps, link 1 holds
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 2 (passive) best link: 1 (pri: 1)
        Mar 14 02:13:10 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up
        Mar 14 02:13:27 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:30 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up
        Mar 14 02:13:47 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:50 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: true}
  - name: links come up at the start
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:22 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
        Mar 14 02:00:25 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no corosync line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
