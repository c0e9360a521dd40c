id: chrony-not-synchronized
class: misconfiguration
title: "chrony[[ on {node}]] is not synchronized"
summary: "`chronyc tracking`[[ on {node}]] shows that the clock is not synchronized to a time source.[[ {servers.fields.responding}.]]"
phrases:
  servers.fields.responding:
    none: "`chronyc sources` shows no valid reply to the recent requests from any listed source"
    unlisted: "`chronyc sources` lists no source"
check: "Synchronization status of chrony"
course: fault
headline:
  subject: "The clock[[ of {node}]]"
  says: "was not synchronized"
  since: "has not been synchronized"
  now: "is not synchronized"
  consequence: "Clock drift can disrupt Ceph, scheduled jobs and logins across nodes."
criticality: medium
severity_reason: "an unsynchronized clock drifts"
confidence: 0.9
per: node
find:
  - {as: clock, snapshot: chrony_tracking, where: {synchronized: "no"}, rows: {name: leap}, on: same}
  - {as: servers, snapshot: chrony_sources, where: {responding: [none, unlisted]}, on: same, optional: true}
diagnose:
  - text: "Check whether chrony can reach its time servers"
    on: "{node}"
    command: "chronyc -n sources"
    expect: "one server is marked `^*`, which means that the clock is synchronized to it."
avoid: []
fix:
  - text: "Configure reachable time servers in /etc/chrony/chrony.conf, and check that DNS works and UDP port 123 is allowed"
    aim: prevent
    caution: "Migrate HA guests off the node first. A large offset is corrected in one step, and a step of one minute can reset a node that runs HA guests."
    follows_check: true
why: |
  Ceph, TLS, HA and log correlation depend on synchronized clocks. Unsynchronized clocks can drift by seconds per day,
  and a later correction can make the clock jump.
not_to_confuse:
  - "A node on which chrony has just started and has not selected a source yet."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_time_synchronization
examples:
  - name: no server responds
    files:
      alpha/chrony.txt: |
        Reference ID    : 00000000 ()
        System time     : 0.000000002 seconds fast of NTP time
        Leap status     : Not synchronised
        MS Name/IP address         Stratum Poll Reach LastRx Last sample
        ===============================================================================
        ^? 192.0.2.1                     0  10     0     -     +0ns[   +0ns] +/-    0ns
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a leap second is announced
    files:
      alpha/chrony.txt: |
        System time     : 0.000012002 seconds fast of NTP time
        Leap status     : Insert second
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
