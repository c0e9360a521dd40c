id: lrm-restart-hangs
class: ha_failure
title: "The HA agent (LRM) on {node} hung during its restart"
summary: "pve-ha-lrm on {node} began to restart at about {stall.at}, but did not exit within the usual time.[[ {stall.fields.task}]] HA freezes the guests of a node until its LRM is active again. Frozen guests keep running, but HA does not start, stop, migrate or recover them."
phrases:
  stall.fields.task: {running: "One of its tasks has no logged end, and the LRM waits for its tasks.", none: "No unfinished task of the LRM is logged."}
headline:
  subject: "pve-ha-lrm on {node}"
  says: "hung while restarting"
  since: "has been stuck restarting"
  now: "is stuck restarting"
  recovered: "finished restarting"
  consequence: "HA does not manage the node's guests during a restart."
  reason: "the HA agent[[ on {elsewhere}]] hung while restarting"
  weight: 20
check: "Restarts of the HA agent (LRM) that hang"
component: ha
course: fault
impact: {effect: unknown, text: "Frozen by HA, which does not stop the guest"}
criticality: high
severity_reason: "HA does not start, migrate or recover a frozen guest"
confidence: 0.9
per: node
merge: {within: 1h, on: same}
find:
  - {as: stall, state: ha.restart_stalled, where: {stage: exit}, on: same}
guests: "{stall.fields.guests}"
diagnose:
  - text: "Check whether pve-ha-lrm on {node} is waiting for a task, such as a migration"
    on: "{node}"
    command: "systemctl status pve-ha-lrm --no-pager; ha-manager status"
    expect: "the LRM of {node} is `active` or `idle`. In `restart mode`, it waits for any task that is listed among its processes."
avoid:
  - text: "Do not kill pve-ha-lrm, because its armed watchdog then resets {node}"
    forbids: ["systemctl restart pve-ha-lrm", "systemctl kill pve-ha-lrm"]
fix:
  - text: "If no task is running, set the HA resources of {node} to `ignored` and migrate its guests before you reboot the node"
    aim: restore
    follows_check: true
    while: lasting
why: |
  An upgrade of the HA packages restarts the LRM. The LRM exits after the master has frozen its services and all of its
  tasks have ended. Its watchdog stays armed until then.
not_to_confuse:
  - "A restart that waits for a long migration and finishes after it."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_package_updates
examples:
  - name: the log continues without a new LRM
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 alpha systemd[1]: Started x.service.
        Mar 14 02:09:00 alpha pve-ha-lrm[1900]: restart LRM, freeze all services
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: only the log of the master and the status show it
    lines:
      beta: |
        Mar 14 02:09:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'freeze'
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 08:14:20 2026)
        lrm alpha (restart mode, Sat Mar 14 08:14:19 2026)
        lrm beta (idle, Sat Mar 14 08:14:18 2026)
        service vm:140 (alpha, freeze)
    expect: {fires: {nodes: [alpha]}}
  - name: the restart finishes
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 alpha systemd[1]: Started x.service.
        Mar 14 02:09:00 alpha pve-ha-lrm[1900]: restart LRM, freeze all services
        Mar 14 02:09:25 alpha pve-ha-lrm[1900]: status change startup => wait_for_agent_lock
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the LRM waits for a migration
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 alpha systemd[1]: Started x.service.
        Mar 14 02:08:00 alpha pve-ha-lrm[4100]: <root@pam> starting task UPID:alpha:00001005:0001A2B3:69B4C300:qmigrate:141:root@pam:
        Mar 14 02:09:00 alpha pve-ha-lrm[1900]: restart LRM, freeze all services
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 03:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
