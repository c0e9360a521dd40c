id: pmxcfs-without-corosync
class: service_failure
title: "A cluster service[[ on {node}]] had no connection to corosync"
summary: "pmxcfs or the QDevice daemon[[ on {node}]] could not communicate with corosync[[, as logged at {lost.start}]]: “{lost.quote}”."
check: "Unexplained connection errors between cluster services and corosync"
impact: {interrupts: cluster}
component: cluster
course: fault
headline:
  subject: "A cluster service[[ on {node}]]"
  says: "had no connection to corosync"
  since: "has had no connection to corosync"
  now: "has no connection to corosync"
  detail: "{lost.quote}"
  reason: "a cluster service[[ on {elsewhere}]] had no connection to corosync"
criticality: high
severity_reason: "cluster services cannot maintain quorum without corosync"
confidence: 0.8
per: node
merge: 10m
find:
  - {as: lost, event: [pmxcfs_corosync_disconnected, pmxcfs_corosync_unreachable, pmxcfs_service_init_failed, qdevice_corosync_lost], on: same}
  # at each boot pmxcfs starts before corosync and says so once
  - as: meant
    any: [{event: [pmxcfs_corosync_disconnected, qdevice_corosync_lost], on: same, between: [lost.start - 1m, lost.end + 1m]}, {event: [pmxcfs_corosync_unreachable, pmxcfs_service_init_failed], on: same, between: [lost.start + 20s, lost.end + 5m]}]
  - as: known
    absence: {any: [{state: node.ended, where: {manner: [clean, unclean, unknown]}, on: same, between: [lost.start - 10s, lost.end + 2m]}, {event: [boot_started, corosync_started, corosync_stopped, corosync_stopping, corosync_shutdown], on: same, between: [lost.start - 2m, lost.end + 2m]}, {state: [node.inquorate, node.stopping], on: same, between: [lost.start - 10s, lost.end + 10s]}, {state: [service.down, service.inactive], where: {unit: [corosync, corosync.service, pve-cluster, pve-cluster.service]}, on: same, between: [lost.start - 1m, lost.end + 1m]}]}
    coverage: best_effort
causes:
  - {name: crash, cause: daemon_crash, prior: 1.0, decided_by: "the output of `coredumpctl list corosync`"}
  - {name: operator, cause: operator, prior: 0.0, decided_by: "the shell history at that time"}
diagnose:
  - text: "Check that corosync and pve-cluster are running"
    on: "{node}"
    command: "systemctl status corosync pve-cluster --no-pager"
    expect: "both services are `active (running)`."
avoid: []
fix:
  - text: "Start corosync if it is stopped. pmxcfs reconnects automatically within seconds"
    aim: restore
    on: "{node}"
    command: "systemctl start corosync"
    while: lasting
why: |
  A node has no quorum without corosync, so /etc/pve is read-only. If the HA watchdog is armed, the node resets within
  about 60 seconds.
not_to_confuse:
  - "A boot or shutdown, because pve-cluster starts before corosync and stops after it."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: in the middle of its life
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[1411]: [quorum] crit: quorum_dispatch failed: 2
        Mar 14 02:13:07 alpha pmxcfs[1411]: [dcdb] crit: cpg_dispatch failed: 2
        Mar 14 02:13:13 alpha pmxcfs[1411]: [quorum] crit: quorum_initialize failed: 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the warnings occur during a boot, but the boot messages are missing
    lines:
      alpha: |
        Mar 14 02:13:04 alpha kernel: ACPI: PCC: Early warning
        Mar 14 02:13:14 alpha pmxcfs[1411]: [quorum] crit: quorum_initialize failed: CS_ERR_LIBRARY (failed to connect to corosync)
        Mar 14 02:13:14 alpha pmxcfs[1411]: [quorum] crit: can't initialize service
        Mar 14 02:40:00 alpha pvestatd[1820]: status update time (6.120 seconds)
    expect: {fires: false}
  - name: corosync is restarted
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[1411]: [quorum] crit: quorum_initialize failed: 2
        Mar 14 02:13:09 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:12 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
