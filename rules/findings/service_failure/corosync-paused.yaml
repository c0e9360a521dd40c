id: corosync-paused
class: service_failure
title: "Corosync[[ on {node}]] was not scheduled[[ for {pause.duration}]]"
summary: "Corosync[[ on {node}]] reported that it was not scheduled[[ for {pause.duration}]][[, starting at about {pause.start}]]. This usually indicates an overloaded or paused host."
check: "Scheduling pauses of corosync"
component: cluster
course: outage
headline:
  subject: "Corosync[[ on {node}]]"
  says: "stalled"
  since: "has been stalled"
  now: "is stalled"
  recovered: "resumed"
  consequence: "The process was not scheduled, which usually indicates an overloaded or paused host."
  reason: "corosync[[ on {elsewhere}]] stalled without CPU time"
criticality: medium
severity_reason: "a pause longer than the token timeout drops the node from the cluster"
confidence: 0.92
per: node
merge: 30s
find:
  - {as: pause, state: node.paused, on: same}
causes:
  - name: starved-host
    cause: starved_host
    prior: 1.0
    for:
      - {weight: 2.0, because: "the kernel reported lockups, stalls or hung tasks", event: [soft_lockup, rcu_stall, hung_task], on: same, between: [pause.start - 2m, pause.end + 30s]}
      - {weight: 3.0, because: "the node's metrics show a shortage of CPU or memory at that time", state: node.burdened, where: {how: [cpu, memory]}, on: same, between: [pause.start - 2m, pause.start]}
    decided_by: "the load, memory pressure and CPU steal time of the node at that time"
  - name: storage-stall
    cause: storage_stall
    prior: -0.5
    for:
      - {weight: 2.5, because: "the kernel reported I/O errors, a suspended pool or hung tasks at that time", event: [disk_io_error, zfs_pool_suspended, hung_task], on: same, between: [pause.start - 2m, pause.end + 30s]}
      - {weight: 4.5, because: "the node's metrics show that it was waiting for its disks at that time", state: node.burdened, where: {how: io}, on: same, between: [pause.start - 2m, pause.start]}
    asks_for: node_log
    decided_by: "the kernel log at that time"
  - name: hypervisor
    cause: hypervisor_reset
    prior: -2.5
    for:
      - {weight: 2.5, because: "the node is a virtual machine or logged a clock jump, so it may have been paused", event: [host_is_virtual_machine, vm_pause_or_tsc], on: same, between: [pause.start - 30d, pause.end + 30s]}
    decided_by: "the log of the hypervisor, if the node is a virtual machine"
diagnose:
  - text: "Check the journal and the load and memory graphs of {node} at the time of the pause"
    on: "{node}"
    command: "journalctl --until {pause.end} -r -n 200 | tac"
avoid: []
fix: []
prevent:
  - text: "If {node} was overloaded, reduce its load, for example by rescheduling backups or assigning less memory to its guests"
why: |
  Corosync needs CPU time at short intervals. If it pauses for longer than the token timeout, the other nodes treat the
  node as failed.
not_to_confuse:
  - "A link failure. A paused node logs the pause itself, while its peers log only a token timeout."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: not scheduled for eight seconds
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync main process was not scheduled (@1710378787123) for 7995.5000 ms (threshold is 2920.0000 ms). Consider token timeout increase.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: nothing paused
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no corosync line
    lines:
      alpha: |
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
