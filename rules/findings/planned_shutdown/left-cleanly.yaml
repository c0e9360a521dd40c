id: left-cleanly
class: planned_shutdown
title: "{node} left the cluster cleanly"
summary: "{node} left the cluster cleanly[[ at {gone.start}]][[ (observed on {gone.fields.observers})]]. Link messages at that time are expected.[[ Its uptime shows that it has been running since {run.start}.]][[ HA had put it into {maintained.fields.to} mode at {maintained.at}.]][[ It was removed from the cluster at {removed.at}.]]"
headline:
  says: "{gone.fields.meanwhile}"
  reason: "the node[[ {elsewhere}]] {gone.fields.meanwhile}"
phrases:
  gone.fields.meanwhile: {"": "left the cluster cleanly", shut_down: "was shut down", ran_on: "left the cluster cleanly without rebooting", restarted: "left the cluster cleanly and went down"}
course: event
criticality: info
severity_reason: "the stop was requested"
confidence: 0.9
check: "Planned departure from the cluster"
component: cluster
per: node
find:
  - {as: gone, state: node.unreachable, where: {manner: clean}, on: same}
  - {as: unexplained, absence: {any: [{state: node.ended, where: {manner: [clean, unclean]}, on: same, between: [gone.start - 2m, gone.start + 10m]}, {state: service.down, where: {unit: corosync, ended: clean}, on: same, between: [gone.start - 30s, gone.start + 30s]}, {event: corosync_config_version_mismatch, on: same, between: [gone.start - 5s, gone.start + 5s]}]}, coverage: best_effort}
  - {as: maintained, event: crm_node_state_changed, where: {node: "{node}", to: maintenance}, on: any, between: [gone.start - 12h, gone.start], pick: last, optional: true}
  - {as: run, state: node.up_since, on: same, between: [gone.start + 1s, gone.end], pick: last, optional: true}
  - {as: removed, event: change.node_removed, where: {node: "{node}"}, on: any, between: [gone.start - 1d, gone.start + 30d], pick: last, optional: true}
merge: 5s
start: gone.start
end: gone.end
diagnose:
  - text: "Check who stopped corosync on {node}"
    on: "{node}"
    command: "journalctl -u corosync -u systemd-logind --until {gone.start} -r -n 100 | tac"
avoid: []
fix: []
why: |
  A node that shuts down or stops corosync cleanly sends a leave message to the other nodes. The link messages that
  follow do not indicate a fault.
not_to_confuse:
  - "A node that failed, for which the other nodes log `Failed to receive the leave message`."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: announced to the others
    lines:
      beta: |
        Mar 14 02:10:00 beta CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 beta corosync[1532]:   [CFG   ] Node 24 was shut down by sysadmin
        Mar 14 02:12:01 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:12:01 beta corosync[1532]:   [QUORUM] Sync left[1]: 24
        Mar 14 02:12:01 beta corosync[1532]:   [TOTEM ] A new membership (2.22) was formed. Members left: 24
        Mar 14 02:12:02 beta corosync[1532]:   [KNET  ] link: host: 24 link: 0 is down
        Mar 14 02:20:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [node24]}}
  - name: corosync exited because its configuration was outdated
    lines:
      alpha: |
        Mar 14 02:11:58 alpha corosync[1400]:   [QUORUM] Members[1]: 24
        Mar 14 02:12:00 alpha corosync[1400]:   [CMAP  ] Received config version (8) is different than my config version (7)! Exiting
      beta: |
        Mar 14 02:10:00 beta CRON[2201]: (root) CMD (true)
        Mar 14 02:12:01 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:12:01 beta corosync[1532]:   [QUORUM] Sync left[1]: 24
        Mar 14 02:12:01 beta corosync[1532]:   [TOTEM ] A new membership (2.22) was formed. Members left: 24
        Mar 14 02:20:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: it vanished
    lines:
      beta: |
        Mar 14 02:12:00 beta corosync[1532]:   [KNET  ] link: host: 24 link: 0 is down
        Mar 14 02:12:08 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:12:08 beta corosync[1532]:   [QUORUM] Sync left[1]: 24
        Mar 14 02:12:08 beta corosync[1532]:   [TOTEM ] A new membership (2.22) was formed. Members left: 24
        Mar 14 02:12:08 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 24
        Mar 14 02:20:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: picked lines that lack the complaint, of a node whose only link went down seconds before
    lines:
      beta: |
        Mar 14 02:12:00 beta corosync[1532]:   [KNET  ] link: host: 24 link: 0 is down
        Mar 14 02:12:07 beta corosync[1532]:   [TOTEM ] A new membership (2.22) was formed. Members left: 24
    expect: {fires: false}
  - name: a node whose link was back before it left
    lines:
      beta: |
        Mar 14 02:12:00 beta corosync[1532]:   [KNET  ] link: host: 24 link: 0 is down
        Mar 14 02:12:04 beta corosync[1532]:   [KNET  ] rx: host: 24 link: 0 is up
        Mar 14 02:12:17 beta corosync[1532]:   [TOTEM ] A new membership (2.22) was formed. Members left: 24
    expect: {fires: true}
  - name: no corosync line
    lines:
      beta: |
        Mar 14 02:20:00 beta CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
