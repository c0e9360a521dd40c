id: clock-drifts
class: clock_jump
title: "The clock of {node} {off.fields.way} {off.fields.rate} s per hour"
summary: "Compared with {off.fields.against}, the clock of {node} {off.fields.way} {off.fields.rate} s per hour and was off by up to {off.fields.duration} (measured on {off.fields.anchors} shared cluster events). This report corrects the times of {node} (± {off.fields.error} s); quoted lines keep their original timestamps."
headline:
  subject: "The clock[[ of {node}]]"
  says: "drifted by {off.fields.rate} s per hour"
  since: "has shown a drift of {off.fields.rate} s per hour"
  now: "is drifting by {off.fields.rate} s per hour"
  reason: "the clock[[ of {elsewhere}]] drifted"
course: fault
criticality: low
severity_reason: "a drifting clock eventually disturbs Ceph, logins and scheduled jobs"
confidence: 0.9
check: "Clock drift between nodes"
component: cluster
per: node
find:
  - {as: off, state: clock.off, where: {drift: {not: ""}}, on: same}
start: off.start
end: off.end
diagnose:
  - text: "Check the clock and the time synchronization on {node}"
    on: "{node}"
    command: "timedatectl; chronyc tracking"
    expect: "`System clock synchronized: yes`, and a `System time` offset of a few milliseconds at most."
avoid:
  - text: "Do not step the clock of a node where HA is active. A forward step of one minute can trigger its watchdog"
    forbids: ["chronyc makestep"]
fix: []
prevent:
  - text: "Configure the same time servers on {node} as on the other nodes, and check that they are reachable"
why: |
  An unsynchronized clock drifts further each day, until the HA status reports the node's services as dead and its
  authentication tickets are rejected.
not_to_confuse:
  - "A clock with a constant offset, or a clock that was stepped."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_time_synchronization
examples:
  - name: two seconds more each hour
    lines:
      alpha: |
        2026-03-14T02:00:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 2
        2026-03-14T04:00:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members joined: 2
        2026-03-14T06:00:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.2a) was formed. Members joined: 2
        2026-03-14T08:00:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.32) was formed. Members joined: 2
        2026-03-14T08:40:00+01:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        2026-03-14T02:00:05+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 1
        2026-03-14T04:00:09+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members joined: 1
        2026-03-14T06:00:13+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.2a) was formed. Members joined: 1
        2026-03-14T08:00:17+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.32) was formed. Members joined: 1
        2026-03-14T08:40:18+01:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [beta], count: 1}}
  - name: a clock that was set once keeps its distance before and after
    lines:
      alpha: |
        2026-03-14T02:00:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 2
        2026-03-14T02:10:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members joined: 2
        2026-03-14T06:00:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.2a) was formed. Members joined: 2
        2026-03-14T06:20:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.32) was formed. Members joined: 2
        2026-03-14T08:40:00+01:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        2026-03-14T02:00:05+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 1
        2026-03-14T02:10:05+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members joined: 1
        2026-03-14T06:00:17+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.2a) was formed. Members joined: 1
        2026-03-14T06:20:17+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.32) was formed. Members joined: 1
        2026-03-14T08:40:18+01:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: one ring alone proves nothing, and a log of one daemon tells no more
    lines:
      alpha: |
        2026-03-14T02:00:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 2
      beta: |
        2026-03-14T02:11:00+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 1
    expect: {could_not_check: true}
