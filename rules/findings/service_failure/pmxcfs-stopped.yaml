id: pmxcfs-stopped
split_from: unit-in-bad-state
class: service_failure
title: "pve-cluster was stopped[[ on {node}]]"
summary: "pve-cluster, which provides pmxcfs (/etc/pve), was stopped[[ on {node}]][[ at {stop.start}]] while the node kept running. {stop.fields.closed_by}"
check: "pve-cluster stopped on a running node"
impact: {interrupts: cluster}
course: outage
headline:
  subject: "pve-cluster (/etc/pve)[[ on {node}]]"
  says: "was stopped"
  since: "has been stopped"
  now: "is stopped"
  recovered: "was started again"
  consequence: "Without /etc/pve, guests cannot be managed, and nobody can log in to the web interface of the node."
  reason: "pve-cluster[[ on {elsewhere}]] was stopped"
phrases:
  stop.fields.closed_by:
    started: "It was started again[[ at {stop.end}]]."
    again: "An attempt to start it failed[[ at {stop.end}]]."
    boot_end: "No start was detected before the end of that boot."
    "": "No later start was detected."
criticality: high
severity_reason: "guests cannot be managed without /etc/pve"
criticality_when:
  - {to: low, because: "pve-cluster was started again", when: {state: service.stopped, where: {closed_by: started}, on: same, between: [stop.start, stop.start]}}
confidence: 0.95
per: node
find:
  - {as: stop, state: service.stopped, on: same}
  - as: intact
    absence: {state: service.down, where: {unit: pve-cluster, ended: {not: silent}}, on: same, between: [stop.start - 1m, stop.start + 1m]}
    coverage: best_effort
causes:
  - name: operator
    cause: operator
    prior: 1.5
    decided_by: "the shell history and the logins on the node at that time"
  - {name: unknown, cause: unknown, prior: 0.0, asks_for: node_log, decided_by: "the journal of the node just before the stop"}
diagnose: []
avoid: []
fix: []
why: |
  Without pmxcfs, the web interface does not work, guests cannot be started, and HA cannot renew its lock. ssh also
  refuses the keys of root, because they are stored in /etc/pve.
not_to_confuse:
  - "A restart during an upgrade, which takes a few seconds."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: stopped and not started again
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:10:00 alpha pmxcfs[900]: [main] notice: teardown filesystem
        Mar 14 02:10:05 alpha pve-ha-lrm[1400]: updating service status from manager failed: Connection refused
        Mar 14 02:10:25 alpha pve-ha-lrm[1400]: updating service status from manager failed: Connection refused
        Mar 14 02:10:45 alpha pve-ha-lrm[1400]: updating service status from manager failed: Connection refused
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: only the status shows it
    files:
      alpha/status.txt: |
        * pve-cluster.service - The Proxmox VE cluster filesystem
             Loaded: loaded (/lib/systemd/system/pve-cluster.service; enabled; preset: enabled)
             Active: inactive (dead) since Sat 2026-03-14 02:10:02 UTC; 5min ago
    expect: {fires: {nodes: [alpha]}}
  - name: a restart
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:10:00 alpha pmxcfs[900]: [main] notice: teardown filesystem
        Mar 14 02:10:01 alpha pve-ha-lrm[1400]: updating service status from manager failed: Connection refused
        Mar 14 02:10:03 alpha pmxcfs[950]: [main] notice: resolved node name 'alpha' to '10.0.0.1' for default node IP address
        Mar 14 02:10:04 alpha systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
