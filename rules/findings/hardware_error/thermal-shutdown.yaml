id: thermal-shutdown
class: hardware_error
title: "{node} shut down because of overheating"
summary: "The kernel of {node} detected a critical temperature[[ ({heat.fields.temp} °C)]][[ at {heat.start}]] and began an emergency shutdown."
headline:
  says: "overheated and shut down"
  reason: "the node[[ {elsewhere}]] overheated"
course: event
criticality: high
severity_reason: "an emergency shutdown stops every guest on the node"
confidence: 0.97
check: "Thermal shutdown"
weighed_as: [thermal]
per: node
merge: 10m
find:
  - {as: heat, event: thermal_shutdown, on: same}
causes:
  - {name: thermal, cause: thermal, prior: 1.0, decided_by: "the fans, the room temperature and the BMC's event log"}
diagnose:
  - text: "Check the temperatures of {node}, and check its fans in the BMC"
    on: "{node}"
    command: "grep . /sys/class/thermal/thermal_zone*/temp"
    expect: "values below 90000 (90 °C). CPUs are typically throttled above that."
avoid: []
fix:
  - text: "Check the fans, air filters and room temperature of {node} before you start guests on it"
    aim: prevent
why: |
  A thermal shutdown protects the hardware, but may not leave guests enough time to shut down cleanly.
not_to_confuse:
  - "Brief thermal throttling of a CPU."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: a critical temperature
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: thermal thermal_zone0: critical temperature reached (105 C), shutting down
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], cause: thermal}}
  - name: throttled
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: CPU2: Core temperature above threshold, cpu clock throttled (total events = 1)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
