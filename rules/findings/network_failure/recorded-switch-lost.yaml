id: recorded-switch-lost
class: network_failure
title: "{nodes} lost their links at the same time, which points to a switch"
summary: "NIC {path.fields.nic} on {node} had no carrier[[ from {path.start}]][[ until {path.end}]]. At least one other node lost a link within seconds. NICs and cables of several nodes rarely fail together, so the likely cause is a shared switch or its power supply."
check: {name: "Simultaneous link losses that the recorder saw", fallback: true}
course: outage
headline:
  says: "lost a network link"
  many: "lost network links simultaneously"
  since: "has had a NIC without a link"
  since_many: "have each had a NIC without a link"
  now: "has a NIC without a link"
  now_many: "each have a NIC without a link"
  recovered: "had a network link again"
  consequence: "A shared switch is the likely cause."
  reason: "several nodes lost their links at once, which points to a switch"
criticality: high
severity_reason: "several nodes lost network links at the same time"
confidence: 0.9
merge: {within: 15s, on: any, subjects: any}
find:
  - {as: path, state: recorded.path, where: {fault: no-carrier, shared: "yes"}}
guests: "{path.fields.guests}"
impact: {effect: unreachable, text: "Behind the interface that failed"}
diagnose:
  - text: "Check the log of the switch for a restart, a power loss or a firmware update"
fix:
  - text: "Check the power and the port LEDs of the switch, and restart it if it does not respond"
    aim: restore
    acts: ["reconnect nodes"]
    while: lasting
why: |
  A switch failure interrupts all cluster, storage and guest traffic that passes through the switch.
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_network_configuration
always_tells: It reads only the optional recorder, and is never listed as passed or not run.
examples:
  - name: two nodes lose their links together
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (role=gateway via=vmbr0 below=eno1)
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:09 alpha pveforensics-recorder[812]: recorder/1 nic eno1 is no-carrier (was=up age=2)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is silent (was=answering age=6 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is silent (was=answering age=6 role=storage via=vmbr0 below=eno1)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 nic eno1 is up (was=no-carrier age=2)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (was=silent age=4 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (was=silent age=4 role=storage via=vmbr0 below=eno1)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:00:00 beta pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 beta pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (role=gateway via=vmbr0 below=eno1)
        Mar 14 02:00:00 beta pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:09 beta pveforensics-recorder[812]: recorder/1 nic eno1 is no-carrier (was=up age=2)
        Mar 14 02:13:13 beta pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is silent (was=answering age=6 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:13:13 beta pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is silent (was=answering age=6 role=storage via=vmbr0 below=eno1)
        Mar 14 02:16:09 beta pveforensics-recorder[812]: recorder/1 nic eno1 is up (was=no-carrier age=2)
        Mar 14 02:16:11 beta pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (was=silent age=4 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:16:11 beta pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (was=silent age=4 role=storage via=vmbr0 below=eno1)
    expect: {fires: {nodes: [alpha, beta], count: 1}}
  - name: one node loses its link
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (role=gateway via=vmbr0 below=eno1)
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (role=storage via=vmbr0 below=eno1)
        Mar 14 02:13:09 alpha pveforensics-recorder[812]: recorder/1 nic eno1 is no-carrier (was=up age=2)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is silent (was=answering age=6 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is silent (was=answering age=6 role=storage via=vmbr0 below=eno1)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 nic eno1 is up (was=no-carrier age=2)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.1 is answering (was=silent age=4 role=gateway via=vmbr0 below=eno1)
        Mar 14 02:16:11 alpha pveforensics-recorder[812]: recorder/1 target 10.0.0.20 is answering (was=silent age=4 role=storage via=vmbr0 below=eno1)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
