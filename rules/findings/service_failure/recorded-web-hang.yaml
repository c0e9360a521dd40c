id: recorded-web-hang
class: service_failure
title: "The web interface[[ of {node}]] hung"
summary: "pveproxy[[ on {node}]] did not respond to connections[[ from {hang.start}]][[ until {hang.end}]]."
check: {name: "Hangs of the web interface that the recorder saw", fallback: true}
course: outage
headline:
  subject: "The web interface (pveproxy)[[ on {node}]]"
  says: "hung"
  since: "has not responded"
  now: "does not respond"
  recovered: "responded again"
  reason: "pveproxy[[ on {elsewhere}]] hung"
criticality: medium
severity_reason: "the web interface and the API of the node were unavailable"
confidence: 0.97
impact: {interrupts: cluster}
breaks: "web@{node}"
find:
  - {as: hang, state: recorded.service, where: {name: pveproxy}}
diagnose:
  - text: "Check what the workers of pveproxy are waiting for"
    on: "{node}"
    command: "ps -eo pid,stat,etimes,wchan:32,args | grep '[p]veproxy'"
    expect: "state `S`. State `T` means that a signal has stopped the process, and `D` that it waits for a file system."
    while: lasting
  - text: "Read the messages of pveproxy from before the hang"
    on: "{node}"
    command: "journalctl -u pveproxy --until {hang.start} -r -n 50 | tac"
why: |
  systemd lists a hung pveproxy as active, and nothing logs the hang. Running guests do not depend on it.
references:
  - https://pve.proxmox.com/pve-docs/pveproxy.8.html
always_tells: It reads only the optional recorder, and is never listed as passed or not run.
examples:
  - name: pveproxy hangs for three minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 service pveproxy is hung (was=responding age=6)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 service pveproxy is responding (was=hung age=2)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it is slow for ten seconds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 service pveproxy is hung (was=responding age=6)
        Mar 14 02:13:19 alpha pveforensics-recorder[812]: recorder/1 service pveproxy is responding (was=hung age=2)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
