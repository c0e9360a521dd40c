id: ceph-unreachable
class: storage_failure
title: "{node} had no connection to Ceph"
summary: "The Ceph client of {node} lost its monitor session or could not connect.[[ The problem was detected at {store.start}.]][[ {store.fields.closed_by}]][[ Message: “{store.quote}”.]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: outage
headline:
  says: "had no connection to Ceph"
  since: "has had no connection to Ceph"
  since_many: "have had no connection to Ceph"
  now: "has no connection to Ceph"
  now_many: "have no connection to Ceph"
  recovered: "reconnected to Ceph"
  reason: "the connection to Ceph[[ on {elsewhere}]] failed"
phrases:
  store.fields.closed_by:
    back: "The recovery was logged at {store.end}."
    quiet: "The last error was logged at {store.end}."
    last_message: "The last error was logged at {store.end}."
    boot_end: "No recovery was detected in the log of that boot."
impact: {effect: unknown, text: "Disk on the unreachable Ceph storage"}
check: "Repeated Ceph client connection failures"
component: ceph
criticality: high
severity_reason: "guests with disks on Ceph can hang while their node cannot reach it"
criticality_when:
  - {to: low, because: "the logged connection errors span no more than 30 s", when: {state: storage.offline, where: {brief: "yes", kind: [ceph, rbd, cephfs]}, on: same, between: [store.start, store.start]}}
confidence: 0.85
per: node
merge: 10m
find:
  - {as: store, state: storage.offline, where: {kind: [ceph, rbd, cephfs], count: {above: 2}, phase: ""}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check the Ceph status"
    on: "any node"
    command: "timeout -k 5 20 ceph -s"
    expect: "`HEALTH_OK`, with all monitors in quorum. A timeout means that the monitors are unreachable or have no quorum."
avoid:
  - text: "Do not restart OSDs or monitors until you know which daemons or networks have failed"
fix:
  - text: "Check that the Ceph monitors are running and that {node} can reach them on ports 3300 and 6789"
    aim: restore
    while: lasting
why: |
  Guests with disks on RBD can hang until their node reaches a monitor and the OSDs again.
not_to_confuse:
  - "A single lost monitor session. The client then connects to another monitor."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pveceph.html
examples:
  - name: three monitors in a minute
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: libceph: mon0 (1)192.0.2.1:6789 session lost, hunting for new mon
        Mar 14 02:13:17 alpha kernel: libceph: mon1 (1)192.0.2.2:6789 session lost, hunting for new mon
        Mar 14 02:13:27 alpha kernel: libceph: mon2 (1)192.0.2.3:6789 session lost, hunting for new mon
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: one session
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: libceph: mon0 (1)192.0.2.1:6789 session lost, hunting for new mon
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
