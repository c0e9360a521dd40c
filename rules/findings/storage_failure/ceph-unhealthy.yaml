id: ceph-unhealthy
class: storage_failure
title: "Ceph was {health.fields.effect}[[ ({health.fields.is_serving})]][[ because {health.fields.cause}]]"
summary: "Ceph was unhealthy and reported: {health.fields.detail}.[[ A stop of {health.fields.stopped} had been requested.]][[ The problem was detected at {blocked.start}.]][[ Ceph warned of low space at {early.start}, {early.duration} before it reported being full.]][[ The monitor on {gone.node} reported a critical lack of disk space.]][[ The monitor on {broken.node} reported a damaged database.]][[ Pool {pool.fields.pool} has size {pool.fields.size} and min_size {pool.fields.size}, so the loss of one OSD blocks its I/O.]][[ Guests with disks on Ceph: {health.fields.lying}.]][[ At collection, the fullest OSD was {usage.fields.fullest} at {usage.fields.use}%.]]"
course: outage
intermittent: {spells: {above: 1}}
headline:
  subject: "Ceph"
  says: "was {health.fields.effect}[[ ({health.fields.is_serving})]]"
  since: "has been {health.fields.effect}[[ ({health.fields.is_serving})]]"
  now: "is {health.fields.effect}[[ ({health.fields.is_serving})]]"
  recovered: "was no longer {health.fields.effect}"
  because: "[[{health.fields.cause}]]"
  consequence: "[[Ceph had warned of low space {early.duration} earlier.]][[ A stop of {health.fields.stopped} had been requested.]][[ Ceph had reported {health.fields.absent_monitors} as down.]][[ Ceph reported all OSDs on {health.fields.hosts_down} hosts as down.]][[ Ceph lost {health.fields.mons_down} of its {health.fields.mons} monitors.]][[ The monitor on {gone.node} reported a critical lack of disk space.]][[ The monitor on {broken.node} reported a damaged database.]]"
  reason: "Ceph was {health.fields.effect}"
phrases:
  health.fields.effect:
    all_writes: "blocking writes[[ to {health.fields.storages}]]"
    all_io: "blocking all reads and writes"
    writes: "blocking writes"
    pool_writes: "blocking writes to pool {health.fields.quota_pool}"
    some_io: "blocking I/O to its inactive placement groups"
    silent: "unresponsive"
    damaged: "reporting damaged data"
    files: "reporting a CephFS failure"
    slow: "reporting slow operations[[ on {health.fields.who}]]"
    osd: "degraded"
    manager: "without an active manager (mgr)"
    monitor: "missing a monitor[[ ({health.fields.who})]]"
    filling: "low on space[[ ({health.fields.who})]]"
    crashed: "reporting a recent daemon crash[[ ({health.fields.who})]]"
    monitor_space: "low on disk space for its monitor data[[ ({health.fields.who})]]"
  health.fields.is_serving: {"yes": "but serving I/O"}
  health.fields.cause:
    osd_is_full: "{health.fields.who} is full"
    osds_filled: "{health.fields.who} reached the full ratio"
    osd_filled: "at least one OSD reached the full ratio"
    pool_filled: "at least one pool filled up"
    quota: "the pool reached its quota[[ of {health.fields.quota}]]"
    osds_down: "{health.fields.lost_names} went down"
    one_osd_down: "an OSD was down"
    several_osds_down: "{health.fields.osds_down}[[ of {health.fields.osds}]] OSDs were down"
    pause_flag: "its `pause` flag was set"
    no_quorum: "its monitors had no quorum"
impact: {effect: unknown, text: "Disk on the affected Ceph storage[[ {health.fields.storages}]]"}
proof: [blocked, health]
check:
  name: "Ceph health problems outside planned work"
  outputs: [ceph_status]
component: ceph
criticality: high
severity_reason: "slow operations, damaged data and CephFS failures can stall guest I/O"
criticality_when:
  - {to: catastrophic, because: "guests that use the affected data cannot complete their I/O", when: {state: ceph.unhealthy, where: {io: blocked, how: "{health.fields.how}"}, on: same}}
  - {to: medium, because: "the OSDs of several hosts, or several monitors, were down", when: {any: [{state: ceph.unhealthy, where: {condition: [osd, manager, monitor], episode: "{health.fields.episode}", hosts_down: {above: 1}}, on: same}, {state: ceph.unhealthy, where: {condition: [osd, manager, monitor], episode: "{health.fields.episode}", mons_down: {above: 1}}, on: same}]}}
  - {to: low, because: "no blocked or slow I/O was detected", when: {state: ceph.unhealthy, where: {condition: [osd, manager, monitor, filling, monitor_space, crashed], how: "{health.fields.how}"}, on: same}}
