id: stop-announced
class: planned_shutdown
title: "{node} announced a requested corosync stop"
summary: "{node} announced a requested stop of corosync[[ at {stop.start}]]. The logs do not show whether the node was also shut down."
headline:
  says: "announced a requested corosync stop"
  reason: "the node[[ {elsewhere}]] announced a requested corosync stop"
check:
  name: "Announced corosync stops"
  fallback: true
course: event
criticality: info
severity_reason: "the stop was requested"
confidence: 0.9
component: cluster
per: node
merge: 1m
find:
  - {as: stop, state: node.stop_announced, on: same}
  - as: unexplained
    absence:
      any:
        - {state: [node.unreachable, node.stopping], on: any, between: [stop.start - 30s, stop.start + 1m]}
        - {state: service.down, where: {unit: corosync}, on: any, between: [stop.start - 30s, stop.start + 1m]}
    coverage: best_effort
diagnose:
  - text: "Check who stopped corosync on {node}"
    on: "{node}"
    command: "journalctl -u corosync -u systemd-logind --until {stop.start} -r -n 100 | tac"
avoid: []
fix: []
why: |
  Corosync informs the other members when its service is stopped, as happens in a shutdown, reboot or upgrade.
not_to_confuse:
  - "A node that failed, for which the other nodes log `Failed to receive the leave message`."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: the announcement alone
    lines:
      beta: |
        Mar 14 02:12:00 beta corosync[1532]:   [CFG   ] Node 24 was shut down by sysadmin
    expect: {fires: {nodes: [node24]}}
  - name: the new membership follows
    lines:
      beta: |
        Mar 14 02:12:00 beta corosync[1532]:   [CFG   ] Node 24 was shut down by sysadmin
        Mar 14 02:12:01 beta corosync[1532]:   [TOTEM ] A new membership (2.22) was formed. Members left: 24
    expect: {fires: false}
  - name: only one unrelated line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
