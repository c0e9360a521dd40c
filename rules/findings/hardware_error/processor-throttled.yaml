id: processor-throttled
class: hardware_error
title: "The CPUs of {node} were thermally throttled"
summary: "The CPUs of {node} repeatedly reported thermal throttling[[ from {heat.start} to {heat.end}]]."
headline:
  subject: "The CPUs[[ of {node}]]"
  says: "overheated and were throttled"
  since: "have had episodes of overheating"
  now: "are overheating"
  reason: "the CPUs[[ of {elsewhere}]] overheated"
course: fault
intermittent: true
criticality: low
severity_reason: "throttling protects the CPU, but slows the node down"
confidence: 0.9
check: "Sustained CPU thermal throttling"
weighed_as: [thermal]
per: node
merge: 1d
find:
  - as: heat
    threshold: {event: thermal_throttle, on: same}
    count: 20
    within: 1h
causes:
  - {name: heat, cause: thermal, prior: 1.0, decided_by: "the fans, air filters, room temperature and firmware power limits"}
diagnose:
  - text: "Check the temperatures of {node}, and check its fans in the BMC"
    on: "{node}"
    command: "grep . /sys/class/thermal/thermal_zone*/temp"
    expect: "values below 90000 (90 °C). CPUs are typically throttled above that."
avoid: []
fix: []
prevent:
  - text: "Clean the fans and air filters of {node}, and check the room temperature"
why: |
  Throttling slows a node down under load, which can delay corosync and the HA services. If the temperature keeps
  rising, the node shuts down.
not_to_confuse:
  - "A few reports under full load."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: two reports a minute
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:10:07 alpha kernel: mce: CPU0: Package temperature above threshold, cpu clock throttled (total events = 1)
        Mar 14 02:10:37 alpha kernel: mce: CPU1: Package temperature above threshold, cpu clock throttled (total events = 2)
        Mar 14 02:11:07 alpha kernel: mce: CPU2: Package temperature above threshold, cpu clock throttled (total events = 3)
        Mar 14 02:11:37 alpha kernel: mce: CPU3: Package temperature above threshold, cpu clock throttled (total events = 4)
        Mar 14 02:12:07 alpha kernel: mce: CPU4: Package temperature above threshold, cpu clock throttled (total events = 5)
        Mar 14 02:12:37 alpha kernel: mce: CPU5: Package temperature above threshold, cpu clock throttled (total events = 6)
        Mar 14 02:13:07 alpha kernel: mce: CPU6: Package temperature above threshold, cpu clock throttled (total events = 7)
        Mar 14 02:13:37 alpha kernel: mce: CPU7: Package temperature above threshold, cpu clock throttled (total events = 8)
        Mar 14 02:14:07 alpha kernel: mce: CPU0: Package temperature above threshold, cpu clock throttled (total events = 9)
        Mar 14 02:14:37 alpha kernel: mce: CPU1: Package temperature above threshold, cpu clock throttled (total events = 10)
        Mar 14 02:15:07 alpha kernel: mce: CPU2: Package temperature above threshold, cpu clock throttled (total events = 11)
        Mar 14 02:15:37 alpha kernel: mce: CPU3: Package temperature above threshold, cpu clock throttled (total events = 12)
        Mar 14 02:16:07 alpha kernel: mce: CPU4: Package temperature above threshold, cpu clock throttled (total events = 13)
        Mar 14 02:16:37 alpha kernel: mce: CPU5: Package temperature above threshold, cpu clock throttled (total events = 14)
        Mar 14 02:17:07 alpha kernel: mce: CPU6: Package temperature above threshold, cpu clock throttled (total events = 15)
        Mar 14 02:17:37 alpha kernel: mce: CPU7: Package temperature above threshold, cpu clock throttled (total events = 16)
        Mar 14 02:18:07 alpha kernel: mce: CPU0: Package temperature above threshold, cpu clock throttled (total events = 17)
        Mar 14 02:18:37 alpha kernel: mce: CPU1: Package temperature above threshold, cpu clock throttled (total events = 18)
        Mar 14 02:19:07 alpha kernel: mce: CPU2: Package temperature above threshold, cpu clock throttled (total events = 19)
        Mar 14 02:19:37 alpha kernel: mce: CPU3: Package temperature above threshold, cpu clock throttled (total events = 20)
        Mar 14 02:20:07 alpha kernel: mce: CPU4: Package temperature above threshold, cpu clock throttled (total events = 21)
        Mar 14 02:20:37 alpha kernel: mce: CPU5: Package temperature above threshold, cpu clock throttled (total events = 22)
        Mar 14 02:21:07 alpha kernel: mce: CPU6: Package temperature above threshold, cpu clock throttled (total events = 23)
        Mar 14 02:21:37 alpha kernel: mce: CPU7: Package temperature above threshold, cpu clock throttled (total events = 24)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], cause: thermal}}
  - name: once
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:13:07 alpha kernel: mce: CPU2: Core temperature above threshold, cpu clock throttled (total events = 1)
        Mar 14 02:30:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
