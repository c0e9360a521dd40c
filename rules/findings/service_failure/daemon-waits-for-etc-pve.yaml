id: daemon-waits-for-etc-pve
class: service_failure
title: "{stuck.fields.comm}[[ on {node}]] hung, likely on pmxcfs (/etc/pve)"
summary: "The kernel[[ on {node}]] reported[[ at {stuck.start}]] that {stuck.fields.comm} had been blocked for more than {stuck.fields.seconds} s. A call trace shows a wait for a FUSE file system, which for this process is usually pmxcfs (/etc/pve).[[ pmxcfs had logged “{send.quote}” at {send.start}.]]"
headline:
  subject: "{stuck.fields.comm}[[ on {node}]]"
  says: "was hung"
  consequence: "It was likely waiting for pmxcfs (/etc/pve)[[, which had failed to send messages through corosync on {first.node}]]."
  reason: "a process[[ on {elsewhere}]] hung on a FUSE file system"
check:
  name: "Processes that hang on /etc/pve"
  fallback: true
impact: {interrupts: cluster}
course: event
criticality: medium
severity_reason: "a process that is blocked in the kernel makes no progress and usually cannot be killed"
confidence: 0.85
per: node
merge: 30m
breaks: "pmxcfs@{node}"
find:
  - {as: stuck, event: hung_task, where: {comm: [pveproxy, pveproxy worker, pvedaemon, pvedaemon worke, pvestatd, pvescheduler, pve-firewall, pve-ha-lrm, pve-ha-crm, pvesr, pvecm, pvesh, qm, pct, spiceproxy]}, on: same}
  - {as: trace, event: fuse_wait, on: same, between: [stuck.start, stuck.start + 1s]}
  - {as: storages, absence: {state: [storage.slow, storage.offline], where: {phase: ""}, on: same, between: [stuck.start - 30m, stuck.end + 10m]}, coverage: best_effort}
  - {as: first, event: [pmxcfs_cpg_failed, pmxcfs_cpg_retry], on: same, between: [stuck.start - 15m, stuck.start], pick: first, optional: true}
  - {as: send, event: [pmxcfs_cpg_failed, pmxcfs_cpg_retry], on: same, between: [stuck.start - 15m, stuck.start], pick: last, optional: true}
proof: [stuck, trace, send]
diagnose:
  - text: "Check the cluster membership and the messages of pmxcfs and corosync"
    on: "{node}"
    command: "pvecm status; journalctl -u pve-cluster -u corosync --until {stuck.start} -r -n 100 | tac"
avoid:
  - text: "Do not restart pve-cluster or corosync while HA is active on the node, because its watchdog may reset it"
fix: []
why: |
  pmxcfs provides /etc/pve through FUSE. While it cannot reach its peers, processes that access /etc/pve can block.
not_to_confuse:
  - "A storage that is mounted through FUSE, such as GlusterFS or SSHFS."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: the trace shows FUSE
    lines:
      alpha: |
        Mar 14 02:14:07 alpha kernel: INFO: task pvescheduler:911 blocked for more than 120 seconds.
        Mar 14 02:14:07 alpha kernel:  request_wait_answer+0x133/0x210
    expect: {fires: {count: 1}}
  - name: the trace shows a disk
    lines:
      alpha: |
        Mar 14 02:14:07 alpha kernel: INFO: task pvescheduler:911 blocked for more than 120 seconds.
        Mar 14 02:14:07 alpha kernel:  io_schedule+0x46/0x80
    expect: {fires: false}
  - name: only one unrelated line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
