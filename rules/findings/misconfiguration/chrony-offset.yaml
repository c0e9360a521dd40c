id: chrony-offset
class: misconfiguration
title: "The clock[[ of {node}]] is {clock.fields.offset_s} seconds {clock.fields.side} NTP time"
summary: "`chronyc tracking`[[ on {node}]] shows that the clock is {clock.fields.offset_s} seconds {clock.fields.side} NTP time."
phrases:
  clock.fields.side: {fast: "ahead of", slow: "behind"}
check: "Clock offset reported by chrony"
course: fault
headline:
  subject: "The clock[[ of {node}]]"
  says: "was {clock.fields.offset_s} seconds {clock.fields.side} NTP time"
  since: "has been {clock.fields.offset_s} seconds {clock.fields.side} NTP time"
  now: "is {clock.fields.offset_s} seconds {clock.fields.side} NTP time"
  consequence: "A clock offset can disrupt Ceph, scheduled jobs and logins across nodes."
criticality: medium
severity_reason: "Ceph and the HA status depend on clocks that agree"
confidence: 0.9
per: node
find:
  - {as: clock, snapshot: chrony_tracking, where: {offset_s: {above: 1}}, rows: {name: offset}, on: same}
diagnose:
  - text: "Check that the offset is shrinking"
    on: "{node}"
    command: "chronyc tracking"
    expect: "`System time` is closer to 0 on each run. By default, chrony corrects up to 5 seconds per minute."
avoid:
  - text: "Do not step the clock while HA is active on the node, because a step of one minute can reset it"
    forbids: ["chronyc makestep"]
fix: []
prevent:
  - text: "Check the hardware clock and any other service that sets the time if the offset returns"
why: |
  After its first updates, chrony corrects an offset gradually. Until it has finished, the clock remains wrong. Ceph
  warns at a skew of 0.05 seconds, and HA reports a stale status at 30 seconds.
not_to_confuse:
  - "`Last offset` and `RMS offset`, which describe earlier measurements."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_time_synchronization
examples:
  - name: the clock is behind
    files:
      alpha/chrony.txt: |
        System time     : 42.310000000 seconds slow of NTP time
        Leap status     : Normal
    expect: {fires: {nodes: [alpha]}}
  - name: an earlier offset has been corrected
    files:
      alpha/chrony.txt: |
        System time     : 0.000310000 seconds slow of NTP time
        RMS offset      : 42.310000000 seconds
        Leap status     : Normal
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
