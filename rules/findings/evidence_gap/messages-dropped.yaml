id: messages-dropped
class: evidence_gap
title: "Log messages were dropped on {node}"
summary: "The log of {node} reports that messages were suppressed or lost[[ around {drop.at}]]. Evidence from that time may be missing."
course: event
criticality: info
severity_reason: "this is a gap in the evidence, not a proven failure"
confidence: 1.0
check: "Dropped log messages"
per: node
merge: 1h
find:
  - {as: drop, event: [log_rate_limited, log_lost], on: same}
diagnose:
  - text: "Check which unit exceeded the rate limit, and how many messages were dropped"
    on: "{node}"
    command: "journalctl -t systemd-journald --since {drop.at} --no-pager | head"
avoid: []
fix: []
prevent:
  - text: "Reduce the log volume of the affected unit, or raise `RateLimitBurst` in /etc/systemd/journald.conf"
why: |
  While messages are being dropped, an event can occur without leaving a log line.
not_to_confuse: []
references: []
examples:
  - name: suppressed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd-journald[301]: Suppressed 1234 messages from pve-firewall.service
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: nothing dropped
    lines:
      alpha: |
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a log without journald
    lines:
      alpha: |
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
