id: vanished
class: node_lost
check: "Nodes that left the cluster unexpectedly"
component: cluster
title: "{node} dropped out of the cluster unexpectedly"
summary: "{gone.fields.observers} reported[[ at {gone.start}]] that {node} had dropped out without a leave message. No system log of {node} was found for that time.[[ HA had been disarmed {disarmed.when}, and does not recover guests in that state.]]"
headline:
  says: "dropped out of the cluster"
  since: "has been out of the cluster"
  since_many: "have been out of the cluster"
  now: "is out of the cluster"
  now_many: "are out of the cluster"
  recovered: "rejoined the cluster"
  consequence: "The node's own log is needed to determine why."
  reason: "the node[[ {elsewhere}]] dropped out of the cluster"
criticality: high
severity_reason: "the cluster could not manage the node or its guests"
confidence: 0.8
course: outage
per: node
find:
  - {as: gone, state: node.unreachable, where: {manner: [vanished], side: quorate, meanwhile: ""}, on: same}
  - as: blind  # A log that simply ends before the loss shows no more of it than a missing log does.
    any:
      - {absence: {state: node.running, on: same, between: [gone.start - 2m, gone.start + 2m]}, coverage: best_effort}
      - {state: node.network_trouble, where: {presence: unseen}, on: same, between: [gone.start - 1m, gone.start]}
  - {as: unexplained, absence: {state: node.ended, where: {manner: [unclean, clean]}, on: same, between: [gone.start - 2m, gone.start + 30s]}, coverage: best_effort}
  - {as: power, absence: {state: node.powered_off, on: same, between: [gone.start, gone.start]}, coverage: best_effort}
  - {as: unclaimed, absence: {state: node.fence_claimed, where: {acknowledged: "yes"}, on: same, between: [gone.start - 2m, gone.start + 10m]}, coverage: best_effort}
  - {as: disarmed, state: ha.disarmed, on: any, between: [gone.start, gone.start], optional: true}
start: gone.start
end: gone.end
causes:
  - {name: network, cause: network, prior: 0.0, asks_for: node_log, decided_by: "the node's own journal"}
  - {name: power-loss, cause: power_loss, prior: 0.0, asks_for: bmc_log, decided_by: "the node's BMC event log"}
  - name: out-of-memory
    cause: out_of_memory
    prior: -5.0
    for:
      - {weight: 8.5, because: "the node's metrics show that its memory was nearly exhausted beforehand", state: node.burdened, where: {how: memory}, on: same, between: [gone.start - 2m, gone.start]}
    asks_for: node_log
    decided_by: "the node's own journal and its console"
  - name: storage-stall
    cause: storage_stall
    prior: -5.0
    for:
      - {weight: 7.0, because: "the node's metrics show that it was waiting for its disks at that time", state: node.burdened, where: {how: io}, on: same, between: [gone.start - 2m, gone.start]}
    asks_for: node_log
    decided_by: "the node's own journal and its console"
  - name: starved-host
    cause: starved_host
    prior: -5.0
    for:
      - {weight: 7.0, because: "the node's metrics show a load far above its number of CPUs at that time", state: node.burdened, where: {how: cpu}, on: same, between: [gone.start - 2m, gone.start]}
    asks_for: node_log
    decided_by: "the node's own journal and its console"
  - {name: unknown, cause: unknown, prior: 0.7, asks_for: node_log, decided_by: "the node's own journal for the preceding five minutes"}
diagnose:
  - text: "Check whether {node} is running, and when it last booted"
    on: "{node}"
    command: "uptime -s; journalctl --list-boots"
avoid: []
fix:
  - text: "Collect the logs of {node} and analyze them together with these"
    aim: diagnose
    on: "your own machine"
    command: "pveforensics analyze --ssh root@{node}"
    reaches: "{node}"
why: |
  A network failure, a reset and a power loss look the same to the other nodes. In each case, its corosync stops responding.
not_to_confuse:
  - "A node whose uptime shows whether it kept running or rebooted."
  - "A clean leave, which is not followed by `Failed to receive the leave message`."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: seen by the survivors alone
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:07 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:08 beta corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: true}
  - name: HA was disarmed before
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:05:20 beta pve-ha-crm[2061]: HA stack fully disarmed, releasing CRM watchdog
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: true}
  - name: it left cleanly
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: nothing of corosync
    lines:
      beta: |
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
  - name: the ring waited for its token, and the line about the leave message is not among those quoted
    lines:
      beta: |
        Mar 14 02:13:08 beta corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:09 beta corosync[1532]:   [TOTEM ] A processor failed, forming new configuration: token timed out (3650ms), waiting 4380ms for consensus.
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
    expect: {fires: true}
