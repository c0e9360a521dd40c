id: no-time-server
class: misconfiguration
title: "Time servers did not respond to {node}"
summary: "Requests to time servers[[ from {node}]] failed repeatedly[[ from {silence.start}]][[ to {silence.end}]]. No successful synchronization is logged in the following 24 hours."
check: "Reachability of time servers"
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
look:
  - text: "See whether the clock is right, and which servers are asked"
    on: "{node}"
    command: "timedatectl; chronyc -n sources || timedatectl timesync-status"
    expect: "A line with `^*`: this server sets the clock."
hold: []
press: []
later:
  - text: "Let UDP port 123 through the firewall, or name time servers in your own network"
why: |
  Clocks drift apart by seconds a day. Ceph complains from 0.05 s on, HA from 30 s, and the correction that comes one day may be a step.
not_to_confuse:
  - "chrony without a source: it says so once and goes on looking, so that nothing can be told from it here."
  - "A server that does not answer once: the next one is asked."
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
