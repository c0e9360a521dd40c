id: no-memory-in-one-piece
class: resource_exhaustion
title: "A kernel memory allocation failed[[ on {node}]]"
summary: "The kernel of {node} could not allocate memory for {lack.fields.comm}[[ at {lack.start}]]. This happens when free memory is low or fragmented."
course: event
headline:
  says: "had a kernel memory allocation failure"
  many: "had kernel memory allocation failures"
  consequence: "This happens when free memory is low or fragmented."
  reason: "a kernel memory allocation[[ on {elsewhere}]] failed"
phrases:
  lack.fields.comm: {"": a task}
check: "Kernel memory allocations"
criticality: low
severity_reason: "the kernel usually retries or drops only the affected request"
criticality_when:
  - {to: medium, because: "the OOM killer was also invoked around that time", when: {state: memory.exhausted, on: same, between: [lack.start - 30m, lack.end + 30m]}}
confidence: 0.9
per: node
merge: 1h
find:
  - {as: lack, event: memory.allocation_failed, on: same}
diagnose:
  - text: "Check the amount of free memory and its fragmentation"
    on: "{node}"
    command: "cat /proc/buddyinfo && grep -E 'MemAvailable|MemFree|SwapFree' /proc/meminfo"
    expect: "the right-hand columns of /proc/buddyinfo are not all zero. Zeros there mean that no large contiguous blocks are free."
avoid: []
fix: []
prevent:
  - text: "Keep more memory free on {node} by running fewer guests, lowering `zfs_arc_max` or raising `vm.min_free_kbytes`"
why: |
  A failed allocation usually delays only a network packet or a single request, which is then retried. Persistent
  failures can break connections and stall file systems.
not_to_confuse:
  - "An out-of-memory condition in which the OOM killer terminates a process."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_zfs_limit_memory_usage
examples:
  - name: a large piece
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: vhost-2310: page allocation failure: order:4, mode:0x40dc0(GFP_KERNEL|__GFP_COMP|__GFP_ZERO), nodemask=(null),cpuset=/,mems_allowed=0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: nothing of it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
