id: pressure-high
class: resource_exhaustion
title: "The kernel[[ on {node}]] reported high {stall.fields.resource} pressure"
summary: "Tasks[[ on {node}]] were waiting for {stall.fields.resource} for {stall.fields.percent}% of the time, averaged over the 5 minutes before /proc/pressure was read."
check: "CPU, memory and I/O pressure in /proc/pressure"
weighed_as: [out_of_memory]
course: fault
kind: state
reading: true
headline:
  says: "had high {stall.fields.resource} pressure ({stall.fields.percent}%)"
  many: "had high resource pressure"
  since: "has had high {stall.fields.resource} pressure ({stall.fields.percent}%)"
  since_many: "have had high resource pressure"
  now: "has high {stall.fields.resource} pressure ({stall.fields.percent}%)"
  now_many: "have high resource pressure"
  reason: "the node[[ {elsewhere}]] had high {stall.fields.resource} pressure"
  consequence: "Guests and services can respond slowly."
phrases:
  stall.fields.resource: {cpu: CPU, io: I/O}
criticality: medium
severity_reason: "waiting for a resource can slow guests and delay Proxmox VE services"
confidence: 0.8
per: node
find:
  - as: stall
    any:
      - {snapshot: pressure, where: {resource: memory, percent: {above: 20}}, on: same}
      - {snapshot: pressure, where: {resource: [cpu, io], percent: {above: 50}}, on: same}
diagnose:
  - text: "Check whether the pressure persists, and which guests and services are waiting"
    on: "{node}"
    command: "head /proc/pressure/*; grep -s some /sys/fs/cgroup/*/*.pressure /sys/fs/cgroup/qemu.slice/*/*.pressure"
    expect: "`some avg60` is below 10. A high value in only one guest can be the result of that guest's own limits."
avoid: []
fix:
  - text: "If guests respond slowly, postpone backups and other bulk jobs, or migrate guests to another node"
    aim: prevent
    standalone: "If guests respond slowly, postpone backups and other bulk jobs"
    follows_check: true
why: |
  Pressure is the share of time in which at least one task waited for a resource. Sustained pressure can delay the
  Proxmox VE services as well as guests.
not_to_confuse:
  - "A guest that is throttled by its own CPU, memory or I/O limit."
  - "High I/O pressure without slow guests, which tasks that wait in io_uring can cause."
references:
  - https://docs.kernel.org/accounting/psi.html
examples:
  - name: two resources in one listing
    files:
      alpha/pressure.txt: |
        ==> /proc/pressure/cpu <==
        some avg10=1.00 avg60=1.00 avg300=1.00 total=1000
        ==> /proc/pressure/io <==
        some avg10=90.00 avg60=88.00 avg300=84.20 total=9000
        full avg10=80.00 avg60=78.00 avg300=74.00 total=8000
        ==> /proc/pressure/memory <==
        some avg10=40.00 avg60=38.00 avg300=30.00 total=9000
    expect: {fires: {nodes: [alpha], count: 2}}
  - name: a short burst
    files:
      alpha/proc/pressure/io: |
        some avg10=90.00 avg60=30.00 avg300=7.00 total=9000
        full avg10=80.00 avg60=28.00 avg300=6.00 total=8000
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
