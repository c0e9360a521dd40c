id: self-fence
class: fencing
title: "{node} was reset by its watchdog"
summary: "{node} went down without a clean shutdown, and the evidence points to its watchdog.[[ Its last log line before the reset is from {end.start}.]][[ Corosync reported it missing at {member.end}.]][[ Its metrics show that it was still running at {sampled.end}.]][[ Other records show that it kept running without quorum from {alive.start} to {alive.end}.]][[ The node booted again at about {end.end}.]][[ Its metrics show no overload, with a last recorded load of {burden.fields.load} and {burden.fields.memory} percent of its memory in use.]]"
headline:
  says: "was reset by its watchdog[[ {ha.fields.manner}]]"
  many: "were reset by their watchdogs[[ {ha.fields.manner}]]"
  reason: "the watchdog reset the node[[ {elsewhere}]]"
phrases:
  ha.fields.manner: {"*": "(fenced)"}
course: event
criticality: catastrophic
severity_reason: "a watchdog reset stops every guest on the node without a shutdown"
component: ha
check: "Watchdog reset (self-fencing)"
per: node
find:
  - {as: end, verdict: boot-end, is: [watchdog], at_least: 0.4}
  - {as: lock, state: ha.lost_agent_lock, on: same, between: [end.start - 3m, end.end], optional: true}
  - {as: expiry, event: [watchdog_expired, watchdog_client_died, watchdog_about_to_expire], on: same, between: [end.start - 2m, end.end], optional: true}
  - {as: loss, state: node.inquorate, on: same, between: [end.start - 5m, end.start], optional: true}
  - {as: claim, state: node.fence_claimed, on: same, between: [end.start - 3m, end.end + 5m], optional: true}
  - {as: exit, event: [watchdog_mux_exit_active, kernel_watchdog_not_stopped], on: same, between: [end.start - 1m, end.end], optional: true}
  - {as: alive, state: node.cut_off_alive, on: same, between: [end.start, end.end], optional: true}
  - {as: burden, state: node.burdened, where: {how: none, charted: "no"}, on: same, between: [end.start - 30m, end.end], optional: true}
  - {as: expired, event: [watchdog_expired, watchdog_client_died, softdog_reboot, kernel_watchdog_pretimeout], on: same, between: [end.start - 2m, end.end], optional: true}
  - {as: member, state: node.outlived_log, where: {basis: peers}, on: same, between: [end.start, end.start], optional: true}
  - {as: sampled, state: node.outlived_log, where: {basis: samples}, on: same, between: [end.start, end.start], optional: true}
  - {as: reset, any: [{state: node.outlived_log, on: same, between: [end.start, end.start]}, {state: node.watchdog_due, on: same, between: [end.start, end.start]}], optional: true}
  - {as: memory, state: node.burdened, where: {how: memory}, on: same, between: [end.start - 30m, end.end], optional: true}
  - {as: hang, state: node.lock_renewal, where: {mechanism: [daemon_silent, corosync_silent]}, on: same, between: [end.start, end.start], optional: true}
  - {as: votes, state: node.votes_lost, where: {how: [down, planned]}, on: same, between: [end.start - 20s, end.start], optional: true}
  - as: linked  # The links are worth a check unless the logs show that they were not at fault.
    all:
      - {state: node.ended, on: same, between: [end.start, end.start]}
      - {absence: {any: [{state: node.lock_renewal, where: {network: sound}, on: same, between: [end.start, end.start]}, {state: node.votes_lost, where: {how: [down, planned]}, on: same, between: [end.start - 20s, end.start]}]}, coverage: best_effort}
    optional: true
  - {as: first_link, event: knet_link_down, where: {link: "0"}, on: same, between: [linked.start - 3m, linked.start], optional: true}
  - {as: second_link, event: knet_link_down, where: {link: {not: "0"}, node: "{first_link.fields.node}"}, on: same, between: [first_link.start - 1s, first_link.start + 1s], optional: true}
  - as: one_link
    all:
      - {state: node.ended, on: same, between: [linked.start, linked.start]}
      - {absence: {event: [knet_link_down, knet_link_up], where: {link: {not: "0"}}, on: any, between: [end.start - 1h, end.end + 10m]}, coverage: best_effort}
    optional: true
  - {as: stopped, state: service.down, where: {unit: corosync, ended: clean}, on: same, min: 30s, between: [end.start - 60s, end.start], optional: true}
  # watchdog-mux runs on every node, so a reset is a fence only with a sign of HA.
  - as: ha
    all:
      - {state: node.ended, on: same, between: [end.start, end.start]}
      - any:
          - {event: [watchdog_expired, watchdog_client_died, watchdog_about_to_expire], on: same, between: [end.start - 2m, end.end]}
          - {state: node.ended, where: {armed: "yes"}, on: same, between: [end.start, end.start]}
          - {state: [ha.lost_agent_lock, node.fence_claimed, node.inquorate, node.network_trouble], on: same, between: [end.start - 3m, end.end]}
    optional: true
