id: out-of-memory
class: resource_exhaustion
title: "{node} ran out of memory[[ {kill.fields.numa}]][[, and the OOM killer terminated {kill.fields.victim}]]"
summary: "{node} ran out of memory[[ {kill.fields.numa}]][[ at {kill.start}]][[ when {kill.fields.asked} requested more]].[[ The OOM killer terminated {kill.fields.victim}.]][[ The process ID was {kill.fields.pid}.]]"
course: event
headline:
  says: "ran out of memory[[ {kill.fields.numa}]]"
  consequence: "[[The OOM killer terminated {kill.fields.victim}.]]"
  lead: "[[The OOM killer terminated {kill.fields.victim}.]]"
  because: "[[{kill.fields.overcommitted}]]"
  reason: "the node[[ {elsewhere}]] ran out of memory"
  mechanism: "[[{node} had {kill.fields.size} of memory, and its running guests were configured with {kill.fields.promised}.]]"
phrases:
  kill.fields.overcommitted: {"yes": "the RAM was overcommitted"}
  kill.fields.numa: {"yes": "on a NUMA node"}
  kill.fields.victim:
    guest: "{kill.fields.guest}"
    process: "{kill.fields.comm}[[ of {kill.fields.guest_unit}]][[ in {kill.fields.guest}]]"
impact: {effect: unknown, text: "Process terminated by the OOM killer"}
check: "OOM killer activity"
criticality: high
severity_reason: "the OOM killer terminates guests or services without warning"
criticality_when:
  - {to: catastrophic, because: "the OOM killer terminated a cluster service", when: {state: memory.exhausted, where: {comm: [corosync, pmxcfs, cfs_loop, pve-ha-lrm, pve-ha-crm, watchdog-mux]}, on: same, between: [kill.start, kill.start]}}
confidence: 0.97
per: node
merge: 10m
find:
  - {as: kill, state: memory.exhausted, where: {scope: host}, on: same}
guests: "{kill.fields.guest}"
diagnose:
  - text: "Check which processes were using the memory at that time"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel[[ --since {kill.start}]] --no-pager | sed '/Killed process/q'"
    where: {dated: "yes"}
    expect: "the log contains a process table, in which `rss` is given in pages of 4 KiB."
  - text: "Check which processes were using the memory when the OOM killer ran"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --no-pager | sed -n '/invoked oom-killer/,/Killed process/p'"
    where: {dated: "no"}
    expect: "the log contains a process table, in which `rss` is given in pages of 4 KiB."
  - text: "Check the size of the ZFS ARC and its limit"
    on: "{node}"
    command: "grep -w -e size -e c_max /proc/spl/kstat/zfs/arcstats"
    where: {has_zfs: "yes"}
  - text: "List the running guests"
    on: "{node}"
    command: "qm list; pct list"
avoid: []
fix:
  - text: "Check that the service to which {kill.fields.comm}[[ in {kill.fields.guest}]] belonged is running again"
    aim: prevent
    where: {victim: process, guest_unit: ""}
  - text: "Check that {kill.fields.guest_unit} in {guests} is running again, and start it otherwise"
    on: "{node}"
    command: "pct exec {vmid} -- systemctl status --no-pager {kill.fields.guest_unit}"
    where: {guest_unit: {not: ""}}
    aim: diagnose
prevent:
  - text: "Limit the total guest memory on {node}, or add RAM, so that the guests and the host fit into its physical memory together"
why: |
  The OOM killer usually terminates the process that uses the most memory, which is often a VM. For that VM, the effect
  is the same as a power loss.
why_in_cluster: "Where HA is in use, the loss of one of its services can reset the node."
not_to_confuse:
  - "A container that reached its own memory limit while the node had free memory."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysadmin_zfs_limit_memory_usage
examples:
  - name: a guest is killed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: pvestatd invoked oom-killer: gfp_mask=0x140cca(GFP_HIGHUSER_MOVABLE|__GFP_COMP), order=0, oom_score_adj=0
        Mar 14 02:13:07 alpha kernel: oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=/,mems_allowed=0-1,global_oom,task_memcg=/qemu.slice/101.scope,task=kvm,pid=40211,uid=0
        Mar 14 02:13:07 alpha kernel: Out of memory: Killed process 40211 (kvm) total-vm:9123456kB, anon-rss:8123456kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:17000kB oom_score_adj:0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: only systemd's word on a virtual machine is there
    lines:
      alpha: |
        Mar 14 02:13:07 alpha systemd[1]: 117.scope: A process of this unit has been killed by the OOM killer.
        Mar 14 02:13:07 alpha systemd[1]: 117.scope: Failed with result 'oom-kill'.
        Mar 14 02:13:08 alpha qmeventd[1301]: Starting cleanup for 117
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: only the kernel's call for help is there
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: CPU 2/KVM invoked oom-killer: gfp_mask=0x140dca(GFP_HIGHUSER_MOVABLE|__GFP_COMP|__GFP_ZERO), order=0, oom_score_adj=0
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a container's own limit
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: Memory cgroup out of memory: Killed process 40211 (mysqld) total-vm:9123456kB, anon-rss:8123456kB, file-rss:0kB, shmem-rss:0kB, UID:100000 pgtables:17000kB oom_score_adj:0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
