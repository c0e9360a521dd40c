id: lrm-left-stopped
class: ha_failure
title: "HA keeps {guests} frozen because pve-ha-lrm on {node} is stopped"
summary: "pve-ha-lrm on {node} was asked to stop at {stall.at}, and HA froze {guests}. The log of {node} continues without a successful start of the service. Frozen guests keep running, but HA does not start, stop, migrate or recover them."
phrases:
  guests: {"": "each HA guest of {node}"}
headline:
  subject: "{guests}"
  says: "was frozen by HA"
  many: "were frozen by HA"
  since: "has been frozen by HA"
  since_many: "have been frozen by HA"
  now: "is frozen by HA"
  now_many: "are frozen by HA"
  because: "pve-ha-lrm on {node} was stopped and has not started again"
  consequence: "HA does not recover a frozen guest."
  weight: 20
check: "HA agents (LRM) that were stopped and not started again"
component: ha
course: fault
impact: {effect: unknown, text: "Frozen by HA, which does not stop the guest"}
criticality: medium
severity_reason: "HA does not start, migrate or recover a frozen guest"
confidence: 0.95
per: node
merge: {within: 1h, on: same}
find:
  - {as: stall, state: ha.restart_stalled, where: {stage: start}, on: same}
guests: "{stall.fields.guests}"
diagnose:
  - text: "Check why pve-ha-lrm on {node} is not running"
    on: "{node}"
    command: "systemctl status pve-ha-lrm --no-pager; ha-manager status"
avoid: []
fix:
  - text: "Start pve-ha-lrm on {node} once any work on the cluster network is finished and the node has quorum"
    caution: "Wait until the cluster network is stable, because active HA resets a node that loses quorum."
    aim: restore
    on: "{node}"
    command: "systemctl start pve-ha-lrm"
    while: lasting
why: |
  Administrators stop the LRM to prevent fencing during maintenance. The master freezes the services of that node and
  unfreezes them only after the LRM has started again.
not_to_confuse:
  - "Maintenance that is still in progress."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: the LRM is not started again
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 alpha systemd[1]: Started x.service.
        Mar 14 02:09:00 alpha pve-ha-lrm[1900]: restart LRM, freeze all services
        Mar 14 02:09:20 alpha pve-ha-lrm[1900]: server stopped
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
      beta: |
        Mar 14 02:09:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'freeze'
    expect: {fires: {nodes: [alpha]}}
  - name: the LRM is started again
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 alpha systemd[1]: Started x.service.
        Mar 14 02:09:00 alpha pve-ha-lrm[1900]: restart LRM, freeze all services
        Mar 14 02:09:20 alpha pve-ha-lrm[1900]: server stopped
        Mar 14 02:09:25 alpha pve-ha-lrm[1900]: status change startup => wait_for_agent_lock
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
      beta: |
        Mar 14 02:09:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'freeze'
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