start: reset.end
proof: [expired, exit, lock, alive, claim, end]
causes: lock-loss
diagnose:
  - text: "[[Review the journal of {linked.node} just before the reset to see whether links, quorum, the HA lock or load failed first]]"
    cause: unknown
    on: "{node}"
    command: "journalctl --until {end.start} -r -n 300 | tac"
    expect: "the first error points to the cause. `link: ... is down` or `Retransmit List` indicates the network. `blocked for more than` or `page allocation` indicates the node itself."
  - text: "[[Check that /etc/pve and the HA services on {hang.node} respond]]"
    on: "{node}"
    command: "timeout -k 5 10 ls /etc/pve; timeout -k 5 10 ha-manager status"
    expect: "both commands return at once, and the LRM of the node is `active` or `idle` with a current timestamp."
  - text: "[[Check that all votes are back, because {votes.node} lost quorum when other nodes left the cluster]]"
    on: "{node}"
    command: "pvecm status"
    expect: "`Total votes` equals `Expected votes`. Do not reboot a node while a vote is missing."
  - text: "[[Check the corosync links on {linked.node}]]"
    cause: network unknown
    on: "{node}"
    command: "corosync-cfgtool -n"
    expect: "every link shows `connected`. Any other state means the fault persists."
avoid:
  - text: "Do not start HA guests manually on another node. A guest that runs twice can corrupt its disks"
    while: offline
    caution: "Run `ha-manager status` to see the recovery state of each guest."
fix:
  - text: "[[Reduce the memory assigned to the guests of {node}, which ran short of memory from {memory.start}, before you start them there again]]"
    aim: prevent
  - text: "[[Make sure that the network fault cannot recur before you migrate guests back to {linked.node}]]"
    aim: prevent
    cause: network
  - text: "[[Find out what stalled the cluster services on {hang.node}, such as a slow root disk, swapping or a stopped process]]"
    aim: prevent
    follows_check: true
prevent:
  - text: "[[Stop pve-ha-lrm and then pve-ha-crm before you stop corosync on {stopped.node}, because active HA resets a node after a minute without corosync]]"
    cause: operator
  - text: "[[If corosync on {one_link.node} has only one link, add a redundant link on a separate NIC and switch]]"
    goal: "redundant link"
    cause: network
  - text: "[[Check whether corosync links 0 and {second_link.fields.link} of {node} share a NIC or switch, because both went down together]]"
why: |
  A node with active HA services must keep renewing its lock in pmxcfs (/etc/pve). If it fails to do so for 60
  seconds, its watchdog resets it, so that the other nodes can safely start its guests. The reset is a protective
  measure, and the fault is whatever prevented the renewal.
