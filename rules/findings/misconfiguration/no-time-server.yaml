id: no-time-server
class: misconfiguration
title: "Time servers did not respond to {node}"
summary: "Requests to time servers[[ from {node}]] failed repeatedly[[ from {silence.start}]][[ to {silence.end}]]. No successful synchronization was detected afterward."
check:
  name: "Repeated time server timeouts without a network failure"
  denied_by_classes: [clock_jump]
course: fault
headline:
  says: "could not reach a time server"
  since: "has not reached a time server"
  since_many: "have not reached a time server"
  now: "cannot reach a time server"
  consequence: "Without a time server, the clock drifts."
intermittent: true
criticality: medium
severity_reason: "an unsynchronized clock drifts"
confidence: 0.85
per: node
merge: 1d
find:
  - {as: silence, threshold: {event: time.unsynchronised, where: {server: {not: ""}}, on: same}, count: 5, within: 30m}
  - {as: answered, absence: {any: [{event: clock_synchronized, on: same, between: [silence.end, silence.end + 1d]}, {state: [node.network_trouble, node.unreachable, node.inquorate], on: same, between: [silence.start - 5m, silence.end]}]}, coverage: best_effort}
diagnose:
  - text: "Check the clock and the configured time servers"
    on: "{node}"
    command: "timedatectl; chronyc -n sources || timedatectl timesync-status"
    expect: "one server is marked `^*`, which means that the clock is synchronized to it."
avoid: []
fix: []
prevent:
  - text: "Allow UDP port 123 through the firewall, or configure time servers in the local network"
why: |
  Unsynchronized clocks can drift by seconds per day, and a later correction can make the clock jump. Ceph warns at a
  skew of 0.05 seconds, and HA reports a stale status at 30 seconds.
not_to_confuse:
  - "chrony without a source. It logs this only once and keeps retrying, so the duration is unknown."
  - "A single timeout, after which the next server is queried."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_time_synchronization
examples:
  - name: all servers are silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd-timesyncd[640]: Timed out waiting for reply from 192.0.2.1:123 (0.debian.pool.ntp.org).
        Mar 14 02:13:17 alpha systemd-timesyncd[640]: Timed out waiting for reply from 192.0.2.2:123 (0.debian.pool.ntp.org).
        Mar 14 02:13:27 alpha systemd-timesyncd[640]: Timed out waiting for reply from 192.0.2.3:123 (1.debian.pool.ntp.org).
        Mar 14 02:13:37 alpha systemd-timesyncd[640]: Timed out waiting for reply from 192.0.2.4:123 (1.debian.pool.ntp.org).
        Mar 14 02:13:47 alpha systemd-timesyncd[640]: Timed out waiting for reply from 192.0.2.5:123 (2.debian.pool.ntp.org).
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: one server is silent once
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd-timesyncd[640]: Timed out waiting for reply from 192.0.2.1:123 (0.debian.pool.ntp.org).
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: chrony finds a server again
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:12 alpha chronyd[900]: Can't synchronise: no selectable sources
        Mar 14 02:02:12 alpha chronyd[900]: Can't synchronise: no selectable sources
        Mar 14 02:03:12 alpha chronyd[900]: Can't synchronise: no selectable sources
        Mar 14 02:04:12 alpha chronyd[900]: Can't synchronise: no selectable sources
        Mar 14 02:05:12 alpha chronyd[900]: Can't synchronise: no selectable sources
        Mar 14 02:20:12 alpha chronyd[900]: Selected source 192.0.2.1 (0.debian.pool.ntp.org)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
