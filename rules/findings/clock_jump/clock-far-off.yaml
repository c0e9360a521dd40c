id: clock-far-off
class: clock_jump
title: "The clock of {node} was off by {off.fields.duration}"
summary: "The timestamps of {node} differ from those of {off.fields.against} by {off.fields.seconds} s (± {off.fields.error} s, measured on {off.fields.anchors} shared cluster events). This report corrects the times of {node}; quoted lines keep their original timestamps."
headline:
  subject: "The clock[[ of {node}]]"
  says: "was off by {off.fields.duration}"
  since: "has shown an offset of {off.fields.duration}"
  now: "is off by {off.fields.duration}"
  recovered: "returned to the correct time"
  reason: "the clock[[ of {elsewhere}]] was off by {off.fields.duration}"
course: fault
criticality: medium
severity_reason: "Ceph, logins and scheduled jobs depend on synchronized clocks"
criticality_when:
  - {to: info, because: "the clock was corrected within minutes of a boot", when: {state: clock.stepped, where: {at_boot: "yes"}, on: same, between: [off.end - 1s, off.end + 1s]}}
confidence: 0.9
check: "Clock offsets of more than 30 s between nodes"
component: cluster
per: node
find:
  - {as: off, state: clock.off, where: {size: {above: 30}, drift: ""}, on: same}
start: off.start
end: off.end
causes:
  - name: not-synchronized
    cause: configuration
    prior: 0.5
    for:
      - {weight: 2.0, because: "the time service reported a synchronization problem", event: time.unsynchronised, on: same}
    decided_by: "the node's time service (`chronyc tracking`, `timedatectl`)"
  - name: unknown
    cause: unknown
    prior: 0.0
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
  - text: "Configure the same time servers on all nodes"
why: |
  The HA status reports services as dead if their clock is 30 seconds behind. Tickets from a node that is five minutes
  ahead are rejected. Replication and backup times are not comparable, and a later step of the clock can trigger the
  watchdog.
not_to_confuse:
  - "An unknown time zone. If the zone was assumed, an offset of whole quarter hours is corrected and noted instead."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_time_synchronization
examples:
  - name: one of two nodes runs eleven minutes ahead
    lines:
      alpha: |
        2026-03-14T02:00:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 2
        2026-03-14T02:00:01+01:00 alpha pmxcfs[1411]: [dcdb] notice: members: 1/1411, 2/1399
        2026-03-14T02:30:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members joined: 2
        2026-03-14T02:40:00+01:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        2026-03-14T02:11:00+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 1
        2026-03-14T02:11:01+01:00 beta pmxcfs[1399]: [dcdb] notice: members: 1/1411, 2/1399
        2026-03-14T02:41:00+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members joined: 1
        2026-03-14T02:51:00+01:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [beta]}}
  - name: a minute and a half behind, which is enough for HA to doubt its daemons
    lines:
      alpha: |
        2026-03-14T02:00:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 2
        2026-03-14T02:00:01+01:00 alpha pmxcfs[1411]: [dcdb] notice: members: 1/1411, 2/1399
        2026-03-14T02:30:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members joined: 2
        2026-03-14T02:40:00+01:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        2026-03-14T01:58:30+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 1
        2026-03-14T01:58:31+01:00 beta pmxcfs[1399]: [dcdb] notice: members: 1/1411, 2/1399
        2026-03-14T02:28:30+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members joined: 1
        2026-03-14T02:38:30+01:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [beta]}}
  - name: clocks agree within a second
    lines:
      alpha: |
        2026-03-14T02:00:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 2
        2026-03-14T02:00:01+01:00 alpha pmxcfs[1411]: [dcdb] notice: members: 1/1411, 2/1399
        2026-03-14T02:40:00+01:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        2026-03-14T02:00:00+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 1
        2026-03-14T02:00:02+01:00 beta pmxcfs[1399]: [dcdb] notice: members: 1/1411, 2/1399
        2026-03-14T02:40:00+01:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: one ring alone proves no offset, and a log of one daemon tells no more
    lines:
      alpha: |
        2026-03-14T02:00:00+01:00 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 2
      beta: |
        2026-03-14T02:11:00+01:00 beta corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 1
    expect: {could_not_check: true}
