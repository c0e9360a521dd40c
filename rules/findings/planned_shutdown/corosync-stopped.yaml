id: corosync-stopped
class: planned_shutdown
title: "corosync was stopped cleanly on {node}"
summary: "corosync was stopped cleanly on {node}[[ at {stop.start}]]. Link and membership messages on the other nodes at that time are expected."
headline:
  says: "left the cluster[[ {planned.fields.ended}]][[ {reset.fields.manner}]][[ when it was {outside.fields.state}]]"
  reason: "corosync was stopped[[ on {elsewhere}]]"
phrases:
  planned.fields.ended: {clean: "in a requested corosync stop"}
  reset.fields.manner: {unclean: "because corosync was stopped"}
  outside.fields.state: {inquorate: "already without quorum"}
course: event
criticality: info
severity_reason: "the stop was requested"
confidence: 0.95
check: "Planned corosync stop"
component: cluster
per: node
find:
  - {as: stop, state: service.down, where: {unit: corosync, ended: clean}, on: same}
  - {as: alone, absence: {state: node.ended, where: {manner: clean}, on: same, between: [stop.start - 2m, stop.start + 10m]}, coverage: best_effort}
  - {as: not_told, absence: {event: corosync_killed_by_peer, on: same, between: [stop.start - 5s, stop.start + 5s]}, coverage: best_effort}
  # A restart on a node that has been without quorum is an attempt at a repair, which the response lists.
  - as: no_repair
    any:
      - {absence: {state: node.inquorate, on: same, between: [stop.start - 10s, stop.start - 10s]}, coverage: best_effort}
      - {absence: {state: service.running, where: {unit: corosync}, on: same, between: [stop.start + 30s, stop.start + 1m]}, coverage: best_effort}
  - {as: outside, state: node.inquorate, on: same, between: [stop.start - 10s, stop.start - 10s], optional: true}
  # Nobody plans a stop for which the watchdog resets the node, or by which its peers lose quorum.
  - {as: reset, state: node.ended, where: {manner: unclean}, on: same, between: [stop.start, stop.start + 2m], optional: true}
  - as: planned
    all:
      - {state: service.down, where: {unit: corosync, ended: clean}, on: same, between: [stop.start, stop.start]}
      - {absence: {state: node.ended, where: {manner: unclean}, on: same, between: [stop.start, stop.start + 2m]}, coverage: best_effort}
      - {absence: {state: node.inquorate, on: other, between: [stop.start + 30s, stop.start + 30s]}, coverage: best_effort}
    optional: true
start: stop.start
end: stop.end
diagnose:
  - text: "Check who stopped corosync on {node}"
    on: "{node}"
    command: "journalctl --until {stop.start} -r -n 100 | tac"
avoid:
  - text: "Do not stop corosync on a node where HA is active, because the watchdog resets that node after 60 s"
fix:
  - text: "Start corosync on {node} again as soon as the maintenance is complete"
    aim: restore
    on: "{node}"
    command: "systemctl start corosync"
    while: lasting
    urgency: unprotected
why: |
  When corosync stops cleanly, it notifies the other nodes. They report its links as down about a second later, which
  does not indicate a network failure.
not_to_confuse:
  - "A corosync crash, where the token is lost first and systemd reports the exit."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: stopped by an administrator, the node runs on
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:12:00 alpha corosync[1532]:   [CFG   ] Node 1 was shut down by sysadmin
        Mar 14 02:12:00 alpha corosync[1532]:   [SERV  ] Unloading all Corosync service engines.
        Mar 14 02:12:01 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting normally
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: another node requested the corosync shutdown because the node was removed from the cluster
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Killed by node 2 : Killed by corosync-cfgtool
        Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting with status -1 at cfg.c:624.
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: restarted on a node without quorum
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:08:00 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:12:00 alpha corosync[1532]:   [SERV  ] Unloading all Corosync service engines.
        Mar 14 02:12:01 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting normally
        Mar 14 02:12:02 alpha corosync[2532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the node vanished
    lines:
      beta: |
        Mar 14 02:12:00 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:12:01 beta corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:12:08 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:12:08 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:12:08 beta corosync[1532]:   [TOTEM ] A new membership (2.22) was formed. Members left: 1
        Mar 14 02:12:08 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:20:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no corosync line at all
    lines:
      beta: |
        Mar 14 02:12:00 beta CRON[2201]: (root) CMD (true)
        Mar 14 02:20:00 beta CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
