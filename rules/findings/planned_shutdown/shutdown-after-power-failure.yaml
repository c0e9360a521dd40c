id: shutdown-after-power-failure
class: planned_shutdown
title: "{node} began to shut down after a power failure was reported"
summary: "A power problem was logged on {node}[[ at {battery.start}]]: “{battery.quote}”. A shutdown of the node was under way[[ at {asked.start}]]."
headline:
  says: "shut down"
  consequence: "{battery.fields.low}"
  reason: "the node[[ {elsewhere}]] was shut down"
phrases:
  battery.fields.low:
    "": "It had logged a power problem before that."
    "*": "Its UPS had reported a low battery, which likely prompted the shutdown."
check:
  name: "Shutdown after a power failure"
  fallback: true
course: event
criticality: low
severity_reason: "a shutdown stops every guest on the node"
confidence: 0.85
per: node
find:
  - {as: asked, state: node.stopping, where: {by: {not: [reboot, kexec]}}, on: same}
  - {as: battery, event: ups_power_failure, on: same, between: [asked.start - 1h, asked.start]}
  - {as: last, event: ups_power_failure, on: same, between: [asked.start - 1h, asked.start], pick: last}
  - {as: lasting, absence: {event: ups.power_back, on: same, between: [last.start, asked.start - 5m]}, coverage: best_effort}
  - as: unexplained
    absence:
      any:
        - {state: node.ended, where: {trigger: ups}, on: same, between: [asked.start, asked.start + 1h]}
        - {event: ups_shutdown_started, on: same, between: [asked.start - 5m, asked.start + 5m]}
    coverage: best_effort
proof: [battery, asked]
diagnose:
  - text: "Check the event log of the UPS and the power supply of {node}"
avoid: []
fix: []
why: |
  A UPS monitor shuts a node down before the battery is empty.
not_to_confuse:
  - "A planned shutdown that happened to follow a self-test of the UPS."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: a site script watches the UPS
    lines:
      alpha: |
        Mar 14 02:10:00 alpha ups-watch[980]: switched to battery
        Mar 14 02:20:03 alpha systemd-logind[880]: System is powering down.
        Mar 14 02:20:49 alpha systemd[1]: Reached target poweroff.target - System Power Off.
    expect: {fires: {nodes: [alpha]}}
  - name: no power problem
    lines:
      alpha: |
        Mar 14 02:20:03 alpha systemd-logind[880]: System is powering down.
        Mar 14 02:20:49 alpha systemd[1]: Reached target poweroff.target - System Power Off.
    expect: {fires: false}
  - name: only one unrelated line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
  - name: power had returned long before the shutdown
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:10:00 alpha upsmon[811]: UPS rack@localhost on battery
        Mar 14 02:10:10 alpha upsmon[811]: UPS rack@localhost on line power
        Mar 14 02:40:00 alpha systemd-logind[744]: System is powering down.
    expect: {fires: false}
