id: corosync-crashed
class: service_failure
title: "Corosync[[ on {node}]] exited unexpectedly"
summary: "Corosync[[ on {node}]] exited unexpectedly[[ at {stop.start}]][[ and was running again at {stop.end}]].[[ It reported: “{refused.quote}”.]] A node has no quorum while corosync is not running."
check: "Crashes of corosync"
impact: {interrupts: cluster}
component: cluster
course: outage
headline:
  subject: "Corosync[[ on {node}]]"
  says: "{signal.fields.status}[[ with {named.fields.status}]]"
  since: "{signal.fields.status} and has been down"
  now: "is not running"
  recovered: "was running again"
  node_state: cluster_stopped
  consequence: "A node has no quorum without corosync."
  detail: "[[{refused.quote}]]"
  because: "[[a user or script killed {killed.fields.unit}]]"
  lead: "[[It was sent {killed.fields.signal} with `systemctl kill`.]][[Corosync hung, and did not respond to the request to {timeout.fields.state}.]]"
  reason: "corosync[[ on {elsewhere}]] {signal.fields.status}"
phrases:
  named.fields.status: {9/KILL: SIGKILL, 6/ABRT: SIGABRT, 11/SEGV: SIGSEGV}
  timeout.fields.state: {stop-sigterm: stop}
  signal.fields.status: {9/KILL: was killed, 6/ABRT: crashed, 11/SEGV: crashed, "": failed, "*": failed}
proof: [signal, stop, killed, refused]
error: {lines: [refused, signal]}
criticality: high
severity_reason: "a node has no quorum without corosync"
criticality_when:
  - {to: catastrophic, because: "HA was armed on the node", when: {state: ha.armed, on: same, between: [stop.start, stop.start]}}
confidence: 0.93
per: node
find:
  - {as: stop, state: service.down, where: {unit: corosync, ended: crash}, on: same}
  - {as: current, absence: {event: corosync_config_version_mismatch, on: same, between: [stop.start - 5s, stop.start + 1s]}, coverage: best_effort}
  - {as: refused, event: corosync_config_error, on: same, between: [stop.start - 5s, stop.start + 1s], pick: first, optional: true}
  - {as: killed, event: service.kill_requested, where: {unit: corosync}, on: same, between: [stop.start - 5s, stop.start + 1s], pick: first, optional: true}
  - as: signal
    any:
      - {event: service_failed, where: {code: [killed, dumped]}, on: same, between: [stop.start, stop.start + 1s], pick: first}
      - {state: service.down, where: {unit: corosync, ended: crash}, on: same, between: [stop.start, stop.start]}
  - {as: named, event: service_failed, where: {status: [9/KILL, 6/ABRT, 11/SEGV]}, on: same, between: [stop.start, stop.start + 1s], pick: first, optional: true}
  - {as: timeout, event: service.timeout, where: {unit: corosync.service, state: stop-sigterm}, on: same, between: [stop.start - 5s, stop.start + 1s], optional: true}
causes:
  - name: killed-on-request
    cause: operator
    prior: -3.0
    for:
      - {weight: 10.0, stated: true, because: "systemd sent a fatal signal to the service on a client's request", event: service.kill_requested, where: {unit: corosync}, on: same, between: [stop.start - 5s, stop.start + 1s]}
    decided_by: "the shell history and the logins of the node"
  - name: out-of-memory
    cause: out_of_memory
    prior: -1.5
    for:
      - {weight: 5.0, stated: true, because: "the OOM killer terminated corosync", event: oom_kill, where: {comm: corosync}, on: same, between: [stop.start - 1m, stop.start + 10s]}
    asks_for: node_log
    decided_by: "the kernel log at that time"
  # SIGKILL always comes from outside, and leaves no core dump.
  - name: killed
    cause: daemon_crash
    prior: -6.0
    for:
      - {weight: 8.5, because: "systemd reported that SIGKILL ended a service at that time", event: service_failed, where: {status: 9/KILL}, on: same, between: [stop.start, stop.start + 1s]}
    decided_by: "the shell history and the logins of {node} for the time when corosync was killed"
  - name: daemon-crash
    cause: daemon_crash
    prior: 0.5
    for:
      - {weight: 2.0, because: "systemd reported a failed service at that time", event: service_failed, on: same, between: [stop.start - 10s, stop.start + 30s]}
    excluded_by:
      - {because: "SIGKILL does not come from a crash", event: service_failed, where: {status: 9/KILL}, on: same, between: [stop.start, stop.start + 1s]}
    decided_by: "the shell history and the core dumps of {node} for the time when corosync exited"
  - name: configuration
    cause: configuration
    prior: -1.0
    for:
      - {weight: 4.0, because: "corosync logged a configuration error or a fatal exit at that time", event: [corosync_config_error, corosync_config_version_mismatch, corosync_fatal_exit], on: same, between: [stop.start - 30s, stop.start + 10s]}
    decided_by: "corosync.conf on all nodes"
diagnose:
  - text: "[[Check who or what ran `systemctl kill` for {killed.fields.unit} on {node}]]"
    on: "{node}"
    command: "journalctl --until {killed.at} -r -n 100 | tac"
    expect: "a login, a `sudo` command or a scheduled job shortly before the signal."
  - text: "Check the journal of corosync for the reason of the exit"
    on: "{node}"
    command: "journalctl -u corosync[[ --until {stop.start}]] -r -n 100 | tac"
    where: {killed.fields.unit: ""}
avoid: []
fix: []
why: |
  pmxcfs loses quorum when corosync stops. A node with an armed HA watchdog resets about 60 seconds later.
not_to_confuse:
  - "A clean stop by an administrator."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: dumped core
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:07 alpha systemd[1]: corosync.service: Main process exited, code=dumped, status=6/ABRT
        Mar 14 02:13:07 alpha systemd[1]: corosync.service: Failed with result 'core-dump'.
        Mar 14 02:13:07 alpha pmxcfs[1411]: [quorum] crit: quorum_dispatch failed: CS_ERR_LIBRARY
        Mar 14 02:13:07 alpha pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: systemd's lines alone tell of two crashes and of the start between
    lines:
      alpha: |
        Mar 12 02:13:07 alpha systemd[1]: corosync.service: Main process exited, code=killed, status=11/SEGV
        Mar 12 02:20:10 alpha systemd[1]: Started Corosync Cluster Engine.
        Mar 14 02:13:07 alpha systemd[1]: corosync.service: Main process exited, code=killed, status=11/SEGV
    expect: {fires: {nodes: [alpha], count: 2}}
  - name: killed with systemctl kill
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 alpha systemd[1]: corosync.service: Sent signal SIGKILL to main process 1532 (corosync) on client request.
        Mar 14 02:13:07 alpha systemd[1]: corosync.service: Main process exited, code=killed, status=9/KILL
    expect: {fires: {nodes: [alpha], cause: operator}}
  - name: stopped by hand
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Node was shut down by a signal
        Mar 14 02:13:07 alpha corosync[1532]:   [SERV  ] Unloading all Corosync service engines.
        Mar 14 02:13:08 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting normally
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no corosync line
    lines:
      alpha: |
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
