id: ups-began-shutdown
class: planned_shutdown
title: "The UPS monitor of {node} requested a shutdown"
summary: "The UPS monitor on {node} requested a shutdown[[ at {asked.start}]].[[ The UPS had last reported a power or battery problem at {battery.start}.]] A completed shutdown was not detected."
headline:
  subject: "The UPS monitor[[ on {node}]]"
  says: "requested a shutdown"
  detail: "[[{battery.quote}]]"
  reason: "the UPS monitor[[ on {elsewhere}]] requested a shutdown"
course: event
criticality: low
severity_reason: "a UPS monitor requests a shutdown without notice, which stops every guest"
confidence: 0.9
check: "Shutdown request by a UPS monitor"
component: ups
per: node
merge: 10m
find:
  - {as: asked, event: ups_shutdown_started, on: same}
  - {as: unexplained, absence: {state: node.ended, where: {manner: [clean, unclean], trigger: ups}, on: same, between: [asked.start - 10m, asked.end + 30m]}, coverage: best_effort}
  - {as: battery, event: ups_power_failure, on: same, between: [asked.start - 2h, asked.start], pick: last, optional: true}
proof: [asked, battery]
diagnose:
  - text: "Check whether {node} went down, and when it last booted"
    on: "{node}"
    command: "uptime -s; journalctl --list-boots --no-pager | tail -n 3"
avoid: []
fix: []
why: |
  A UPS monitor usually requests a shutdown a few minutes before the battery is empty. Anything that is still running
  then loses power.
not_to_confuse:
  - "A completed shutdown, which is reported as a separate finding."
references:
  - http://www.apcupsd.org/manual/manual.html
examples:
  - name: the log goes on behind the order
    lines:
      alpha: |
        Mar 14 02:07:00 alpha apcupsd[940]: Running on UPS batteries.
        Mar 14 02:12:00 alpha apcupsd[940]: Initiating system shutdown!
        Mar 14 02:12:00 alpha apcupsd[940]: User logins prohibited
        Mar 14 02:50:00 alpha CRON[2202]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the mains come back in time
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:07:00 alpha apcupsd[940]: Running on UPS batteries.
        Mar 14 02:07:12 alpha apcupsd[940]: Power is back. UPS running on mains.
        Mar 14 02:30:00 alpha CRON[2202]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
