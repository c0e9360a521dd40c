id: no-process-started
class: resource_exhaustion
title: "{node} could not start a new process"
summary: "A daemon[[ on {node}]] could not fork a process[[ at {full.start}]]. This usually means that memory or process IDs ran out."
course: event
headline:
  says: "could not start a new process"
  consequence: "This usually means that memory or process IDs ran out."
  reason: "the node[[ {elsewhere}]] could not start a new process"
check: "Process creation failures"
criticality: high
severity_reason: "backups, migrations and other tasks fail without a worker process"
confidence: 0.9
per: node
merge: 30m
find:
  - {as: full, event: process.fork_failed, on: same}
diagnose:
  - text: "Check the memory usage and the number of processes"
    on: "{node}"
    command: "grep -E 'Mem|Swap' /proc/meminfo; ps -eo user= | sort | uniq -c | sort -n | tail -n 5; cat /proc/sys/kernel/pid_max"
avoid: []
fix:
  - text: "Shut down or migrate a noncritical guest to free up resources for the daemons"
    aim: prevent
    standalone: "Shut down a noncritical guest to free up resources for the daemons"
why: |
  Backups, migrations and the web interface fail when the daemons cannot fork worker processes. Guests normally keep
  running unless the OOM killer terminates them.
not_to_confuse:
  - "A guest that reached its own limit."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: the scheduler
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1590]: fork failed: Cannot allocate memory
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: workers change
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pveproxy[1520]: worker 40211 finished
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
