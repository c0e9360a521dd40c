id: ceph-bluestore-warning
class: storage_failure
title: "Ceph warned of at least one slow BlueStore operation"
summary: "Ceph reported the warning BLUESTORE_SLOW_OP_ALERT[[ at {alert.at}]]. By default, a single operation that takes more than 5 s raises it for 24 hours. The warning does not show whether an OSD is still slow."
course: event
headline:
  subject: "Ceph"
  says: "warned of at least one slow BlueStore operation"
  consequence: "By default, this warning remains for 24 hours after the operation."
check: "Slow BlueStore operations"
component: ceph
criticality: low
severity_reason: "the warning alone does not show that guests were affected"
confidence: 0.95
per: node
merge: {within: 1d, on: any}
find:
  - as: alert
    any:
      - {event: storage.ceph_health, where: {what: {contains: "slow operations in BlueStore"}}, on: same}
      - {snapshot: ceph_status, rows: {what: {contains: ["slow operations in BlueStore", "slow operation indications in BlueStore"]}}, on: same}
diagnose:
  - text: "Check which OSDs have the warning, and compare their latency with that of the other OSDs"
    on: "any node"
    command: "timeout -k 5 20 ceph health detail; timeout -k 5 20 ceph osd perf"
    expect: "OSDs on the same type of disk have similar latencies."
avoid: []
fix: []
prevent:
  - text: "Check the SMART data, cable and controller of the OSD's disk if the warning returns for the same OSD"
why: |
  An occasional slow operation is common on hard disks and consumer SSDs under load. Repeated warnings for one OSD can be
  an early sign of a failing disk.
not_to_confuse:
  - "The warning SLOW_OPS, which counts requests that are currently waiting."
references:
  - https://docs.ceph.com/en/latest/rados/operations/health-checks/
examples:
  - name: the warning in the cluster log
    lines:
      alpha: |
        Mar 14 02:05:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 2 OSD(s) experiencing slow operations in BlueStore (BLUESTORE_SLOW_OP_ALERT)
    expect: {fires: {criticality: low}}
  - name: the warning in the health details
    files:
      alpha/ceph-health-detail.txt: |
        HEALTH_WARN 1 OSD(s) experiencing slow operations in BlueStore
        [WRN] BLUESTORE_SLOW_OP_ALERT: 1 OSD(s) experiencing slow operations in BlueStore
             osd.7 observed slow operation indications in BlueStore
    expect: {fires: {count: 1}}
  - name: requests that are waiting
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvestatd[1820]: starting server
        Mar 14 02:02:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:05:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 3 slow ops, oldest one blocked for 40 sec, osd.2 has slow ops (SLOW_OPS)
    files:
      alpha/ceph-health-detail.txt: |
        HEALTH_WARN 3 slow ops, oldest one blocked for 40 sec, osd.2 has slow ops
        [WRN] SLOW_OPS: 3 slow ops, oldest one blocked for 40 sec, osd.2 has slow ops
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      alpha: |
        Mar 14 02:14:20 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
