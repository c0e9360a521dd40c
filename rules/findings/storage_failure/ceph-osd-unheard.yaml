id: ceph-osd-unheard
class: storage_failure
title: "Ceph osd.{osd.fields.osd} missed heartbeats"
summary: "osd.{osd.fields.by} reported[[ at {osd.start}]] that it had received no heartbeat reply from osd.{osd.fields.osd}. Ceph marks an OSD as down when enough of its peers report it."
course: event
headline:
  subject: "Ceph osd.{osd.fields.osd}"
  says: "missed heartbeats"
  reason: "Ceph osd.{osd.fields.osd} missed heartbeats"
check: "Ceph OSD heartbeats"
component: ceph
criticality: medium
severity_reason: "I/O to an unresponsive OSD waits until it responds or Ceph marks it as down"
confidence: 0.85
per: node
merge: {within: 10m, on: any}
find:
  - {as: osd, event: storage.ceph_osd_unheard, on: same}
  - {as: planned, absence: {any: [{state: node.ended, where: {manner: [clean, unclean]}, on: any, between: [osd.start - 10m, osd.start + 10m]}, {state: node.unreachable, on: any, between: [osd.start - 10m, osd.start + 10m]}]}, coverage: best_effort}
  - {as: isolated, absence: {event: storage.ceph_osd_unheard, where: {by: "{osd.fields.by}", osd: {not: "{osd.fields.osd}"}, addr: {not: "{osd.fields.addr}"}}, on: same, between: [osd.start - 10s, osd.end + 10s]}, coverage: best_effort}
causes:
  - name: network
    cause: network
    prior: 0.5
    for:
      - {weight: 2.0, because: "a NIC lost its link or hung", event: [nic_link_down, nic_tx_hang, bond_slave_down, bond_all_slaves_down], where: {state: {not: up}}, on: any, between: [osd.start - 2m, osd.start]}
    decided_by: "the error counters of the NICs and switch ports in the Ceph network"
  - name: slow-disk
    cause: storage_stall
    prior: 0.3
    for:
      - {weight: 2.0, because: "a disk timed out or a kernel task hung", event: [storage.disk_timeout, hung_task], on: any, between: [osd.start - 2m, osd.end]}
    decided_by: "the kernel log on the host of osd.{osd.fields.osd} and the SMART data of its disk"
  - {name: unknown, cause: unknown, prior: 0.2, decided_by: "the log of osd.{osd.fields.osd} for a crash, a hang or lost connections"}
diagnose:
  - text: "List the OSDs that are down and their hosts"
    on: "any node"
    command: "timeout -k 5 20 ceph osd tree down; timeout -k 5 20 ceph health detail"
    expect: "no OSD is listed below the heading."
avoid:
  - text: "Do not restart OSDs on other hosts until all placement groups are `active+clean`"
fix:
  - text: "If the OSD is still down, check on its host why the service stopped or hangs"
    aim: restore
    follows_check: true
    while: lasting
why: |
  OSDs exchange heartbeats every few seconds. An OSD that responds to none of its peers is unreachable or hung, usually
  on its disk. An OSD that misses heartbeats from many peers has usually lost its own network connection.
not_to_confuse:
  - "A node that is down. In that case, all of its OSDs stop responding."
references:
  - https://docs.ceph.com/en/latest/rados/configuration/mon-osd-interaction/
examples:
  - name: one OSD is silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha ceph-osd[2027]: 2026-03-14T02:13:07.123+0100 7f0c5e2a1700 -1 osd.3 8123 heartbeat_check: no reply from 198.51.100.13:6806 osd.5 since back 2026-03-14T02:12:46.123456+0100 front 2026-03-14T02:12:46.123456+0100 (oldest deadline 2026-03-14T02:13:06.123456+0100)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the other node is shut down
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha ceph-osd[2027]: 2026-03-14T02:13:07.123+0100 7f0c5e2a1700 -1 osd.3 8123 heartbeat_check: no reply from 198.51.100.13:6806 osd.5 since back 2026-03-14T02:12:46.123456+0100 front 2026-03-14T02:12:46.123456+0100 (oldest deadline 2026-03-14T02:13:06.123456+0100)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 02:12:30 beta systemd-logind[801]: System is powering down.
        Mar 14 02:12:45 beta systemd[1]: Reached target shutdown.target - System Shutdown.
        Mar 14 02:12:45 beta systemd-shutdown[1]: Syncing filesystems and block devices.
        Mar 14 02:12:46 beta systemd-journald[412]: Journal stopped
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
