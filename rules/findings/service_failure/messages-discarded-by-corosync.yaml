id: messages-discarded-by-corosync
class: service_failure
check: "Messages that corosync discarded repeatedly"
component: cluster
title: "Corosync[[ on {node}]] repeatedly discarded messages"
summary: "Corosync[[ on {node}]] repeatedly discarded messages[[ at {error.start}]]: “{error.quote}”."
headline:
  subject: "Corosync[[ on {node}]]"
  says: "repeatedly discarded messages"
  detail: "{error.quote}"
  reason: "corosync[[ on {elsewhere}]] repeatedly discarded messages"
course: event
criticality: low
severity_reason: "corosync retransmits most lost messages"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: error, threshold: {event: [corosync_message_dropped, corosync_incompatible_packet, corosync_client_failed], on: same}, count: 3, within: 10m}
  # These errors are expected while corosync is stopping, and a failure of corosync has its own finding.
  - {as: running, absence: {any: [{event: [corosync_stopping, corosync_shutdown, corosync_stopped, corosync_fatal_exit], on: same, between: [error.start - 10s, error.end + 10s]}, {state: node.stopping, on: same, between: [error.start - 10s, error.end + 10s]}, {state: service.down, where: {unit: corosync}, on: same, between: [error.start - 10s, error.end + 10s]}]}, coverage: best_effort}
diagnose:
  - text: "Check the load, the NIC error counters and the corosync version"
    on: "{node}"
    command: "uptime; ip -s -s link; pveversion -v"
avoid: []
fix: []
why: |
  Corosync discards packets that are damaged or in another format, and messages that it cannot queue. Repeated losses
  delay the token and writes to /etc/pve.
not_to_confuse:
  - "A single discarded message while a node joins or leaves."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network
examples:
  - name: a sender with another protocol
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Message received from 192.0.2.14 has bad magic number (probably sent by Corosync 2.3+).. Ignoring
        Mar 14 02:13:08 alpha corosync[1532]:   [TOTEM ] Message received from 192.0.2.14 has bad magic number (probably sent by Corosync 2.3+).. Ignoring
        Mar 14 02:13:09 alpha corosync[1532]:   [TOTEM ] Message received from 192.0.2.14 has bad magic number (probably sent by Corosync 2.3+).. Ignoring
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a single message
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [CPG   ] Unknown node -> we will not deliver message
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pveproxy[1532]: worker 2210 started
    expect: {could_not_check: true}