confidence: 0.95
per: node
merge: {within: 10m, on: any, edges: gap, by: [episode]}
find:
  - {as: health, state: ceph.unhealthy, where: {planned: "no"}, on: same}
  - {as: blocked, state: ceph.blocked, where: {episode: "{health.fields.episode}"}, on: same, optional: true}
  - {as: early, state: ceph.nearfull, where: {episode: "{health.fields.episode}"}, on: same, optional: true}
  - {as: gone, event: storage.ceph_mon_no_space, on: any, between: [health.start - 7d, health.end], optional: true}
  - {as: broken, event: storage.ceph_mon_damaged, on: any, between: [health.start - 7d, health.end], optional: true}
  - {as: unheard, event: storage.ceph_osd_unheard, on: same, between: [health.start - 1m, health.end], pick: first, optional: true}
  - {as: usage, snapshot: ceph_osds, on: any, optional: true}
  - {as: crashes, snapshot: ceph_crashes, rows: {new: "*"}, on: any, optional: true}
  - as: pool
    all:
      - {state: ceph.without_spare, on: any}
      - {state: ceph.unhealthy, where: {how: inactive, episode: "{health.fields.episode}"}, on: same}
    optional: true
storages: "{health.fields.ids}"
start: blocked.start
end: blocked.end
guests: "{health.fields.guests}"
diagnose:
  - text: "Check the Ceph health status and list the OSDs that are full, slow or down"
    on: "any node"
    command: "timeout -k 5 20 ceph health detail; timeout -k 5 20 ceph osd df tree"
    expect: "`HEALTH_OK`. Any other status is followed by the remaining problems."
    where: {how: {not: [silent, monitor_space, crashed]}, usage.fields.fullest: ""}
avoid:
  - text: "Do not stop any other node or OSD until all placement groups are `active+clean`"
    where: {how: {not: [monitor_space, crashed]}}
fix:
  - text: "Free up space on the file system that holds the monitor data, usually the root file system"
    aim: restore
    on: "the node of the monitor"
    command: "df -h /var/lib/ceph && du -xh --max-depth=2 /var | sort -h | tail -n 20"
    caution: "Do not delete anything in /var/lib/ceph."
    where: {how: monitor_space}
    while: lasting
  - text: "Read each crash report with `ceph crash info`, and then clear the warning with `ceph crash archive`"
    aim: restore
    on: "any node"
    command: "timeout -k 5 20 ceph crash ls"
    where: {how: crashed, crashes.fields.newest: ""}
    while: lasting
  - text: "Add OSDs, or delete unused disks and snapshots on Ceph"
    caution: "A volume that no guest lists can be the only copy of its data, as after a failed restore or a failover."
    aim: restore
    where: {how: filling}
    while: lasting
  - text: "Check the disks and the network of the daemons that report slow operations"
    aim: restore
    where: {how: slow}
    while: lasting
  - text: "Identify the disks that hold the damaged placement groups, and check their SMART data before you run a repair"
    aim: restore
    where: {how: damaged}
    while: lasting
prevent:
  - text: "Run `ceph osd ok-to-stop` with the ID of an OSD before you stop it"
    where: {cause: osds_down, stopped: {not: ""}}
  - text: "Raise the size of pool {pool.fields.pool} above its min_size once Ceph has recovered and has enough hosts and free space"
    caution: "Do not lower min_size to 1, because a single disk failure can then lose acknowledged writes."
    where: {pool.fields.pool: {not: ""}, pool.fields.type: {not: erasure}}
why: |
  A guest with a disk on Ceph hangs when it accesses a placement group that cannot serve I/O. Degraded placement groups
  continue to serve I/O as long as enough replicas are available.
not_to_confuse:
  - "Overdue scrubs and flags such as `noout`. On their own, they do not endanger data."
  - "OSDs that are down during a planned shutdown of their node, with `noout` set beforehand."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pveceph.html
