id: corosync-internal-error
class: service_failure
check: "Internal errors of a running corosync"
component: cluster
title: "Corosync[[ on {node}]] reported an internal error"
summary: "Corosync[[ on {node}]] reported an internal error[[ at {error.start}]]: “{error.quote}”."
headline:
  subject: "Corosync[[ on {node}]]"
  says: "reported an internal error"
  detail: "{error.quote}"
  reason: "corosync[[ on {elsewhere}]] reported an internal error"
course: event
criticality: medium
severity_reason: "corosync may stop working correctly after such an error"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: error, event: [corosync_internal_error, corosync_resource_failed, corosync_load_test], on: same}
  # These errors are expected while corosync is stopping, and a failure of corosync has its own finding.
  - {as: running, absence: {any: [{event: [corosync_stopping, corosync_shutdown, corosync_stopped, corosync_fatal_exit], on: same, between: [error.start - 10s, error.end + 10s]}, {state: node.stopping, on: same, between: [error.start - 10s, error.end + 10s]}, {state: service.down, where: {unit: corosync}, on: same, between: [error.start - 10s, error.end + 10s]}]}, coverage: best_effort}
diagnose:
  - text: "Check the quorum, the free memory and the corosync log"
    on: "{node}"
    command: "pvecm status; grep MemAvailable /proc/meminfo; journalctl -u corosync -n 100 --no-pager"
avoid:
  - text: "Do not restart corosync on several nodes at once while HA is active"
fix: []
why: |
  Corosync continues after it fails to get memory, a timer or a lock, but it skips the affected operation.
not_to_confuse:
  - "A crash of corosync, which is reported as a separate finding."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: a timer cannot be started
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] reset_token_timeout - qb_loop_timer_add error : -12
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: during a clean stop
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Node was shut down by a signal
        Mar 14 02:13:08 alpha corosync[1532]:   [KNET  ] tx: Unable to get read lock: Invalid argument
        Mar 14 02:13:09 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting normally
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pveproxy[1532]: worker 2210 started
    expect: {could_not_check: true}
