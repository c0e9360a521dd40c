id: frozen-after-reboot
class: ha_failure
title: "HA keeps {guests} frozen although {node} has booted again"
summary: "HA froze {guests} for the reboot of {node}. The node has booted again, but its HA agent (LRM) has not become active, and no start is logged.[[ pve-ha-lrm failed at {agent.start}.]] HA does not start a frozen guest on any node."
headline:
  subject: "{guests}"
  says: "was stopped and frozen by HA"
  many: "were stopped and frozen by HA"
  since: "has been down and frozen by HA"
  since_many: "have been down and frozen by HA"
  now: "is down and frozen by HA"
  now_many: "are down and frozen by HA"
  because: "the HA agent (LRM) on {node} did not become active after the reboot"
  consequence: "HA does not start a frozen guest on any node."
  reason: "HA did not unfreeze {guests} after the reboot"
  weight: 30
check: "HA services that stayed frozen after a reboot"
component: ha
course: fault
impact: {effect: down, text: "Down and frozen by HA"}
criticality: high
severity_reason: "a frozen guest stays down until HA resumes managing its node"
confidence: 0.95
per: node
merge: {within: 1h, on: same}
find:
  - {as: frozen, state: guest.frozen, where: {basis: reboot}, on: same}
  - {as: agent, state: service.down, where: {unit: pve-ha-lrm}, on: same, between: [frozen.start, frozen.start + 1h], optional: true, pick: last}
guests: "{frozen.fields.guest}"
diagnose:
  - text: "Check that the HA agent on {node} is running and that the cluster has an active HA master"
    on: "{node}"
    command: "systemctl status pve-ha-lrm --no-pager; ha-manager status"
    expect: "the service is `active (running)`, and neither the master nor the LRM of {node} has an old timestamp."
fix:
  - text: "Start pve-ha-lrm on {node} once the node has quorum, so that HA can unfreeze and start {guests}"
    caution: "Wait until the cluster network is stable, because active HA resets a node that loses quorum."
    aim: restore
    on: "{node}"
    command: "systemctl start pve-ha-lrm"
    while: lasting
why: |
  Before a reboot, the LRM stops its guests and the HA master freezes them. The master unfreezes them only after the LRM
  has started again and reported its status.
not_to_confuse:
  - "A node that never returned from its reboot."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_shutdown_policy
examples:
  - name: the agent does not start after the reboot
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:00 alpha systemd-logind[700]: System is rebooting.
        Mar 14 02:09:20 alpha pve-ha-lrm[4120]: service status vm:140 stopped
        Mar 14 02:09:50 alpha systemd-journald[400]: Journal stopped
        Mar 14 02:12:00 alpha kernel: Linux version 6.8.12-13-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC
        Mar 14 02:13:50 alpha systemd[1]: pve-ha-lrm.service: Failed with result 'timeout'.
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
      beta: |
        Mar 14 02:09:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'freeze'
        Mar 14 03:17:01 beta CRON[2302]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the status replaces the log of the master
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:00 alpha systemd-logind[700]: System is rebooting.
        Mar 14 02:09:02 alpha pve-ha-lrm[1900]: reboot LRM, stop and freeze all services
        Mar 14 02:09:05 alpha pve-ha-lrm[4120]: stopping service vm:140 (timeout=0)
        Mar 14 02:09:20 alpha pve-ha-lrm[4120]: service status vm:140 stopped
        Mar 14 02:09:50 alpha systemd-journald[400]: Journal stopped
        Mar 14 02:12:00 alpha kernel: Linux version 6.8.12-13-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC
        Mar 14 02:13:50 alpha systemd[1]: pve-ha-lrm.service: Failed with result 'timeout'.
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/ha-manager-status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 08:14:20 2026)
        service vm:140 (alpha, freeze)
    expect: {fires: {nodes: [alpha]}}
  - name: the master unfreezes the guest
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:00 alpha systemd-logind[700]: System is rebooting.
        Mar 14 02:09:20 alpha pve-ha-lrm[4120]: service status vm:140 stopped
        Mar 14 02:09:50 alpha systemd-journald[400]: Journal stopped
        Mar 14 02:12:00 alpha kernel: Linux version 6.8.12-13-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC
        Mar 14 02:13:50 alpha systemd[1]: pve-ha-lrm.service: Failed with result 'timeout'.
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
      beta: |
        Mar 14 02:09:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'freeze'
        Mar 14 02:20:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'freeze' to 'started'
        Mar 14 03:17:01 beta CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      beta: |
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
