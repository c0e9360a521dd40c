id: guest-out-of-memory
class: resource_exhaustion
title: "{kill.fields.limit}[[ on {node}]] reached its memory limit"
summary: "{kill.fields.limit}[[ on {node}]] reached its memory limit[[ of {kill.fields.size}]][[ at {kill.start}]].[[ The OOM killer terminated {kill.fields.comm}.]][[ The process belonged to {kill.fields.unit}.service.]] The limit was set by a control group (cgroup)."
course: event
headline:
  subject: "{kill.fields.limit}[[ on {node}]]"
  says: "reached its memory limit"
  consequence: "[[The OOM killer terminated {kill.fields.victim}.]]"
  reason: "a memory limit[[ on {elsewhere}]] was reached"
  lead: "[[The limit was {kill.fields.size}.]][[ It has since been raised to {kill.fields.raised_to}.]]"
  question: "[[{kill.fields.has_log}]]"
phrases:
  kill.fields.has_log:
    "": "[[Whether {kill.fields.comm} was started again automatically. Only the log of {kill.fields.guest} shows that.]]"
    "*": "[[Why {kill.fields.guest} needed more memory.]]"
  kill.fields.victim:
    "*": "{kill.fields.comm}[[ of {kill.fields.guest_unit}]]"
  kill.fields.limit:
    guest: "{kill.fields.guest}"
    service_in_guest: "{kill.fields.limit_unit} in {kill.fields.guest}"
    group_in_guest: "{kill.fields.limit_unit} in {kill.fields.guest}"
    service: "{kill.fields.limit_unit}"
    group: "{kill.fields.limit_unit}"
    "": "A container or service"
impact: {effect: unknown, text: "Process terminated by the OOM killer"}
check: "OOM kills at the memory limit of a guest or service"
criticality: low
severity_reason: "the OOM killer acted only inside one guest or service"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: kill, state: memory.exhausted, where: {scope: group}, on: same}
guests: "{kill.fields.guest}"
diagnose:
  - text: "Check which control group reached its limit"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel[[ --since {kill.start}]] --no-pager | grep oom-kill: | tail"
    where: {limit: ""}
    expect: "`oom_memcg=` names the control group. For a container, it is `/lxc/` followed by the container ID. A longer path names a group inside the container."
  - text: "To determine the effect, add the journal of {guests} to the analysis"
    where: {guest: {contains: "ct:"}, has_log: ""}
    on: "the node of {guests}"
    command: "(umask 077; set -C; pct exec {vmid} -- journalctl -o short-iso-precise -n 100000 --no-pager > ct{vmid}.log)"
    expect: "a file for `analyze --guest-log {vmid}=ct{vmid}.log`."
avoid: []
fix:
  - text: "Check that {kill.fields.guest_unit} in {guests} is running again, and start it otherwise"
    on: "{node}"
    command: "pct exec {vmid} -- systemctl status --no-pager {kill.fields.guest_unit}"
    where: {guest_unit: {not: ""}, has_log: ""}
    aim: diagnose
  - text: "Raise the memory limit of the guest or service, or reduce its workload"
    where: {raised_to: "", limit: {not: [service_in_guest, group_in_guest]}}
    aim: prevent
  - text: "Raise the limit inside {guests}, such as `MemoryMax=` of a service or `--memory` of a Docker container, or reduce the workload. More memory for {guests} does not raise that limit"
    where: {limit: [service_in_guest, group_in_guest]}
    aim: prevent
why: |
  When a control group reaches its memory limit, the OOM killer terminates a process in that group. Other guests and
  services keep running.
not_to_confuse:
  - "A node that runs out of memory."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pct.html#pct_memory
examples:
  - name: in a container
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: oom-kill:constraint=CONSTRAINT_MEMCG,nodemask=(null),cpuset=ns,mems_allowed=0,oom_memcg=/lxc/103,task_memcg=/lxc/103/ns/system.slice/mysql.service,task=mysqld,pid=40211,uid=100000
        Mar 14 02:13:07 alpha kernel: Memory cgroup out of memory: Killed process 40211 (mysqld) total-vm:9123456kB, anon-rss:8123456kB, file-rss:0kB, shmem-rss:0kB, UID:100000 pgtables:17000kB oom_score_adj:0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the node itself
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: Out of memory: Killed process 40211 (kvm) total-vm:9123456kB, anon-rss:8123456kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:17000kB oom_score_adj:0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
