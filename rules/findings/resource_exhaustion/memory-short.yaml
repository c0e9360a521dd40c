id: memory-short
class: resource_exhaustion
title: "{node} was short of memory"
summary: "{node} was short of memory, and pvestatd logged slow status updates.[[ The problem was detected at {short.start}.]][[ The OOM killer then terminated {short.fields.killed}.]] Timeouts of locks, storages and guests around that time can be a result of the shortage."
course: outage
headline:
  says: "was short of memory"
  many: "were short of memory"
  since: "has been short of memory"
  since_many: "have been short of memory"
  now: "is short of memory"
  now_many: "are short of memory"
  consequence: "[[The OOM killer then terminated {short.fields.killed}.]]"
  reason: "the node[[ {elsewhere}]] ran short of memory"
check: "Memory pressure"
criticality: high
severity_reason: "memory pressure can slow all guests and services of the node"
confidence: 0.95
per: node
merge: 30m
find:
  - {as: short, state: memory.short, on: same}
diagnose:
  - text: "Check the available memory and the memory pressure"
    on: "{node}"
    command: "grep -E 'MemAvailable|SwapFree' /proc/meminfo; cat /proc/pressure/memory"
    expect: "`MemAvailable` is above 2 GB, and `full avg60` is near 0."
  - text: "Check the size of the ZFS ARC and its limit"
    on: "{node}"
    command: "grep -w -e size -e c_max /proc/spl/kstat/zfs/arcstats"
    where: {has_zfs: "yes"}
  - text: "List the running guests"
    on: "{node}"
    command: "qm list; pct list"
avoid:
  - text: "Do not remove locks or storages because of timeouts during the memory shortage"
fix:
  - text: "Migrate or shut down a guest to free up memory before the OOM killer terminates one"
    aim: prevent
    standalone: "Shut down a guest to free up memory before the OOM killer terminates one"
    while: lasting
prevent:
  - text: "Limit the total guest memory on {node}, or add RAM, so that the guests and the host fit into its physical memory together"
why: |
  A node without free memory repeatedly evicts and rereads program code, which delays all processes. Status updates,
  locks, backups and guest commands then time out, which can look like several unrelated failures.
not_to_confuse:
  - "One or two memory pressure messages from journald, which also flushes its caches on healthy nodes."
  - "A hung storage. In that case, memory is free, and other nodes are usually affected too."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_zfs_limit_memory_usage
examples:
  - name: daemons slow down until a guest is killed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:03:07 alpha systemd-journald[391]: Under memory pressure, flushing caches.
        Mar 14 02:04:20 alpha pvestatd[1820]: status update time (31.204 seconds)
        Mar 14 02:07:41 alpha systemd-journald[391]: Under memory pressure, flushing caches.
        Mar 14 02:09:02 alpha pvescheduler[1501]: jobs: cfs-lock 'file-jobs_cfg' error: got lock request timeout
        Mar 14 02:13:50 alpha systemd-journald[391]: Under memory pressure, flushing caches.
        Mar 14 02:16:07 alpha kernel: Out of memory: Killed process 40211 (kvm) total-vm:9123456kB, anon-rss:8123456kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:17000kB oom_score_adj:0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: an older journal says nothing of it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:04:20 alpha pvestatd[1820]: status update time (31.204 seconds)
        Mar 14 02:06:41 alpha pvestatd[1820]: status update time (44.310 seconds)
        Mar 14 02:09:02 alpha pvestatd[1820]: status update time (61.877 seconds)
        Mar 14 02:12:50 alpha pvestatd[1820]: status update time (83.016 seconds)
        Mar 14 02:16:07 alpha kernel: Out of memory: Killed process 40211 (kvm) total-vm:9123456kB, anon-rss:8123456kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:17000kB oom_score_adj:0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the journal gives its caches up at night while all goes on as ever
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:02:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:02:10 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:03:07 alpha systemd-journald[391]: Under memory pressure, flushing caches.
        Mar 14 02:07:41 alpha systemd-journald[391]: Under memory pressure, flushing caches.
        Mar 14 02:13:50 alpha systemd-journald[391]: Under memory pressure, flushing caches.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
