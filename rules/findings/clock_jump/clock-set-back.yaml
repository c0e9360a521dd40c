id: clock-set-back
class: clock_jump
title: "The clock of {node} was set back by at least {back.fields.duration}"
summary: "{node} rejected updates of its own RRD statistics because the last stored values were {back.fields.duration} ahead of its clock.[[ The problem was detected at {back.start}.]]"
headline:
  subject: "The clock[[ of {node}]]"
  says: "was found to have been set back by at least {back.fields.duration}"
  reason: "the clock[[ of {elsewhere}]] was set back"
  consequence: "The RRD graphs are not updated until the clock catches up."
course: event
criticality: medium
severity_reason: "statistics are lost until the clock catches up"
confidence: 0.9
check: "Clock set back"
per: node
find:
  - {as: back, state: clock.set_back, on: same}
  - {as: known, absence: {state: [clock.stepped, clock.off], on: same}, coverage: best_effort}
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
  - text: "Wait until the clock passes the time of the last stored statistics. The graphs then resume automatically"
why: |
  rrdcached rejects values that are older than the last stored one, so graphs are not updated until the clock catches
  up. Log, backup and replication times from before and after the step are not comparable.
not_to_confuse:
  - "Two updates within the same second, which come from two processes and do not indicate a clock change."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_time_synchronization
examples:
  - name: an hour back
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:08 alpha pmxcfs[1411]: [status] notice: RRD update error /var/lib/rrdcached/db/pve2-node/alpha: /var/lib/rrdcached/db/pve2-node/alpha: illegal attempt to update using time 1773450788 when last update time is 1773454388 (minimum one second step)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: twice in one second
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:08 alpha pmxcfs[1411]: [status] notice: RRD update error /var/lib/rrdcached/db/pve2-node/alpha: /var/lib/rrdcached/db/pve2-node/alpha: illegal attempt to update using time 1773450788 when last update time is 1773450788 (minimum one second step)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a guest that came from a node whose clock is ahead
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:08 alpha pmxcfs[1411]: [status] notice: RRD update error /var/lib/rrdcached/db/pve2-vm/101: /var/lib/rrdcached/db/pve2-vm/101: illegal attempt to update using time 1773450788 when last update time is 1773454388 (minimum one second step)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the clock of another node
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:08 alpha pmxcfs[1411]: [status] notice: RRD update error /var/lib/rrdcached/db/pve2-node/beta: /var/lib/rrdcached/db/pve2-node/beta: illegal attempt to update using time 1773450788 when last update time is 1773454388 (minimum one second step)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
