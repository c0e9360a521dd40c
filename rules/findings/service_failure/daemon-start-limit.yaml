id: daemon-start-limit
class: service_failure
title: "{svc.fields.unit}[[ on {node}]] reached its systemd start limit"
summary: "{svc.fields.unit}[[ on {node}]] was started too often in a short time, and systemd refused to start it again[[ at {limit.start}]].[[ The unit failed with result '{svc.fields.result}'.]][[ Its process exited with status {svc.fields.status}.]][[ It reported: “{svc.fields.reason}”.]][[ {svc.fields.closed_by}]]"
check: "Start limits of Proxmox VE and core system services"
course: outage
headline:
  subject: "{svc.fields.unit}[[ on {node}]]"
  says: "{svc.fields.began}"
  since: "has been in a failed state"
  now: "is in a failed state"
  recovered: "was running again"
  lead: "[[The host name had changed from “{svc.fields.former_name}” to “{svc.fields.new_name}”. ]]systemd refused to start it again after repeated attempts."
  detail: "[[{svc.fields.reason}]]"
  because: "[[a user or script sent {killed.fields.signal} to {svc.fields.unit} through systemd]]"
  reason: "{svc.fields.unit}[[ on {elsewhere}]] {svc.fields.began}"
proof: [limit, svc]
phrases:
  svc.fields.began: {crash: "crashed", "*": "failed to start", "": "failed to start"}
  svc.fields.closed_by:
    started: "It was started again[[ at {svc.end}]]."
    alive: "It was running again[[ by {svc.end}]]."
    again: "It ran again later and failed once more."
    boot_end: "No successful restart was detected before the end of that boot."
error: {text: "{svc.fields.reason}", lines: svc}
criticality: high
severity_reason: "systemd no longer restarts a service that has reached its start limit"
criticality_when:
  - {to: low, because: "HA managed no guests", when: {state: service.down, where: {unit: "{svc.fields.unit}", idle: "yes"}, on: same, between: [svc.start, svc.start]}}
  - {to: catastrophic, because: "a service that keeps the HA watchdog updated was down while the watchdog was armed", when: {all: [{state: service.down, where: {unit: [pve-cluster, pve-ha-lrm, watchdog-mux]}, on: same, between: [svc.start, svc.start]}, {state: ha.armed, on: same, between: [svc.start, svc.start]}]}}
  - {to: medium, because: "the web interface and the guests do not need this service", when: {state: node.services_blocked, where: {unit: "{svc.fields.unit}", function: [status_updates, scheduled_jobs, ssh_access]}, on: same}}
confidence: 0.97
per: node
merge: 10m
find:
  - {as: svc, state: service.down, where: {ended: start_limit}, on: same}
  - {as: limit, event: service.restart_gave_up, where: {unit: ["{svc.fields.unit}", "{svc.fields.unit}.service"]}, on: same, between: [svc.start, svc.end], pick: first, optional: true}
  - {as: killed, event: service.kill_requested, where: {unit: "{svc.fields.unit}"}, on: same, between: [svc.start - 5s, svc.start + 1s], pick: first, optional: true}
  - as: osd  # The health line of an OSD that is still down links the two findings.
    all:
      - {state: ceph.unhealthy, where: {lost_unit: "{svc.fields.unit}"}, on: any}
      - {state: service.down, where: {unit: "{svc.fields.unit}", closed_by: ""}, on: same, between: [svc.start, svc.start]}
    optional: true
causes:
  - name: killed-on-request
    cause: operator
    where: {began: [crash, unknown]}
    prior: -3.0
    for:
      - {weight: 10.0, stated: true, because: "systemd sent a fatal signal to the service on a client's request", event: service.kill_requested, where: {unit: "{svc.fields.unit}"}, on: same, between: [svc.start - 5s, svc.start + 1s]}
    decided_by: "the shell history and the logins of the node"
  - name: name
    cause: configuration
    prior: 0.0
    for:
      - {weight: 3.0, because: "pmxcfs logged a startup error", event: pmxcfs_start_failed, on: same}
    asks_for: node_log
    decided_by: "the last message of the service before each exit"
  - name: database
    cause: daemon_crash
    where: {unit: [pve-cluster, pve-cluster.service]}
    prior: -0.5
    for:
      - {weight: 3.0, because: "pmxcfs could not use its database", event: pmxcfs_db_error, on: same}
    decided_by: "a copy of /var/lib/pve-cluster/config.db with `sqlite3 config.db 'PRAGMA integrity_check'`"
  - name: crash
    cause: daemon_crash
    where: {began: crash}
    prior: 0.0
    asks_for: node_log
    decided_by: "the backtrace in the journal of {svc.fields.unit}"
  - {name: unknown, cause: unknown, prior: 0.3, asks_for: node_log, decided_by: "the last message of the service before each exit"}
  - name: disk-full
    cause: disk_full
    prior: -1.0
    for:
      - {weight: 4.5, because: "a file system of the node was full at some point", state: filesystem.full, on: same}
    decided_by: "the output of `df -h` and `df -i`"
diagnose:
  - text: "Check the journal of {svc.fields.unit} for the reason of each exit"
    on: "{node}"
    command: "journalctl -u {svc.fields.unit}[[ --until {svc.start}]] -r -n 100 | tac"
avoid: []
fix:
  - text: "Start {svc.fields.unit}"
    aim: restore
    on: "{node}"
    command: "systemctl reset-failed {svc.fields.unit} && systemctl start {svc.fields.unit}"
    where: {own: ""}  # The services of Proxmox VE have a repair procedure.
    while: lasting
why: |
  By default, systemd refuses to start a unit more than five times in ten seconds. The unit then stays down until it is
  started again.
not_to_confuse:
  - "A damaged pmxcfs database. This is only one possible cause, and pmxcfs logs it explicitly."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: pve-cluster, with the reason in the log
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[5581]: [main] crit: Unable to resolve node name 'alpha' to a non-loopback IP address - missing entry in '/etc/hosts' or DNS?
        Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Scheduled restart job, restart counter is at 5.
        Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Start request repeated too quickly.
        Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Failed with result 'exit-code'.
        Mar 14 02:13:07 alpha systemd[1]: Failed to start pve-cluster.service - The Proxmox VE cluster filesystem.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], cause: configuration}}
  - name: an abort on request is no defect of the daemon
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: ceph-osd@4.service: Sent signal SIGABRT to main process 1005 (ceph-osd) on client request.
        Mar 14 02:13:07 alpha systemd[1]: ceph-osd@4.service: Main process exited, code=killed, status=6/ABRT
        Mar 14 02:13:07 alpha systemd[1]: ceph-osd@4.service: Failed with result 'signal'.
        Mar 14 02:13:17 alpha systemd[1]: ceph-osd@4.service: Start request repeated too quickly.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], cause: operator}}
  - name: one restart
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: pve-cluster.service: Scheduled restart job, restart counter is at 1.
        Mar 14 02:13:09 alpha systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
