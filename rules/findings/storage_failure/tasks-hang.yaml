id: tasks-hang
class: storage_failure
title: "The kernel[[ on {node}]] reported a hung task"
summary: "The kernel of {node} reported[[ at {stuck.start}]] that {stuck.fields.comm} was hung[[ and had been blocked for more than {stuck.fields.seconds} s]]."
course: event
headline:
  says: "reported a hung kernel task[[ ({stuck.fields.comm})]]"
  many: "reported hung kernel tasks"
  reason: "a process[[ on {elsewhere}]] hung in the kernel"
check: "Hung kernel tasks"
criticality: medium
severity_reason: "a process that is blocked in the kernel makes no progress and usually cannot be killed"
criticality_when:
  - {to: high, because: "a cluster daemon or a systemd process was among the hung processes", when: {event: hung_task, where: {comm: [pmxcfs, cfs_loop, corosync, pve-ha-lrm, pve-ha-crm, watchdog-mux, systemd]}, on: same, between: [stuck.start, stuck.end]}}
confidence: 0.9
per: node
merge: 30m
find:
  - {as: stuck, event: hung_task, on: same}
  - as: no_fuse
    # A Proxmox VE process that waits for FUSE has a rule of its own.
    any:
      - {absence: {event: fuse_wait, on: same, between: [stuck.start, stuck.start + 1s]}, coverage: best_effort}
      - {absence: {event: hung_task, where: {comm: [pveproxy, pveproxy worker, pvedaemon, pvedaemon worke, pvestatd, pvescheduler, pve-firewall, pve-ha-lrm, pve-ha-crm, pvesr, pvecm, pvesh, qm, pct, spiceproxy]}, on: same, between: [stuck.start, stuck.start]}, coverage: best_effort}
  - as: calm
    absence: {any: [{state: [storage.slow, storage.offline, storage.degraded, disk.failing, filesystem.damaged], where: {phase: ""}, on: same, between: [stuck.start - 30m, stuck.end + 10m]}, {event: [kernel_oops, zfs_panic, soft_lockup, hard_lockup], on: same, between: [stuck.start - 1d, stuck.end + 10m]}]}
    coverage: best_effort
  - as: shortage  # The collected state says nothing about a hang long before the end of the log.
    all:
      - any:
          - {snapshot: pressure, where: {resource: memory, percent: {above: 20}}, on: same}
          - {snapshot: meminfo, where: {available_percent: {below: 2}, available_mib: {below: 1024}}, on: same}
          - {snapshot: memory_total, where: {available_percent: {below: 2}, available_mib: {below: 1024}}, on: same}
      - {state: node.ended, where: {manner: open}, on: same, between: [stuck.start, stuck.end + 2h]}
    optional: true
causes:
  - {name: storage, cause: storage_stall, prior: 0.5, asks_for: node_log, decided_by: "the call trace after each hung task message (file system, NFS, Ceph or block layer functions point to storage)"}
  - name: memory
    cause: out_of_memory
    prior: -0.5
    for:
      - {weight: 2.0, because: "the OOM killer was invoked around that time", state: memory.exhausted, on: same, between: [stuck.start - 30m, stuck.end + 10m]}
      - {weight: 2.0, stated: true, because: "the call trace shows a process that waited for swap or for free memory", event: memory_wait, on: same, between: [stuck.start, stuck.end + 1s]}
      - weight: 2.0
        because: "the node was short of memory when its state was collected shortly afterward"
        all:
          - any:
              - {snapshot: pressure, where: {resource: memory, percent: {above: 20}}, on: same}
              - {snapshot: meminfo, where: {available_percent: {below: 2}, available_mib: {below: 1024}}, on: same}
          - {state: node.ended, where: {manner: open}, on: same, between: [stuck.start, stuck.end + 2h]}
    decided_by: "the memory and swap graphs of the node for the time of the hang"
  - {name: unknown, cause: unknown, prior: 0.3, asks_for: node_log, decided_by: "the call traces in the kernel log"}
diagnose:
  - text: "Review the call traces of the hung processes"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel[[ --since {stuck.start}]] --no-pager | grep -A25 'blocked.* for more than' | head -n 150"
    expect: "the first lines of each `Call Trace` name the driver or file system in which the process was waiting."
  - text: "Check whether any processes are still blocked"
    on: "{node}"
    command: "ps -eo pid,stat,wchan:32,comm | awk '$2 ~ /D/'"
    expect: "no output. A process that stays in state `D` indefinitely can be removed only by a reboot."
avoid: []
fix: []
why: |
  A process that is blocked in the kernel usually cannot be killed. Backups, guests and even `reboot` can hang while
  they wait for it. If the HA services are blocked, an armed watchdog resets the node.
not_to_confuse:
  - "A known storage outage, in which hung processes are a consequence."
references:
  - https://docs.kernel.org/admin-guide/sysctl/kernel.html#hung-task-timeout-secs
examples:
  - name: a guest's process
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:13:07 alpha kernel: INFO: task vhost-40211:40215 blocked for more than 120 seconds.
        Mar 14 02:15:08 alpha kernel: INFO: task vhost-40211:40215 blocked for more than 241 seconds.
        Mar 14 02:30:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the process waits for swap
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: INFO: task kvm:40215 blocked for more than 120 seconds.
        Mar 14 02:13:07 alpha kernel:  do_swap_page+0x2a4/0xb10
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], cause: out_of_memory}}
  - name: behind a NAS that is gone
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:11:07 alpha kernel: nfs: server 192.0.2.5 not responding, still trying
        Mar 14 02:13:07 alpha kernel: INFO: task vhost-40211:40215 blocked for more than 120 seconds.
        Mar 14 02:30:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
  - name: a storage that was merely late at boot explains nothing
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:00:20 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:05:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: INFO: task vhost-40211:40215 blocked for more than 120 seconds.
        Mar 14 02:30:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha]}}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
