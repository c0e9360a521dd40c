id: ceph-packets-too-large
class: misconfiguration
title: "The Ceph network of {mtu.node} does not pass packets of MTU {mtu.fields.mtu}"
summary: "Corosync reported[[ at {mtu.start}]] that the network path from {mtu.node} to {mtu.fields.peers} does not pass packets of {mtu.fields.mtu} bytes. OSD heartbeats on that path went unanswered[[ at {silent.start}]]."
check: "OSD heartbeat failures with an MTU mismatch"
component: ceph
course: fault
headline:
  says: "exceeded the network's MTU with {mtu.fields.mtu}-byte packets"
  since: "has exceeded the network's MTU with {mtu.fields.mtu}-byte packets"
  since_many: "have exceeded the network's MTU with {mtu.fields.mtu}-byte packets"
  now: "exceeds the network's MTU with {mtu.fields.mtu}-byte packets"
  now_many: "exceed the network's MTU with {mtu.fields.mtu}-byte packets"
  consequence: "Ceph traffic between the affected nodes can stall."
  reason: "the network[[ of {elsewhere}]] dropped packets of MTU {mtu.fields.mtu}"
proof: [mtu, silent]
criticality: medium
severity_reason: "OSDs cannot communicate reliably across an MTU mismatch"
criticality_when:
  - {to: high, because: "Ceph had inactive placement groups or slow requests", when: {state: ceph.unhealthy, where: {how: [inactive, slow]}, on: any, between: [silent.start - 10m, silent.end + 10m]}}
confidence: 0.95
per: node
merge: 30m
find:
  - {as: silent, event: storage.ceph_osd_unheard, on: same}
  - {as: mtu, state: node.mtu_refused, where: {peers: {has: "{silent.fields.addr}"}}, on: same, between: [silent.start, silent.start]}
  - {as: all_up, absence: {state: node.ended, on: any, between: [silent.start - 1m, silent.start]}, coverage: best_effort}
diagnose:
  - text: "Test which packet size passes. A payload of 8972 bytes tests MTU 9000, and 1472 bytes tests MTU 1500"
    on: "{mtu.node}"
    command: "ping -M do -c 2 -s 8972 {silent.fields.addr}; ping -M do -c 2 -s 1472 {silent.fields.addr}; ip link"
    expect: "both pings receive replies. If only the second does, the network path does not pass jumbo frames."
avoid:
  - text: "Do not restart any more nodes or OSDs. Existing connections may still work, but new ones can fail"
fix:
  - text: "Allow MTU 9000 on every switch port, or set the MTU of the Ceph NICs, bonds and bridges to 1500 on all nodes, including in /etc/network/interfaces"
    aim: prevent
    while: lasting
prevent:
  - text: "Test every MTU change with `ping -M do` between all nodes, then reboot one node under supervision"
why: |
  TCP connections negotiate their packet size when they are established. An MTU mismatch therefore often appears only
  days later, when a node or an OSD restarts.
not_to_confuse:
  - "OSDs that do not respond because their node is down."
references:
  - https://docs.ceph.com/en/latest/rados/troubleshooting/troubleshooting-osd/
examples:
  - name: OSDs do not answer over a way that corosync found too narrow
    base: three-nodes
    lines:
      alpha: |
        Mar 12 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 12 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: 9000 bytes for host 3 link 0 but the other node is not acknowledging packets of this size.
        Mar 14 02:13:07 alpha ceph-osd[2027]: 2026-03-14T02:13:07.123+0100 7f0c5e2a1700 -1 osd.3 8123 heartbeat_check: no reply from 192.0.2.13:6806 osd.5 since back 2026-03-14T02:12:46.123456+0100 front 2026-03-14T02:12:46.123456+0100 (oldest deadline 2026-03-14T02:13:06.123456+0100)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the size was set back before
    base: three-nodes
    lines:
      alpha: |
        Mar 12 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 12 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: 9000 bytes for host 3 link 0 but the other node is not acknowledging packets of this size.
        Mar 12 02:43:07 alpha kernel: ixgbe 0000:41:00.0 enp65s0f0: changing MTU from 9000 to 1500
        Mar 14 02:13:07 alpha ceph-osd[2027]: 2026-03-14T02:13:07.123+0100 7f0c5e2a1700 -1 osd.3 8123 heartbeat_check: no reply from 192.0.2.13:6806 osd.5 since back 2026-03-14T02:12:46.123456+0100 front 2026-03-14T02:12:46.123456+0100 (oldest deadline 2026-03-14T02:13:06.123456+0100)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: Ceph has a network of its own
    base: three-nodes
    lines:
      alpha: |
        Mar 12 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 12 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU: 9000 bytes for host 3 link 0 but the other node is not acknowledging packets of this size.
        Mar 14 02:13:07 alpha ceph-osd[2027]: 2026-03-14T02:13:07.123+0100 7f0c5e2a1700 -1 osd.3 8123 heartbeat_check: no reply from 198.51.100.13:6806 osd.5 since back 2026-03-14T02:12:46.123456+0100 front 2026-03-14T02:12:46.123456+0100 (oldest deadline 2026-03-14T02:13:06.123456+0100)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
