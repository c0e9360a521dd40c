id: daemon-crashed
class: service_failure
title: "{svc.fields.unit}[[ on {node}]] failed"
summary: "{svc.fields.unit}[[ on {node}]] {svc.fields.ended}[[ at {svc.start}]][[: “{svc.quote}”]].[[ It reported: “{svc.fields.further_reason}”.]][[ {svc.fields.closed_by}]]"
check: "Failures of Proxmox VE daemons, other than start limits"
course: outage
headline:
  subject: "{svc.fields.unit}[[ on {node}]]"
  says: "{svc.fields.ended}"
  since: "{svc.fields.ended} and has been down"
  now: "is not running"
  recovered: "recovered"
  detail: "[[{svc.fields.reason}]]"
  because: "[[a user or script killed {killed.fields.unit}]][[the boot of {skipped.node} had not started it]]"
  lead: "[[The host name had changed from “{svc.fields.former_name}” to “{svc.fields.new_name}”.]][[It was sent {killed.fields.signal} with `systemctl kill`.]][[It was being {stopping.fields.state}, and systemd killed it because it did not exit in time.]]"
  reason: "{svc.fields.unit}[[ on {elsewhere}]] failed"
phrases:
  stopping.fields.state: {stop-sigterm: stopped}
  svc.fields.ended: {crash: crashed, hang: timed out, unknown: was killed, silent: was not running}
  svc.fields.closed_by:
    started: "It was started again[[ at {svc.end}]]."
    alive: "It was running again[[ by {svc.end}]]."
    succeeded: "Its guests had been started in another way[[ by {svc.end}]]."
    idle: "No guest was waiting for its start at boot."
    again: "It ran again later and failed once more."
    boot_end: "No successful restart was detected before the end of that boot."
error: {text: "{svc.fields.reason}", lines: svc}
criticality: medium
severity_reason: "a Proxmox VE service was not running"
criticality_when:
  - {to: low, because: "HA managed no guests", when: {state: service.down, where: {unit: "{svc.fields.unit}", idle: "yes"}, on: same, between: [svc.start, svc.start]}}
  - {to: catastrophic, because: "a service that keeps the HA watchdog updated was down while the watchdog was armed", when: {all: [{state: service.down, where: {unit: [pve-cluster, pve-ha-lrm, watchdog-mux]}, on: same, between: [svc.start, svc.start]}, {state: ha.armed, on: same, between: [svc.start, svc.start]}]}}
  - {to: high, because: "/etc/pve is unavailable while pve-cluster is down", when: {state: service.down, where: {unit: pve-cluster}, on: same, between: [svc.start, svc.start]}}
confidence: 0.93
per: node
merge: 2m
find:
  - {as: svc, state: service.down, where: {own: "yes", ended: [crash, failed, hang, unknown, silent]}, on: same}
  # systemd has to kill a pmxcfs that has long been blocked, which is part of the repair.
  - as: own
    any:
      - {absence: {state: service.down, where: {unit: "{svc.fields.unit}", result: timeout}, on: same, between: [svc.start, svc.start]}, coverage: best_effort}
      - {absence: {state: service.blocked, where: {unit: "{svc.fields.unit}", how: stuck}, on: same, between: [svc.start - 61s, svc.start - 61s]}, coverage: best_effort}
  - {as: killed, event: service.kill_requested, where: {unit: "{svc.fields.unit}"}, on: same, between: [svc.start - 5s, svc.start + 1s], pick: first, optional: true}
  - {as: stopping, event: [service.timeout, service_failed], where: {unit: "{svc.fields.unit}.service", state: stop-sigterm}, on: same, between: [svc.start - 5s, svc.start + 1s], optional: true}
  - {as: skipped, state: service.down, where: {unit: "{svc.fields.unit}", began: silent}, on: same, between: [svc.start, svc.start], optional: true}
causes:
  - name: killed-on-request
    cause: operator
    prior: -3.0
    for:
      - {weight: 10.0, stated: true, because: "systemd sent a fatal signal to the service on a client's request", event: service.kill_requested, where: {unit: "{svc.fields.unit}"}, on: same, between: [svc.start - 5s, svc.start + 1s]}
    decided_by: "the shell history and the logins of the node"
  - name: memory
    cause: out_of_memory
    prior: -1.5
    for:
      - {weight: 4.0, because: "the node ran out of memory just before", state: memory.exhausted, on: same, between: [svc.start - 2m, svc.start + 10s]}
    asks_for: node_log
    decided_by: "the kernel log at that time"
  - name: stalled
    cause: storage_stall
    prior: -1.0
    for:
      - {weight: 2.0, because: "a storage of the node was offline or stalled", state: storage.offline, on: same, between: [svc.start - 5m, svc.start + 10s]}
    decided_by: "the kernel stack of the blocked service (`cat /proc/<pid>/stack`)"
  - name: disk-full
    cause: disk_full
    prior: -1.0
    for:
      - {weight: 3.0, because: "a file system of the node was full", state: filesystem.full, on: same, between: [svc.start - 1h, svc.start + 1m]}
    decided_by: "the output of `df -h` and `df -i`"
  - name: host-name
    cause: configuration
    where: {unit: [pve-cluster, pve-cluster.service]}
    prior: -1.0
    for:
      - {weight: 4.0, stated: true, because: "pmxcfs could not resolve the node's own name", event: pmxcfs_start_failed, where: {node: {not: ""}}, on: same, between: [svc.start - 1m, svc.start + 1m]}
    decided_by: "the output of `hostname; getent hosts $(hostname)` against the node name in /etc/pve/nodes and corosync.conf"
  - name: crash
    cause: daemon_crash
    where: {ended: crash}
    prior: 0.5
    decided_by: "the output of `coredumpctl list`"
  # Only a process that was ended by a signal such as SIGSEGV leaves a core dump.
  - name: failure
    cause: daemon_crash
    where: {ended: {not: crash}}
    prior: 0.5
    decided_by: "the shell history and the logins of {node} for the time when the service failed"
