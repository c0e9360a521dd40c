id: clock-set-back
class: clock_jump
title: "The clock of {node} was set back by at least {back.fields.duration}"
summary: "{node} rejected updates of its own RRD statistics[[, first at {back.start},]] because the last stored values were {back.fields.duration} ahead of its clock."
headline:
  subject: "The clock[[ of {node}]]"
  says: "was set back by at least {back.fields.duration}"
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
look:
  - text: "See whether the clock of {node} is right now, and who sets it"
    on: "{node}"
    command: "timedatectl; chronyc tracking"
    expect: "`System clock synchronized: yes`, and a `System time` within milliseconds."
hold:
  - text: "Do not set the clock by hand on a node that runs guests under HA: a step of a minute resets it"
    forbids: ["chronyc makestep"]
press: []
later:
  - text: "Wait until the clock has passed the last statistics: the graphs go on by themselves then"
why: |
  rrdcached takes no value that is older than the last one. Graphs stay empty until the clock has caught up, and times of logs,
  backups and replication from before and after the step do not compare.
not_to_confuse:
  - "Two values of the same second: two daemons wrote them, and no clock was set."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_time_synchronization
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
