id: ceph-clocks-apart
class: misconfiguration
title: "Ceph reports clock skew between its monitors[[ ({skew.fields.who})]]"
summary: "Ceph reported clock skew between its monitors[[ at {skew.start}]]: “{skew.fields.detail}”."
check:
  name: "Unresolved clock skew between Ceph monitors"
  denied_by_classes: [clock_jump]
component: ceph
course: fault
headline:
  subject: "Ceph"
  says: "reported clock skew[[ on {skew.fields.who}]]"
  since: "has reported clock skew[[ on {skew.fields.who}]]"
  now: "reports clock skew[[ on {skew.fields.who}]]"
  consequence: "A larger skew can cost the Ceph monitors their quorum."
criticality: medium
severity_reason: "Ceph monitors need synchronized clocks to keep their quorum"
confidence: 0.95
per: node
merge: {within: 1d, on: any, edges: gap}
find:
  - {as: skew, state: ceph.skewed, where: {closed_by: ""}, on: same}
diagnose:
  - text: "Check the clock skew of the monitors and the time source of each node"
    on: "every node"
    command: "timeout -k 5 20 ceph time-sync-status; chronyc tracking"
    expect: "the `skew` of every monitor is below 0.05 seconds."
avoid:
  - text: "Do not step the clock of a node where HA is active. A forward step of one minute can trigger its watchdog"
    forbids: ["chronyc makestep"]
fix: []
prevent:
  - text: "Configure the same time servers on all nodes, and check that they are reachable"
why: |
  Ceph monitors grant each other short leases based on their own clocks. With too much skew, monitors drop out of the
  quorum, and Ceph blocks I/O if no majority remains.
not_to_confuse:
  - "A node that has just booted. The warning clears within minutes, once its clock is synchronized."
references:
  - https://docs.ceph.com/en/latest/rados/operations/health-checks/#mon-clock-skew
examples:
  - name: the status names a monitor
    files:
      alpha/ceph-status.txt: |2
          cluster:
            id:     00000000-1111-2222-3333-444444444444
            health: HEALTH_WARN
                    clock skew detected on mon.beta, mon.gamma

          services:
            mon: 3 daemons, quorum alpha,beta,gamma (age 2w)
            osd: 6 osds: 6 up (since 2w), 6 in (since 9M)
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: a monitor's log
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: clock skew detected on mon.beta (MON_CLOCK_SKEW)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it was set soon
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: clock skew detected on mon.beta (MON_CLOCK_SKEW)
        Mar 14 02:15:10 alpha ceph-mon[1300]: cluster [INF] Health check cleared: MON_CLOCK_SKEW (was: clock skew detected on mon.beta)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
