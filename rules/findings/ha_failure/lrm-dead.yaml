id: lrm-dead
class: ha_failure
title: "The HA agent (LRM)[[ on {node}]] stopped updating its status[[ (pve-ha-lrm was {dead.fields.startup})]]"
summary: "The status of the local resource manager (LRM)[[ on {node}]] was outdated.[[ The pve-ha-lrm service was {dead.fields.startup}.]][[ The LRM was running again by {dead.end}, and a later status output shows it as up to date.]] Without the LRM, HA does not start, stop or monitor guests on that node. If its watchdog is armed, the node resets."
headline:
  subject: "The HA agent (LRM)[[ on {node}]]"
  says: "stopped updating its status"
  since: "has not updated its status"
  now: "is not updating its status"
  because: "[[pve-ha-lrm was {dead.fields.startup}]]"
  consequence: "Without its LRM, HA does not manage the guests on a node."
  reason: "the HA agent[[ on {elsewhere}]] stopped working"
check: "Dead HA agents (LRM)"
component: ha
course: fault
kind: state
criticality: high
severity_reason: "HA does not start, stop or monitor guests on the node"
confidence: 0.85
per: node
merge: 1h
find:
  - {as: dead, state: ha.dead, on: same}
  - {as: alive, absence: {state: node.ended, where: {manner: [clean]}, on: same, between: [dead.start - 2m, dead.start + 2m]}, coverage: best_effort}
  - as: writable  # The LRM writes its status to /etc/pve, so a failure of pmxcfs explains an outdated one.
    absence:
      any:
        - {state: [service.blocked, service.stopped], where: {closed_by: ""}, on: same, between: [dead.start - 1m, dead.start + 1m]}
        - {state: service.hung, on: same}
        - {state: node.uncollected, where: {member: "yes", lrm: stale, problem: {not: host_key}}, on: same}
        - {state: node.without_pmxcfs, where: {logged: "yes"}, on: same, between: [dead.start - 1m, dead.start + 1m]}
    coverage: best_effort
causes:
  - name: storage-stall
    cause: storage_stall
    prior: -0.5
    for:
      - weight: 3.0
        because: "hung tasks, slow HA loops or write failures were logged around that time"
        any:
          - {event: [hung_task, zfs_pool_suspended], on: same, between: [dead.start - 10m, dead.start + 5m]}
          # Without quorum, /etc/pve is read-only and HA waits for it, whatever the storage does.
          - all:
              - {event: [ha_loop_too_long, lrm_status_write_failed], on: same, between: [dead.start - 10m, dead.start + 5m]}
              - {absence: {state: node.inquorate, on: same, between: [dead.start - 10m, dead.start + 5m]}, coverage: best_effort}
    asks_for: node_log
    decided_by: "the kernel log of the node and `ps -o stat,wchan,cmd -C pve-ha-lrm`"
  - name: daemon-crash
    cause: daemon_crash
    prior: 0.0
    for:
      - {weight: 3.0, because: "an HA service on the node stopped or failed", event: [ha_daemon_failed, ha_daemon_stopped, watchdog_client_died], on: same, between: [dead.start - 5m, dead.start + 5m]}
    asks_for: node_log
    decided_by: "the journal of pve-ha-lrm on the node"
  - name: switched-off
    cause: operator
    prior: -1.0
    for:
      - {weight: 5.0, stated: true, because: "the service is disabled or masked", state: ha.dead, where: {startup: [disabled, masked]}, on: same}
    decided_by: "the output of `systemctl is-enabled pve-ha-lrm` on the node"
  - {name: unknown, cause: unknown, prior: 0.3, asks_for: node_log, decided_by: "the journal of pve-ha-lrm on the node"}
diagnose: []
avoid: []
fix: []
why: |
  `old timestamp - dead?` means that the status of the LRM is more than 30 seconds old. The HA manager depends on the
  LRM to start, stop and migrate the guests of a node.
not_to_confuse:
  - "A status that was read on a node without quorum. Its /etc/pve is not updated, so the other LRMs appear dead."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: ha-manager status doubts it
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 02:14:20 2026)
        lrm alpha (old timestamp - dead?, Sat Mar 14 01:50:00 2026)
        lrm beta (active, Sat Mar 14 02:14:18 2026)
        service vm:100 (alpha, started)
    expect: {fires: {nodes: [alpha]}}
  - name: somebody switched HA off on one node
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 02:14:20 2026)
        lrm alpha (old timestamp - dead?, Sat Mar 14 01:50:00 2026)
        lrm beta (active, Sat Mar 14 02:14:18 2026)
        service vm:100 (beta, started)
      alpha/units.txt: |
        ○ pve-ha-lrm.service - PVE Local HA Resource Manager Daemon
             Loaded: loaded (/lib/systemd/system/pve-ha-lrm.service; disabled; preset: enabled)
             Active: inactive (dead) since Sat 2026-03-14 01:50:03 UTC; 24min ago
    expect: {fires: {nodes: [alpha]}}
  - name: the list of unit files tells that it is disabled
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 02:14:20 2026)
        lrm alpha (old timestamp - dead?, Sat Mar 14 01:50:00 2026)
        lrm beta (active, Sat Mar 14 02:14:18 2026)
      alpha/unit-files.txt: |
        UNIT FILE            STATE    PRESET
        pve-ha-crm.service   disabled enabled
        pve-ha-lrm.service   disabled enabled
    expect: {fires: {nodes: [alpha]}}
  - name: the manager's state and the LRM's differ by minutes
    files:
      beta/etc/pve/ha/manager_status: '{"master_node":"beta","timestamp":1773450860,"node_status":{"alpha":"online","beta":"online"},"service_status":{}}'
      beta/etc/pve/nodes/alpha/lrm_status: '{"state":"active","mode":"active","timestamp":1773450260,"results":{}}'
    expect: {fires: {nodes: [alpha]}}
  - name: a node without quorum sees a frozen copy
    files:
      beta/ha-manager-status.txt: |
        quorum No quorum on node 'beta'!
        master alpha (old timestamp - dead?, Sat Mar 14 01:50:00 2026)
        lrm alpha (old timestamp - dead?, Sat Mar 14 01:50:00 2026)
        lrm beta (old timestamp - dead?, Sat Mar 14 01:50:02 2026)
    expect: {fires: false}
  - name: only a corosync log
    lines:
      beta: |
        Mar 14 02:14:20 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
