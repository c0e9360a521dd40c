id: cut-off-running
class: node_lost
check: "Nodes that left the cluster without rebooting"
impact: {interrupts: cluster}
component: cluster
title: "{node} dropped out of the cluster without rebooting"
summary: "{gone.fields.observers} reported[[ at {gone.start}]] that {node} had dropped out without a leave message. {gone.fields.closed_by} Its uptime shows that it had been running since {run.start}, so it was not reset and did not lose power. No system log of {node} was found for that time."
phrases:
  gone.fields.closed_by:
    joined: "It rejoined at {gone.end}."
    stopped: "The logs do not show the time of a rejoin."
    "": "No rejoin was detected."
headline:
  says: "dropped out of the cluster without rebooting"
  many: "dropped out of the cluster without rebooting"
  since: "has been out of the cluster"
  since_many: "have been out of the cluster"
  now: "is out of the cluster"
  now_many: "are out of the cluster"
  recovered: "rejoined the cluster"
  reason: "the node[[ {elsewhere}]] dropped out of the cluster"
criticality: high
severity_reason: "the cluster could not manage the node or its guests"
confidence: 0.95
course: outage
per: node
find:
  - {as: gone, state: node.unreachable, where: {manner: [vanished], side: quorate, meanwhile: ran_on}, on: same}
  - {as: blind, absence: {state: node.running, on: same, between: [gone.start - 2m, gone.start + 2m]}, coverage: best_effort}
  - {as: run, state: node.up_since, on: same, between: [gone.start, gone.start]}
proof: [gone, run]
start: gone.start
end: gone.end
causes:
  - name: network
    cause: network
    prior: 1.5
    for:
      - {weight: 1.0, because: "a corosync link to the node went down before the membership changed", state: link.down, on: other, where: {to: "{node}"}, between: [gone.start - 30s, gone.start]}
    decided_by: "the log of the switch"
  - {name: starved-host, cause: starved_host, prior: 0.0, asks_for: node_log, decided_by: "the node's own journal, where corosync logs scheduling pauses"}
  - {name: daemon-crash, cause: daemon_crash, prior: 0.0, asks_for: node_log, decided_by: "the journal of corosync on the node"}
diagnose:
  - text: "Check the corosync links to {node}"
    on: "any node"
    command: "corosync-cfgtool -n"
    expect: "every link to {node} shows `connected`."
avoid: []
fix:
  - text: "Collect the logs of {node} and analyze them together with these"
    aim: diagnose
    on: "your own machine"
    command: "pveforensics analyze --ssh root@{node}"
    reaches: "{node}"
why: |
  A network failure, a reset and a power loss look the same to the other nodes. An uptime that spans the outage rules
  out a reset and a power loss. It leaves a network failure, a stalled node or a corosync failure.
not_to_confuse:
  - "A node that rebooted before it rejoined."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: its System Report tells an uptime of weeks
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] host: host: 1 has no active links
        Mar 14 02:13:08 beta corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:40:11 beta corosync[1532]:   [QUORUM] Sync members[3]: 1 2 3
        Mar 14 02:40:11 beta corosync[1532]:   [QUORUM] Sync joined[1]: 1
        Mar 14 02:40:11 beta corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members joined: 1
        Mar 14 03:00:00 beta CRON[2201]: (root) CMD (true)
    files:
      alpha/pvereport.txt: |
        ==== general system info ====

        # hostname
        alpha

        # date -R
        Sat, 14 Mar 2026 09:41:22 +0000

        ==== overall system load info ====

        # top -b -c -w512 -n 1 -o TIME | head -n 30
        top - 09:41:22 up 41 days,  3:04,  1 user,  load average: 0.42, 0.37, 0.32
        Tasks: 514 total,   1 running, 513 sleeping,   0 stopped,   0 zombie
    expect: {fires: {nodes: [alpha], cause: network}}
  - name: the node was restarted
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] host: host: 1 has no active links
        Mar 14 02:13:08 beta corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:40:11 beta corosync[1532]:   [QUORUM] Sync members[3]: 1 2 3
        Mar 14 02:40:11 beta corosync[1532]:   [QUORUM] Sync joined[1]: 1
        Mar 14 02:40:11 beta corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members joined: 1
        Mar 14 03:00:00 beta CRON[2201]: (root) CMD (true)
    files:
      alpha/pvereport.txt: |
        ==== general system info ====

        # hostname
        alpha

        # date -R
        Sat, 14 Mar 2026 09:41:22 +0000

        ==== overall system load info ====

        # top -b -c -w512 -n 1 -o TIME | head -n 30
        top - 09:41:22 up  7:03,  1 user,  load average: 0.42, 0.37, 0.32
        Tasks: 514 total,   1 running, 513 sleeping,   0 stopped,   0 zombie
    expect: {fires: false}
  - name: nothing of corosync
    lines:
      beta: |
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
