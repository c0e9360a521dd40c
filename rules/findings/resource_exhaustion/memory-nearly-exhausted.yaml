id: memory-nearly-exhausted
class: resource_exhaustion
title: "Almost no memory was available[[ on {node}]]"
summary: "Only {memory.fields.available_mib} MiB of {memory.fields.total_mib} MiB of memory ({memory.fields.available_percent}%) were available[[ on {node}]].[[ The swap was {memory.fields.swap_percent}% full.]][[ The largest listed process was {memory.fields.process}, with {memory.fields.process_percent}% of the memory.]]"
check: "Available memory"
weighed_as: [out_of_memory]
course: fault
headline:
  says: "had only {memory.fields.available_mib} MiB of memory available"
  many: "had almost no memory available"
  since: "has had only {memory.fields.available_mib} MiB of memory available"
  since_many: "have had almost no memory available"
  now: "has only {memory.fields.available_mib} MiB of memory available[[, and its swap is {memory.fields.swap_percent}% full]]"
  now_many: "have almost no memory available"
  reason: "the node[[ {elsewhere}]] had almost no memory available"
  lead: "[[The process {memory.fields.process} was using {memory.fields.process_percent}% of the memory.]]"
  consequence: "The OOM killer can terminate a guest if memory use grows."
criticality: medium
severity_reason: "the OOM killer can terminate a guest if memory use grows"
confidence: 0.9
per: node
merge: 1d
find:
  - as: memory
    any:
      - {snapshot: meminfo, where: {available_percent: {below: 2}, available_mib: {below: 1024}}, on: same}
      - {snapshot: memory_total, where: {available_percent: {below: 2}, available_mib: {below: 1024}}, on: same}
diagnose:
  - text: "Check the available memory, the size of the ZFS ARC and the largest processes"
    on: "{node}"
    command: "grep MemAvailable /proc/meminfo; grep -s -w -e size -e c_min /proc/spl/kstat/zfs/arcstats; ps -eo rss,pid,comm --sort=-rss | head"
    expect: "`MemAvailable` is above 2 GB. It does not include the ZFS ARC, which can shrink from `size` to `c_min`."
avoid:
  - text: "Do not start more guests on {node} until memory is available"
fix:
  - text: "Migrate or shut down a guest, or limit the ZFS ARC, to free up memory"
    aim: prevent
    standalone: "Shut down a guest, or limit the ZFS ARC, to free up memory"
why: |
  `MemAvailable` is the kernel's estimate of the memory that processes can still get without swapping. When it runs out,
  the node slows down, and the OOM killer usually terminates the largest VM.
not_to_confuse:
  - "A low `MemFree`, which is normal because the kernel uses free memory as cache."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_zfs_limit_memory_usage
examples:
  - name: 250 MiB of 64 GiB are left
    files:
      alpha/proc/meminfo: |
        MemTotal:       67108864 kB
        MemFree:          200000 kB
        MemAvailable:     256000 kB
    expect: {fires: {nodes: [alpha]}}
  - name: top shows a full swap
    files:
      alpha/top.txt: |
        MiB Mem :  64000.0 total,    200.0 free,  63500.0 used,    300.0 buff/cache
        MiB Swap:   8000.0 total,     80.0 free,   7920.0 used.    310.0 avail Mem
    expect: {fires: {nodes: [alpha]}}
  - name: the cache uses the free memory
    files:
      alpha/proc/meminfo: |
        MemTotal:       67108864 kB
        MemFree:          200000 kB
        MemAvailable:   30000000 kB
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
