id: ceph-osd-unheard-peers
split_from: ceph-osd-unheard
class: storage_failure
title: "Ceph osd.{osd.fields.by} could not reach OSDs on several hosts"
summary: "osd.{osd.fields.by} reported[[ at {osd.start}]] that it had received no heartbeat reply from several peers. They include osd.{osd.fields.osd} ({osd.fields.addr}) and osd.{other.fields.osd} ({other.fields.addr})."
course: event
headline:
  subject: "Ceph osd.{osd.fields.by}[[ on {node}]]"
  says: "could not reach OSDs on several hosts"
  reason: "Ceph osd.{osd.fields.by} could not reach OSDs on several hosts"
check: "Ceph OSDs that are cut off from their peers"
component: ceph
criticality: medium
severity_reason: "I/O to an isolated OSD waits until it reaches its peers or Ceph marks it as down"
confidence: 0.85
per: node
merge: 10m
find:
  - {as: osd, event: storage.ceph_osd_unheard, on: same}
  - {as: other, event: storage.ceph_osd_unheard, where: {by: "{osd.fields.by}", osd: {not: "{osd.fields.osd}"}, addr: {not: "{osd.fields.addr}"}}, on: same, between: [osd.start - 10s, osd.end + 10s], pick: first}
  - {as: planned, absence: {any: [{state: node.ended, where: {manner: [clean, unclean]}, on: any, between: [osd.start - 10m, osd.start + 10m]}, {state: node.unreachable, on: any, between: [osd.start - 10m, osd.start + 10m]}]}, coverage: best_effort}
causes:
  - name: network
    cause: network
    prior: 1.0
    for:
      - {weight: 2.0, because: "a NIC lost its link or hung", event: [nic_link_down, nic_tx_hang, bond_slave_down, bond_all_slaves_down], where: {state: {not: up}}, on: same, between: [osd.start - 2m, osd.start]}
    decided_by: "the links, MTU and firewall rules of the Ceph network"
  - {name: unknown, cause: unknown, prior: 0.2, decided_by: "the logs of the other Ceph hosts"}
diagnose:
  - text: "Check that {node} reaches the other hosts on the Ceph network"
    on: "{node}"
    command: "ping -c 3 {osd.fields.addr}; ping -c 3 {other.fields.addr}"
    expect: "no packet loss. In that case, compare the MTU of the hosts and switches, and check the firewall."
avoid:
  - text: "Do not restart OSDs on other hosts until all placement groups are `active+clean`"
fix:
  - text: "If the other hosts are unreachable, restore the connection of {node} to the Ceph network"
    aim: restore
    follows_check: true
    while: lasting
why: |
  OSDs on different hosts rarely fail at once. An OSD that misses all of them has usually lost its own network connection.
not_to_confuse:
  - "Missed heartbeats from a single host, which point to that host."
references:
  - https://docs.ceph.com/en/latest/rados/configuration/mon-osd-interaction/
examples:
  - name: peers on two hosts are silent
    lines:
      alpha: |
        Mar 14 02:13:07 alpha ceph-osd[2027]: 2026-03-14T02:13:07.123+0000 7f0c5e2a1700 -1 osd.3 8123 heartbeat_check: no reply from 198.51.100.13:6806 osd.5 ever on either front or back
        Mar 14 02:13:07 alpha ceph-osd[2027]: 2026-03-14T02:13:07.123+0000 7f0c5e2a1700 -1 osd.3 8123 heartbeat_check: no reply from 198.51.100.14:6806 osd.7 ever on either front or back
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: two peers on one host are silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha ceph-osd[2027]: 2026-03-14T02:13:07.123+0000 7f0c5e2a1700 -1 osd.3 8123 heartbeat_check: no reply from 198.51.100.13:6806 osd.5 ever on either front or back
        Mar 14 02:13:07 alpha ceph-osd[2027]: 2026-03-14T02:13:07.123+0000 7f0c5e2a1700 -1 osd.3 8123 heartbeat_check: no reply from 198.51.100.13:6806 osd.6 ever on either front or back
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
