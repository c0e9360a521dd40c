id: pmxcfs-blocked
class: service_failure
title: "pmxcfs (/etc/pve)[[ on {node}]] was blocked"
summary: "pmxcfs (/etc/pve)[[ on {node}]] was blocked[[, as logged at {trouble.start}]]. {trouble.fields.sign}.[[ {trouble.fields.closed_by}]]"
check: "Internal errors and hangs of a running pmxcfs"
weighed_as: [disk_full]
impact: {interrupts: cluster}
course: outage
headline:
  subject: "pmxcfs (/etc/pve)[[ on {node}]]"
  says: "was blocked"
  since: "has been blocked"
  now: "is blocked"
  recovered: "was working again"
  lead: "[[A backup to storage {backup.fields.target}, which shares its space with the root file system by default, failed at that time.]]"
  consequence: "{trouble.fields.sign}.[[ From {login.start}, the authentication key could not be rotated, which blocks logins to the web interface.]]"
  reason: "pmxcfs[[ on {elsewhere}]] was blocked"
phrases:
  trouble.fields.sign:
    pmxcfs_cpg_failed: "It could not communicate with its peers through corosync"
    pmxcfs_internal_error: "It closed its cluster connection after an internal error"
    pmxcfs_version_error: "A peer used a newer protocol version"
    pmxcfs_data_divergence: "Its data differed from that of its peers"
    pmxcfs_db_error: "It could not use its database (config.db)"
    ha_cluster_fs_unavailable: "The HA services could not read the cluster state from it"
    ha_round_skipped: "The HA services found an inconsistent cluster state"
  trouble.fields.closed_by:
    synced: "It restarted or resynchronized[[ at {trouble.end}]]."
    back: "The HA manager was working again[[ at {trouble.end}]]."
    quiet: "The errors stopped[[ at {trouble.end}]]."
    last_message: "No recovery was detected."
    boot_end: "No recovery was detected before the end of that boot."
error: {lines: trouble}
criticality: medium
severity_reason: "the cluster configuration cannot be changed while pmxcfs is blocked"
criticality_when:
  - {to: high, because: "the HA watchdog was armed, and HA needs pmxcfs to renew its lock", when: {state: ha.armed, on: same, between: [trouble.start, trouble.start]}}
confidence: 0.85
per: node
merge: 30m
find:
  - {as: trouble, state: service.blocked, where: {unit: pve-cluster, how: stuck}, on: same}
  # A blocked pmxcfs often has to be killed for its restart, which does not explain the time before that.
  - as: alive
    absence: {state: service.down, where: {unit: pve-cluster}, on: same, between: [trouble.start, trouble.start + 1m]}
    coverage: best_effort
  - as: loaded
    absence: {event: pmxcfs_db_error, where: {path: {not: ""}}, on: same, between: [trouble.start - 5s, trouble.start + 5s]}
    coverage: best_effort
  - as: intact
    absence: {event: pmxcfs_db_error, where: {detail: {not: ""}}, on: same, between: [trouble.start - 5s, trouble.start + 5s]}
    coverage: best_effort
  - {as: full, event: pmxcfs_db_error, where: {error: {contains: full}}, on: same, between: [trouble.start, trouble.start + 5s], optional: true}
  - {as: backup, state: task.failed, where: {how: backup, target: local}, on: same, between: [full.at - 1m, full.at + 1m], pick: first, optional: true}
  - {as: login, event: cfs_lock_error, where: {lock: authkey}, on: same, between: [trouble.start, trouble.end], pick: first, optional: true}
