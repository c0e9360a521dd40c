id: qdevice-service-error
class: service_failure
check: "Errors of the QDevice services"
component: qdevice
title: "A QDevice service[[ on {node}]] reported an error"
summary: "A QDevice service[[ on {node}]] reported an error[[ at {error.start}]]: “{error.quote}”."
headline:
  subject: "A QDevice service[[ on {node}]]"
  says: "reported an error"
  detail: "{error.quote}"
  reason: "a QDevice service[[ on {elsewhere}]] reported an error"
course: event
criticality: medium
severity_reason: "a node without the QDevice vote tolerates fewer failures"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: error, event: [qdevice_client_failed, qnetd_failed, qnetd_client_refused], on: same}
  # These errors are expected while corosync is stopping, and a failure of corosync has its own finding.
  - {as: running, absence: {any: [{event: [corosync_stopping, corosync_shutdown, corosync_stopped, corosync_fatal_exit], on: same, between: [error.start - 10s, error.end + 10s]}, {state: node.stopping, on: same, between: [error.start - 10s, error.end + 10s]}, {state: service.down, where: {unit: corosync}, on: same, between: [error.start - 10s, error.end + 10s]}]}, coverage: best_effort}
diagnose:
  - text: "Check the log of the QDevice services"
    on: "{node}"
    command: "journalctl -u corosync-qdevice -u corosync-qnetd -n 50 --no-pager"
avoid:
  - text: "Do not reboot a node until `pvecm status` shows the QDevice vote on all nodes"
fix: []
why: |
  A node gets the QDevice vote only while corosync-qdevice is running and corosync-qnetd accepts its certificate and
  settings.
not_to_confuse:
  - "A QDevice server that is unreachable, which is reported as a separate finding."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_corosync_external_vote_support
examples:
  - name: the certificate database is missing
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync-qdevice[1601]: Can't init nss (-8174): security library: bad database.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: during a clean stop of corosync
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Node was shut down by a signal
        Mar 14 02:13:08 alpha corosync-qdevice[1601]: Can't call votequorum_qdevice_poll. Error CS_ERR_LIBRARY
        Mar 14 02:13:09 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting normally
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pveproxy[1532]: worker 2210 started
    expect: {could_not_check: true}
