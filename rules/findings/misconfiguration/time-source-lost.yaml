id: time-source-lost
class: misconfiguration
title: "The time sources of {node} have stopped responding"
summary: "`chronyc sources`[[ on {node}]] shows no reply to the last eight requests from any source, although {source.fields.expected} had responded before."
check: "Time sources that have stopped responding"
course: fault
kind: state
headline:
  says: "no longer reached the time source {source.fields.expected}"
  since: "has not reached the time source {source.fields.expected}"
  now: "no longer reaches the time source {source.fields.expected}"
  now_many: "no longer reach the time source {source.fields.expected}"
  consequence: "The network path to it may have failed."
criticality: medium
severity_reason: "the clock drifts, although chrony still reports it as synchronized"
confidence: 0.9
per: node
find:
  - {as: source, state: node.without_time, on: same}
  - {as: clock, snapshot: chrony_tracking, where: {synchronized: "yes"}, rows: {name: leap}, on: same}
diagnose:
  - text: "Check the network path to the time source"
    on: "{node}"
    command: "ping -c 3 {source.fields.expected}"
    expect: "replies. Otherwise, check the gateway and the internet connection."
fix:
  - text: "Allow UDP port 123 to {source.fields.expected}, or configure a reachable time server in /etc/chrony/chrony.conf"
    aim: prevent
why: |
  chrony polls its sources all the time, so it is often the only service that notices a lost network.
not_to_confuse:
  - "The first seconds after a boot, before any source has responded."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_time_synchronization
examples:
  - name: the only source has gone silent
    files:
      alpha/chronyc-sources.txt: |
        MS Name/IP address         Stratum Poll Reach LastRx Last sample
        ^? 10.0.0.5                      3   6     0   14m   -221ns[ -756ns] +/- 5089ns
      alpha/chronyc-tracking.txt: |
        Leap status     : Normal
    expect: {fires: {nodes: [alpha]}}
  - name: chrony has just started
    files:
      alpha/chronyc-sources.txt: |
        MS Name/IP address         Stratum Poll Reach LastRx Last sample
        ^? 10.0.0.5                      0   6     0     -     +0ns[   +0ns] +/-    0ns
    expect: {fires: false}
  - name: no list of sources
    base: three-nodes
    expect: {could_not_check: true}