causes:
  - name: network
    cause: network
    prior: 0.0
    for:
      - {weight: 2.5, because: "corosync logged a membership change, token loss or retransmits at that time", event: [totem_membership_changed, totem_token_lost, totem_retransmit], on: same, between: [trouble.start - 2m, trouble.end + 10s]}
    asks_for: node_log
    decided_by: "the corosync log of all nodes at that time"
  - name: database
    cause: storage_stall
    prior: -0.5
    for:
      - {weight: 3.0, because: "pmxcfs reported a database error", event: pmxcfs_db_error, on: same, between: [trouble.start - 2m, trouble.end + 10s]}
    decided_by: "the free space and I/O latency of /var/lib/pve-cluster"
  - name: room
    cause: disk_full
    prior: -0.5
    for:
      - {weight: 6.5, stated: true, because: "pmxcfs reported that its database or disk was full", event: pmxcfs_db_error, where: {error: {contains: full}}, on: same, between: [trouble.start - 2m, trouble.end + 10s]}
    decided_by: "the free space of /var/lib/pve-cluster shortly before the error"
  - {name: daemon, cause: daemon_crash, prior: 0.0, asks_for: node_log, decided_by: "the journal of pve-cluster for errors or a restart at that time"}
diagnose:
  - text: "Check the journal of pve-cluster and corosync for the reason that pmxcfs was blocked"
    on: "{node}"
    command: "journalctl -u pve-cluster -u corosync[[ --until {trouble.end}]] -r -n 200 | tac"
avoid: []
fix: []
prevent:
  - text: "Find what filled the root file system of {node}, such as backups on storage `local` without a retention limit"
    on: "{node}"
    command: "df -h /var/lib/pve-cluster; du -xsh /var/lib/vz/* /var/log"
    cause: disk_full
why: |
  The cluster configuration, the HA status and all cluster locks are stored in pmxcfs. While it is blocked, the
  configuration cannot be changed and the HA services cannot act.
not_to_confuse:
  - "The same messages while the node has no quorum or corosync is stopped. They are then a consequence."
  - "A single retry or skipped HA round after a membership change or a restart of pve-cluster."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: the HA daemons skip round after round
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-lrm[1910]: temporary inconsistent cluster state (cfs restart?), skip round
        Mar 14 02:13:12 alpha pve-ha-lrm[1910]: temporary inconsistent cluster state (cfs restart?), skip round
        Mar 14 02:13:17 alpha pve-ha-lrm[1910]: temporary inconsistent cluster state (cfs restart?), skip round
        Mar 14 02:13:22 alpha pve-ha-lrm[1910]: temporary inconsistent cluster state (cfs restart?), skip round
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: its database has no room
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:08 alpha pmxcfs[1411]: [database] crit: commit transaction failed: database or disk is full#010
        Mar 14 02:13:08 alpha pmxcfs[1411]: [dcdb] crit: serious internal error - stop cluster connection
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], cause: disk_full}}
  - name: it has to be killed for the restart that repairs it
    lines:
      alpha: |
        Mar 14 02:13:08 alpha pmxcfs[1411]: [database] crit: commit transaction failed: database or disk is full#010
        Mar 14 02:13:08 alpha pmxcfs[1411]: [dcdb] crit: serious internal error - stop cluster connection
        Mar 14 02:19:00 alpha systemd[1]: pve-cluster.service: Failed with result 'timeout'.
        Mar 14 02:19:01 alpha pmxcfs[2411]: [dcdb] notice: all data is up to date
        Mar 14 02:19:01 alpha systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem.
    expect: {fires: {nodes: [alpha], cause: disk_full}}
  - name: one skipped round
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-lrm[1910]: temporary inconsistent cluster state (cfs restart?), skip round
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
  - name: the database fails again after a restart
    lines:
      alpha: |
        Mar 14 02:13:00 alpha systemd[1]: pve-cluster.service: Failed with result 'timeout'.
        Mar 14 02:13:01 alpha systemd[1]: Started pve-cluster.service - The Proxmox VE cluster filesystem.
        Mar 14 02:13:07 alpha pmxcfs[364]: [database] crit: commit transaction failed: database or disk is full#010
    expect: {fires: {nodes: [alpha]}}