diagnose:
  - text: "[[Check who or what ran `systemctl kill` for {killed.fields.unit} on {node}]]"
    on: "{node}"
    command: "journalctl --until {killed.at} -r -n 100 | tac"
    expect: "a login, a `sudo` command or a scheduled job shortly before the signal."
  - text: "Check the status and the journal of {svc.fields.unit}"
    on: "{node}"
    command: "systemctl status {svc.fields.unit} --no-pager; journalctl -u {svc.fields.unit}[[ --until {svc.start}]] -r -n 100 | tac"
avoid: []
fix: []
prevent:
  - text: "[[Check that {skipped.fields.unit} is enabled on {node}, and that no ordering cycle keeps a boot from starting it]]"
    on: "{node}"
    command: "systemctl is-enabled {svc.fields.unit}; systemd-analyze verify --man=no multi-user.target"
why: |
  Each Proxmox VE service has its own role. pvestatd reports the status of guests and storages, pvescheduler runs backup
  and replication jobs, and pve-cluster provides /etc/pve. Guests normally keep running if one of these services fails,
  unless HA fences the node.
not_to_confuse:
  - "A kernel crash. The kernel also logs crashes of ordinary processes (`traps:`, `segfault`)."
  - "Restarts during log rotation or an upgrade, worker processes that exit, and services that stop during a shutdown."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: killed with systemctl kill
    lines:
      alpha: |
        Mar 14 02:13:07 alpha systemd[1]: pvestatd.service: Sent signal SIGKILL to main process 1820 (pvestatd) on client request.
        Mar 14 02:13:07 alpha systemd[1]: pvestatd.service: Main process exited, code=killed, status=9/KILL
    expect: {fires: {nodes: [alpha], cause: operator}}
  - name: a tool finds no corosync to ask
    files:
      quorum.txt: |
        Cannot initialize CMAP service
    expect: {fires: true}
  - name: another file shows that the node is standalone
    files:
      alpha/quorum.txt: |
        Cannot initialize CMAP service
      alpha/nodes.txt: |
        Error: Corosync config '/etc/pve/corosync.conf' does not exist - is this node part of a cluster?
    expect: {fires: false}
  - name: the configuration is missing because pmxcfs is down
    files:
      alpha/status.txt: |
        ipcc_send_rec[1] failed: Connection refused
        Error: Corosync config '/etc/pve/corosync.conf' does not exist - is this node part of a cluster?
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a node alone has no corosync
    files:
      quorum.txt: |
        Error: Corosync config '/etc/pve/corosync.conf' does not exist - is this node part of a cluster?
        Cannot initialize CMAP service
      alpha/pveversion.txt: |
        proxmox-ve: 8.2.0 (running kernel: 6.8.4-2-pve)
        pve-manager: 8.2.2 (running version: 8.2.2/9355359cd7afbae4)
        corosync: 3.1.7-pve3
        qemu-server: 8.2.1
    expect: {could_not_check: true}
  - name: pvestatd dies by SIGSEGV
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: traps: pvestatd[1820] general protection fault ip:5a604c85ee3a sp:7fff60e65990 error:0 in perl[5a604c767000+195000]
        Mar 14 02:13:07 alpha systemd[1]: pvestatd.service: Main process exited, code=killed, status=11/SEGV
        Mar 14 02:13:07 alpha systemd[1]: pvestatd.service: Failed with result 'signal'.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], cause: daemon_crash, count: 1}}
  - name: a file is missing that it needs
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvecm[2216]: can't open '/etc/ssh/ssh_host_rsa_key.pub' - No such file or directory
        Mar 14 02:13:07 alpha systemd[1]: pveproxy.service: Control process exited, code=exited, status=2/INVALIDARGUMENT
        Mar 14 02:13:07 alpha systemd[1]: pveproxy.service: Failed with result 'exit-code'.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the host name was changed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[5581]: [main] crit: Unable to resolve node name 'alpha' to a non-loopback IP address - missing entry in '/etc/hosts' or DNS?
        Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Control process exited, code=exited, status=255/EXCEPTION
        Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Failed with result 'exit-code'.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], cause: configuration}}
  - name: three lines without host and time
    files:
      alpha/notes.txt: |
        kernel: traps: pvestatd[2220] general protection fault ip:5a604c85ee3a sp:7fff60e65990 error:0 in perl[5a604c767000+195000]
        systemd[1]: pvestatd.service: Main process exited, code=killed, status=11/SEGV
    expect: {fires: {nodes: [alpha]}}
  - name: restarted by log rotation
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: Reloading PVE API Proxy Server.
        Mar 14 02:13:08 alpha pveproxy[1620]: restarting server
        Mar 14 02:13:13 alpha pveproxy[1711]: worker exit
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: stopped by hand
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: Stopping pvestatd.service - PVE Status Daemon...
        Mar 14 02:13:08 alpha systemd[1]: pvestatd.service: Main process exited, code=killed, status=15/TERM
        Mar 14 02:13:08 alpha systemd[1]: Stopped pvestatd.service - PVE Status Daemon.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