examples:
  - name: only the OSDs report slow operations
    lines:
      alpha: |
        Mar 14 02:13:15 alpha ceph-osd[2027]: 2026-03-14T02:13:15.000+0000 7f1200000700 -1 osd.4 310 get_health_metrics reporting 7 slow ops, oldest is osd_op(client.51.0:88 2.1f)
        Mar 14 02:15:15 alpha ceph-osd[2027]: 2026-03-14T02:15:15.000+0000 7f1200000700 -1 osd.4 310 get_health_metrics reporting 9 slow ops, oldest is osd_op(client.51.0:88 2.1f)
    expect: {fires: {nodes: [alpha]}}
  - name: a monitor reports a full OSD
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [ERR] Health check failed: 1 full osd(s) (OSD_FULL)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: catastrophic}}
  - name: a pool reached its quota, though the disks have room
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [WRN] pool 'ssd' is full (reached quota's max_bytes: 2 TiB)
        Mar 14 02:13:12 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 pool(s) full (POOL_FULL)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: catastrophic}}
  - name: OSDs that are down and out in a healthy cluster
    files:
      alpha/ceph-status.txt: |2
            health: HEALTH_OK
            osd: 6 osds: 5 up (since 2w), 5 in (since 2w)
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
    expect: {fires: false}
  - name: the status alone
    files:
      alpha/ceph-status.txt: |2
          cluster:
            id:     00000000-1111-2222-3333-444444444444
            health: HEALTH_WARN
                    Reduced data availability: 12 pgs inactive

          services:
            mon: 3 daemons, quorum alpha,beta,gamma (age 2w)
            osd: 6 osds: 6 up (since 2w), 6 in (since 9M)
    expect: {fires: {nodes: [alpha], criticality: catastrophic}}
  - name: somebody forbade OSDs to come back
    files:
      alpha/ceph-health.txt: |
        HEALTH_WARN noup,noout flag(s) set; 3 osds down; Reduced data availability: 12 pgs inactive
    expect: {fires: {nodes: [alpha], criticality: catastrophic}}
  - name: an OSD is lost with its host, and the rest is slow
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [INF] osd.4 failed (root=default,host=beta) (2 reporters from different host after 21.4 >= grace 20.0)
        Mar 14 02:13:11 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 osds down (OSD_DOWN)
        Mar 14 02:13:15 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 12 slow ops, oldest one blocked for 33 sec, osd.2 has slow ops (SLOW_OPS)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: high, count: 1}}
  - name: a node is shut down as planned, and Ceph is set not to rebalance its data
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: noout flag(s) set (OSDMAP_FLAGS)
        Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 2 osds down (OSD_DOWN)
        Mar 14 02:33:10 alpha ceph-mon[1300]: cluster [INF] Health check cleared: OSD_DOWN (was: 2 osds down)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:13:00 beta systemd-logind[702]: System is powering down.
        Mar 14 02:13:15 beta systemd[1]: Reached target poweroff.target - System Power Off.
    expect: {fires: false}
  - name: a node is shut down on purpose, and Ceph begins to rebuild its data
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: noout flag(s) set (OSDMAP_FLAGS)
        Mar 14 02:06:10 alpha ceph-mon[1300]: cluster [INF] Health check cleared: OSDMAP_FLAGS (was: noout flag(s) set)
        Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 2 osds down (OSD_DOWN)
        Mar 14 02:33:10 alpha ceph-mon[1300]: cluster [INF] Health check cleared: OSD_DOWN (was: 2 osds down)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:13:00 beta systemd-logind[702]: System is powering down.
        Mar 14 02:13:15 beta systemd[1]: Reached target poweroff.target - System Power Off.
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: no manager
    files:
      alpha/ceph-status.txt: |2
          cluster:
            id:     00000000-1111-2222-3333-444444444444
            health: HEALTH_WARN
                    no active mgr

          services:
            mon: 3 daemons, quorum alpha,beta,gamma
            mgr: no daemons active
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: a flag and a late scrub
    files:
      alpha/ceph-status.txt: |2
          cluster:
            id:     00000000-1111-2222-3333-444444444444
            health: HEALTH_WARN
                    noout flag(s) set
                    5 pgs not deep-scrubbed in time

          services:
            mon: 3 daemons, quorum alpha,beta,gamma (age 2w)
    expect: {fires: false}
  - name: a monitor stopped for want of space, and another one is left alone
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 04:13:10 alpha ceph-mon[1300]: 2026-03-14T04:13:10.000+0000 7f1200000700 -1 mon.alpha@0(probing) e3 get_health_metrics reporting 12 slow ops, oldest is log(1 entries from seq 40 at 2026-03-14T04:12:01.000+0000)
        Mar 14 04:43:10 alpha ceph-mon[1300]: cluster [INF] mon.alpha is new leader, mons alpha,beta in quorum (ranks 0,1)
        Mar 14 04:50:00 alpha CRON[2101]: (root) CMD (true)
      beta: |
        Mar 14 02:13:10 beta ceph-mon[1310]: 2026-03-14T02:13:10.000+0000 7f1200000700 -1 error: monitor data filesystem reached concerning levels of available storage space (available: 3% 0.9 GiB)
        Mar 14 04:50:00 beta CRON[2101]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: catastrophic}}
  - name: a monitor with damaged data, and another one that lost the third
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 04:13:10 alpha ceph-mon[1300]: 2026-03-14T04:13:10.000+0000 7f1200000700 -1 mon.alpha@0(electing) e3 get_health_metrics reporting 12 slow ops, oldest is log(1 entries from seq 40 at 2026-03-14T04:12:01.000+0000)
        Mar 14 04:50:00 alpha CRON[2101]: (root) CMD (true)
      beta: |
        Mar 14 02:13:10 beta ceph-mon[1310]: 2026-03-14T02:13:10.000+0000 7f1200000700 -1 rocksdb: Corruption: Corruption: block checksum mismatch: stored = 11, computed = 12, type = 4  in /var/lib/ceph/mon/ceph-beta/store.db/000077.sst
        Mar 14 04:50:00 beta CRON[2101]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], criticality: catastrophic}}
  - name: late scrubs
    files:
      alpha/ceph-status.txt: |2
          cluster:
            id:     00000000-1111-2222-3333-444444444444
            health: HEALTH_WARN
                    3 pgs not scrubbed in time

          services:
            mon: 3 daemons, quorum alpha,beta,gamma (age 2w)
            osd: 6 osds: 6 up (since 2w), 6 in (since 9M)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
