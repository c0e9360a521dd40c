id: resource-not-handled
class: ha_failure
title: "HA[[ on {node}]] could not act on a resource"
summary: "HA[[ on {node}]] could not act on a resource[[, first at {error.start}]]: “{error.quote}”."
headline:
  subject: "HA[[ on {node}]]"
  says: "could not act on a resource"
  detail: "{error.quote}"
  reason: "HA[[ on {elsewhere}]] could not act on a resource"
check: "Errors of HA about single resources"
component: ha
course: event
criticality: medium
severity_reason: "HA did not carry out a start, stop, migration or recovery"
confidence: 0.9
per: node
merge: 10m
find:
  - as: error
    any:
      - {threshold: {event: ha_resource_error, on: same}, count: 3, in_excerpt: 1, within: 5m}
      - {event: ha_resource_error, where: {aborted: {not: ""}}, on: same}
  - {as: not_in_error, absence: {state: guest.error, on: any, between: [error.start, error.end + 1m]}, coverage: best_effort}
guests: "{error.fields.sid}"
diagnose:
  - text: "Compare the state and node of each HA resource with the location of its configuration"
    on: "{node}"
    command: "ha-manager status; find /etc/pve/nodes -name '[0-9]*.conf'"
    expect: "every resource is in its requested state, on the node that holds its configuration."
avoid: []
fix:
  - text: "Review the HA journal of {node} around the quoted error, and check that all nodes run the same version of pve-ha-manager"
    aim: restore
why: |
  HA acts only on resources whose configuration and state are consistent. A single error right after a guest was moved or
  deleted is harmless. A recurring one means that HA does not manage that guest.
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: the configuration is on another node
    lines:
      alpha: |
        Mar 14 02:13:00 alpha pve-ha-lrm[1962]: service 'vm:105' not on this node
        Mar 14 02:13:10 alpha pve-ha-lrm[1962]: service 'vm:105' not on this node
        Mar 14 02:13:20 alpha pve-ha-lrm[1962]: service 'vm:105' not on this node
    expect: {fires: {nodes: [alpha]}}
  - name: a worker is killed
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-ha-lrm[1962]: resource agent vm:105 finished - got signal 9
    expect: {fires: {nodes: [alpha]}}
  - name: a guest was just deleted
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-lrm[1962]: missing resource configuration for 'vm:105'
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:25:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
