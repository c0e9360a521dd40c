id: pmxcfs-reports-error
class: service_failure
check: "Synchronization and file errors of pmxcfs"
component: cluster
title: "pmxcfs (/etc/pve)[[ on {node}]] reported an error"
summary: "pmxcfs (/etc/pve)[[ on {node}]] reported an error[[ at {error.start}]]: “{error.quote}”."
headline:
  subject: "pmxcfs (/etc/pve)[[ on {node}]]"
  says: "reported an error"
  detail: "{error.quote}"
  reason: "pmxcfs (/etc/pve)[[ on {elsewhere}]] reported an error"
course: event
criticality: low
severity_reason: "pmxcfs continues to run after these errors"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: error, event: [pmxcfs_sync_failed, pmxcfs_file_error, pmxcfs_call_failed], on: same}
  # These errors are expected while corosync is stopping, and a failure of corosync has its own finding.
  - {as: running, absence: {any: [{event: [corosync_stopping, corosync_shutdown, corosync_stopped, corosync_fatal_exit], on: same, between: [error.start - 10s, error.end + 10s]}, {state: node.stopping, on: same, between: [error.start - 10s, error.end + 10s]}, {state: service.down, where: {unit: corosync}, on: same, between: [error.start - 10s, error.end + 10s]}]}, coverage: best_effort}
diagnose:
  - text: "Check that pmxcfs has synchronized since the error, and that both copies of corosync.conf have the same version"
    on: "{node}"
    command: "journalctl -u pve-cluster -n 50 --no-pager; grep config_version /etc/corosync/corosync.conf /etc/pve/corosync.conf"
avoid: []
fix:
  - text: "Fix the file system if the error names a file, and otherwise check that all nodes run the same version of pve-cluster"
    aim: restore
why: |
  After a failed synchronization, pmxcfs leaves its process group and joins it again. If it cannot write the local
  corosync.conf, corosync keeps its previous configuration.
not_to_confuse:
  - "A blocked pmxcfs, which is reported as a separate finding."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: a synchronization is aborted
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pmxcfs[1411]: [dcdb] crit: received duplicate state for member 3/1877
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: during a clean stop of corosync
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Node was shut down by a signal
        Mar 14 02:13:08 alpha pmxcfs[1411]: [confdb] crit: cmap_iter_init failed CS_ERR_LIBRARY
        Mar 14 02:13:09 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting normally
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pveproxy[1532]: worker 2210 started
    expect: {could_not_check: true}
