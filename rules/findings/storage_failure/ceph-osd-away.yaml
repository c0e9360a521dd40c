id: ceph-osd-away
class: storage_failure
title: "{node} could not reach Ceph osd.{osd.fields.osd}"
summary: "The Ceph kernel client of {node} reported osd.{osd.fields.osd} as unavailable[[ at {osd.start}]] ({osd.fields.what}). No recovery of the OSD was detected in the kernel log within 30 minutes."
course: fault
headline:
  subject: "Ceph osd.{osd.fields.osd}"
  says: "was reported unreachable"
  since: "has been reported unreachable"
  now: "is reported unreachable"
  nodes_after: by
  reason: "Ceph osd.{osd.fields.osd} was reported unreachable"
check: "Ceph OSD reachability"
component: ceph
criticality: low
severity_reason: "a replicated Ceph pool normally tolerates the loss of one OSD"
confidence: 0.8
per: node
merge: 10m
find:
  - {as: osd, event: storage.ceph_osd_away, on: same}
  - {as: back, absence: {event: storage.ceph_osd, where: {what: up, osd: "{osd.fields.osd}"}, on: same, between: [osd.start, osd.start + 30m]}, coverage: best_effort}
  - {as: planned, absence: {any: [{state: node.ended, where: {manner: clean}, on: any, between: [osd.start - 10m, osd.start + 10m]}, {state: node.unreachable, where: {manner: clean}, on: any, between: [osd.start - 10m, osd.start + 10m]}]}, coverage: best_effort}
  - {as: whole, absence: {state: storage.offline, where: {kind: [ceph, rbd, cephfs], count: {above: 2}}, on: same, between: [osd.start - 10m, osd.end + 10m]}, coverage: best_effort}
diagnose:
  - text: "List the OSDs that are down and their hosts"
    on: "any node"
    command: "timeout -k 5 20 ceph osd tree down"
    expect: "no OSD is listed."
avoid: []
fix:
  - text: "Check the service log of the OSD on its host for the reason that it is down"
    aim: restore
    while: lasting
why: |
  A replicated pool loses one replica, not data, when an OSD goes down. By default, Ceph starts to rebuild that replica
  on other OSDs after ten minutes.
not_to_confuse:
  - "The message `socket closed (con state OPEN)` on its own. Idle connections are closed routinely."
references:
  - https://docs.ceph.com/en/latest/rados/troubleshooting/troubleshooting-osd/
examples:
  - name: an OSD goes down and stays away
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: libceph: osd4 (1)198.51.100.13:6801 connect error
        Mar 14 02:13:09 alpha kernel: libceph: osd4 down
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: an idle connection is closed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: libceph: osd4 (1)198.51.100.13:6801 socket closed (con state OPEN)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