not_to_confuse:
  - "A planned shutdown, after which the HA manager can also log `fence` and `acknowledged`."
  - "A power loss, where the log ends without a preceding loss of links, quorum or the HA lock."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: of the log only the lines with the word watchdog
    lines:
      alpha: |
        Mar 14 01:20:08 alpha watchdog-mux[812]: Watchdog driver 'Software Watchdog', version 0
        Mar 14 01:31:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:14:06 alpha watchdog-mux[812]: client watchdog expired - disable watchdog updates
        Mar 14 02:16:12 alpha watchdog-mux[815]: Watchdog driver 'Software Watchdog', version 0
    expect: {fires: {nodes: [alpha]}}
  - name: an isolated node with armed HA resets itself
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:00:20 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] Sync members[3]: 1 2 3
        Mar 14 02:00:25 alpha corosync[1532]:   [TOTEM ] A new membership (1.1a) was formed. Members joined: 2 3
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:00:26 alpha pmxcfs[1411]: [status] notice: node has quorum
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: successfully acquired lock 'ha_agent_alpha_lock'
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down
        Mar 14 02:13:08 alpha corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] Sync members[1]: 1
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] Sync left[2]: 2 3
        Mar 14 02:13:14 alpha corosync[1532]:   [TOTEM ] A new membership (1.1e) was formed. Members left: 2 3
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:14 alpha pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 02:13:20 alpha pve-ha-lrm[1900]: lost lock 'ha_agent_alpha_lock - cfs lock update failed - Permission denied
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
        Mar 14 02:13:59 alpha watchdog-mux[812]: client (PID 1900) watchdog is about to expire
        Mar 14 02:14:09 alpha watchdog-mux[812]: client (PID 1900) watchdog expired - disable watchdog updates
        Mar 14 02:14:10 alpha watchdog-mux[812]: exit watchdog-mux with active connections
        Mar 14 02:16:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:16:31 alpha systemd-journald[301]: File /var/log/journal/aa/system.journal corrupted or uncleanly shut down, renaming and replacing.
        Mar 14 02:16:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha]}}
  - name: somebody stops corosync alone while HA is armed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:00:20 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:01:00 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:01:00 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:13:02 alpha corosync[974]:   [CFG   ] Node 1 was shut down by sysadmin
        Mar 14 02:13:03 alpha corosync[974]:   [MAIN  ] Corosync Cluster Engine exiting normally
        Mar 14 02:13:08 alpha pve-ha-lrm[1900]: lost lock 'ha_agent_alpha_lock - cfs lock update failed - Permission denied
        Mar 14 02:13:13 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
        Mar 14 02:13:26 alpha pmxcfs[950]: [quorum] crit: quorum_initialize failed: 2
        Mar 14 02:17:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:17:20 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha], cause: operator}}
  - name: an ordered reboot is no fence
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd-logind[702]: System is rebooting.
        Mar 14 02:13:08 alpha pve-ha-lrm[1900]: got shutdown request with shutdown policy 'conditional'
        Mar 14 02:13:08 alpha pve-ha-lrm[1900]: reboot LRM, stop and freeze all services
        Mar 14 02:13:18 alpha pve-ha-lrm[1900]: watchdog closed (disabled)
        Mar 14 02:13:18 alpha pve-ha-lrm[1900]: server stopped
        Mar 14 02:13:20 alpha watchdog-mux[812]: got terminate request
        Mar 14 02:13:20 alpha watchdog-mux[812]: clean exit
        Mar 14 02:13:25 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:13:25 alpha kernel: watchdog: watchdog0: watchdog did not stop!
        Mar 14 02:16:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:16:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
  - name: the log ends when the lock is lost
    lines:
      alpha: |
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
        Mar 14 02:00:40 alpha pve-ha-lrm[1900]: status change wait_for_agent_lock => active
        Mar 14 02:13:14 alpha pmxcfs[1411]: [status] notice: node lost quorum
        Mar 14 02:13:25 alpha pve-ha-lrm[1900]: status change active => lost_agent_lock
    expect: {could_not_check: true}
