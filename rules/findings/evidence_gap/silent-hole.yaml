id: silent-hole
class: evidence_gap
title: "The log of {node} has a gap of {gap.duration}"
summary: "No complete log of {node} has a line between {gap.start} and {gap.end} ({gap.fields.logs}). Events in that period may be missing from this report."
phrases:
  gap.fields.logs: {daemons: "only logs of single daemons cover it", silent: "nothing was logged, or the lines are missing"}
course: event
criticality: info
severity_reason: "this is a gap in the evidence, not a proven failure"
confidence: 0.95
check: "Gaps in the logs"
per: node
find:
  - {as: gap, state: node.no_log, where: {logs: [daemons, silent]}, on: same}
diagnose:
  - text: "Check whether the journal on {node} has entries for that period"
    on: "{node}"
    command: "journalctl --since {gap.start} --until {gap.end} --no-pager | head"
    expect: "entries from that period. Collect them and run the analysis again. Empty output means that nothing was logged or the entries were deleted."
avoid: []
fix: []
why: |
  Checks that depend on the absence of a message cannot be evaluated for a gap in the log.
not_to_confuse: []
references: []
examples:
  - name: three hours without a line
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:10:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:20:00 alpha sshd[702]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:30:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 05:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a line every half hour
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:30:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 03:00:00 alpha sshd[702]: Server listening on 0.0.0.0 port 22.
        Mar 14 03:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a single line
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
