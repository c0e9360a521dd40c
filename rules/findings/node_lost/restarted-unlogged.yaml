id: restarted-unlogged
class: node_lost
check: "Reboots of nodes without a log"
component: cluster
title: "{node} dropped out of the cluster and rebooted"
summary: "{gone.fields.observers} reported[[ at {gone.start}]] that {node} had dropped out without a leave message.[[ Its uptime shows that it booted at {run.start}.]][[ Its log begins with its boot at {boot.start}.]][[ That boot found {boot.fields.signs}.]][[ Its BMC recorded at {bmc.start}: {bmc.fields.record}.]] No system log of {node} was found for that time."
headline:
  says: "dropped out of the cluster unexpectedly"
  since: "has been out of the cluster"
  since_many: "have been out of the cluster"
  now: "is out of the cluster"
  now_many: "are out of the cluster"
  recovered: "rejoined the cluster"
  consequence: "[[The uptime of {run.node} shows that it rebooted.]][[ Its BMC recorded {bmc.fields.what}.]]"
  reason: "the node[[ {elsewhere}]] dropped out of the cluster unexpectedly[[ ({bmc.fields.what})]]"
phrases:
  bmc.fields.what:
    power_lost: "a power loss"
    power_cycled: "a power cycle"
    power_button: "a press of the power button"
    reset: "an external reset"
    watchdog: "a watchdog reset"
    os_stop: "an operating system crash"
    hardware: "a hardware fault"
    thermal: "overheating"
criticality: high
severity_reason: "a node dropped out of the cluster without a leave message"
confidence: 0.85
course: outage
confidence_when:
  - {add: 0.1, because: "the node's BMC recorded an event at that time", when: {state: node.bmc_record, on: same, between: [gone.start - 2m, gone.start + 2m]}}
per: node
find:
  - {as: gone, state: node.unreachable, where: {manner: [vanished], meanwhile: restarted}, on: same}
  - {as: blind, absence: {state: node.running, on: same, between: [gone.start - 2m, gone.start]}, coverage: best_effort}
  # A node that is cut off itself also misses the leave message of a planned reboot.
  - {as: unheard, absence: {state: node.unreachable, where: {manner: clean}, on: same, between: [gone.start + 1s, gone.end - 1s]}, coverage: best_effort}
  - {as: unexplained, absence: {state: node.ended, where: {manner: [unclean, clean]}, on: same, between: [gone.start - 2m, gone.start + 30s]}, coverage: best_effort}
  - {as: unclaimed, absence: {state: node.fence_claimed, where: {acknowledged: "yes"}, on: same, between: [gone.start - 2m, gone.start + 10m]}, coverage: best_effort}
  - {as: boot, state: node.first_boot, on: same, between: [gone.start, gone.end], optional: true}
  - {as: run, state: node.up_since, where: {logged: "no"}, on: same, between: [gone.start, gone.end + 10m], optional: true}
  - {as: bmc, state: node.bmc_record, on: same, between: [gone.start - 2m, gone.start + 2m], optional: true}
proof: [gone, bmc, run, boot]
start: gone.start
end: gone.end
causes:
  - name: power-loss
    cause: power_loss
    prior: 0.0
    for:
      - {weight: 5.0, stated: true, because: "the BMC event log shows a power loss", state: node.bmc_record, where: {what: power_lost}, on: same, between: [gone.start - 2m, gone.start + 2m]}
      - {weight: 3.0, because: "a UPS reported a power failure", event: ups_power_failure, on: any, between: [gone.start - 30m, gone.start]}
    asks_for: bmc_log
    decided_by: "the node's BMC event log (`ipmitool sel elist`)"
  - name: reset
    cause: reset_button_or_bmc
    prior: -1.0
    for:
      - {weight: 5.0, stated: true, because: "the BMC event log shows an external reset or power cycle", state: node.bmc_record, where: {what: [power_cycled, reset, power_button]}, on: same, between: [gone.start - 2m, gone.start + 2m]}
    asks_for: bmc_log
    decided_by: "the node's BMC event log (`ipmitool sel elist`)"
  - name: hardware
    cause: hardware
    prior: -1.0
    for:
      - {weight: 5.0, because: "the BMC event log shows a hardware fault", state: node.bmc_record, where: {what: hardware}, on: same, between: [gone.start - 2m, gone.start + 2m]}
    asks_for: bmc_log
    decided_by: "the node's BMC event log (`ipmitool sel elist`)"
  - name: kernel-panic
    cause: kernel_panic
    prior: -0.5
    for:
      - {weight: 5.0, because: "the BMC event log shows that the operating system stopped", state: node.bmc_record, where: {what: os_stop}, on: same, between: [gone.start - 2m, gone.start + 2m]}
    decided_by: "a crash record on the node (`ls /sys/fs/pstore /var/lib/systemd/pstore`)"
  - {name: network, cause: network, prior: -0.5, asks_for: node_log, decided_by: "the node's own journal, because an isolated node may have been rebooted manually"}
  - {name: unknown, cause: unknown, prior: 0.5, asks_for: node_log, decided_by: "the node's own journal of the previous boot (`journalctl -b -1`)"}
diagnose:
  - text: "Review the journal of {node} just before its reboot"
    on: "{node}"
    command: "journalctl --until {gone.end} -r -n 300 | tac; journalctl --list-boots"
  - text: "Check the BMC event log of {node} for power, temperature and reset events"
avoid: []
fix:
  - text: "Collect the logs of {node} and analyze them together with these"
    aim: diagnose
    on: "your own machine"
    command: "pveforensics analyze --ssh root@{node}"
    reaches: "{node}"
why: |
  The uptime of a node shows that it rebooted, but not why. Its own journal or its BMC event log can show whether it
  crashed, or was isolated and rebooted later.
not_to_confuse:
  - "A planned reboot, before which the node leaves the cluster cleanly."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: the uptime tells of a start, the BMC of lost power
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
      alpha/sel.txt: |
        1 | 03/14/2026 | 02:13:05 | Power Supply PS1 Status | Power Supply AC lost | Asserted
    expect: {fires: {nodes: [alpha], cause: power_loss}}
  - name: it ran on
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
    expect: {fires: false}
  - name: nothing of corosync
    lines:
      beta: |
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
