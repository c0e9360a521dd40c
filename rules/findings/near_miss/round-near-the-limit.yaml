id: round-near-the-limit
class: near_miss
check: "HA loops of 45 s or more"
component: ha
title: "An HA loop[[ on {node}]] took {slow.fields.seconds} s"
summary: "HA[[ on {node}]] reported[[ at {slow.at}]] that one loop took {slow.fields.seconds} s. The watchdog is updated once per loop and expires after 60 s."
headline:
  subject: "An HA loop[[ on {node}]]"
  says: "took {slow.fields.seconds} s"
  consequence: "The watchdog resets a node after 60 s without an update."
criticality: medium
severity_reason: "the watchdog resets the node after 60 s without an update"
confidence: 0.85
course: event
per: node
merge: 5m
find:
  - {as: slow, event: ha_loop_too_long, where: {seconds: {above: 44}}, on: same}
  - {as: armed, state: ha.armed, on: same, between: [slow.at - 60s, slow.at]}
  - {as: alive, absence: {any: [{state: node.ended, where: {manner: [unclean, clean]}, on: same, between: [slow.at - 2m, slow.at + 3m]}, {event: [watchdog_expired, watchdog_client_died], on: same, between: [slow.at - 2m, slow.at + 2m]}]}, coverage: best_effort}
causes:
  - {name: storage-stall, cause: storage_stall, prior: 0.0, for: [{weight: 2.5, because: "the kernel reported hung tasks or storage errors at about that time", event: [hung_task, disk_io_error, zfs_pool_suspended, zfs_deadman], on: same, between: [slow.at - 5m, slow.at]}], asks_for: node_log, decided_by: "the kernel log for the preceding minutes"}
  - {name: cluster-fs, cause: network, prior: -0.5, for: [{weight: 2.5, because: "corosync or NIC errors were logged, which can block pmxcfs", state: node.network_trouble, where: {explained_by: ""}, on: any, between: [slow.at - 2m, slow.at]}], asks_for: node_log, decided_by: "the corosync log for the preceding minutes"}
  - {name: starved-host, cause: starved_host, prior: -0.5, for: [{weight: 2.5, because: "the kernel or corosync reported that the node stalled", event: [soft_lockup, rcu_stall, corosync_sched_miss, totem_process_pause], on: same, between: [slow.at - 5m, slow.at]}], decided_by: "the load and memory history of the node"}
  - {name: clock-step, cause: clock_step, prior: -1.0, for: [{weight: 5.0, because: "the clock was stepped, and HA measures the loop time with that clock", event: [clock_stepped, clock_jump], on: same, between: [slow.at - 2m, slow.at + 10s]}], asks_for: node_log, decided_by: "the log of chrony or systemd-timesyncd"}
  - {name: unknown, cause: unknown, prior: 0.3, asks_for: node_log, decided_by: "the journal of pve-cluster, corosync and the kernel for the preceding five minutes"}
diagnose:
  - text: "Review the journal of {node} for other delays just before the slow loop"
    on: "{node}"
    command: "journalctl --until {slow.at} -r -n 300 | tac"
    expect: "no storage timeouts or hung tasks appear. Either can delay an HA loop."
avoid: []
fix: []
prevent:
  - text: "Fix the slow storage or reduce the load on {node}, because a loop of more than 60 s resets the node"
why: |
  An HA loop normally takes 5 to 10 s. A loop of more than 60 s lets the watchdog expire, even if the network is
  healthy.
not_to_confuse:
  - "An occasional loop of 30 to 40 s on a slow disk, which is well below the limit."
  - "A forward clock step, which inflates the reported loop time."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: fifty seconds on an armed node
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:12:40 alpha kernel: [  918.212345] INFO: task pmxcfs:1411 blocked for more than 120 seconds.
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: loop took too long (52 seconds)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:30:01 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha], cause: storage_stall}}
  - name: thirty-one seconds
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: loop took too long (31 seconds)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the watchdog was quicker
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: loop took too long (59 seconds)
        Mar 14 02:13:35 alpha watchdog-mux[812]: client (PID 1900) watchdog expired - disable watchdog updates
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      alpha: |
        Mar 14 02:14:20 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
