id: still-frozen
class: ha_failure
title: "HA keeps {guests} on {node} frozen"
summary: "HA froze {guests} at {frozen.start}, as it does when a node or its HA agent (LRM) restarts. The log of the HA master continues without an end of the freeze. The bundle has no log of {node} that shows why. A frozen guest is down after a reboot of its node, but keeps running if only the LRM was stopped."
headline:
  subject: "{guests}"
  says: "was frozen by HA"
  many: "were frozen by HA"
  since: "has been frozen by HA"
  since_many: "have been frozen by HA"
  now: "is frozen by HA"
  now_many: "are frozen by HA"
  consequence: "HA does not start or recover a frozen guest."
  weight: 30
check: "HA services that stayed frozen on a node without logs"
component: ha
course: fault
impact: {effect: unknown, text: "Frozen by HA"}
criticality: high
severity_reason: "HA does not start or recover a frozen guest"
confidence: 0.95
per: node
merge: {within: 1h, on: same}
find:
  - {as: frozen, state: guest.frozen, where: {basis: master}, on: same}
  - {as: unexplained, absence: {state: ha.restart_stalled, on: same, between: [frozen.start, frozen.start + 2m]}, coverage: best_effort}
guests: "{frozen.fields.guest}"
diagnose:
  - text: "Check that {node} is online and that its HA agent is running"
    on: "{node}"
    command: "systemctl status pve-ha-lrm --no-pager; ha-manager status"
    expect: "the service is `active (running)`, and no HA service is in the freeze state."
avoid:
  - text: "Do not start {guests} manually on another node until you have confirmed that {node} is powered off"
fix:
  - text: "Start pve-ha-lrm on {node} if it is stopped and the node has quorum, so that HA can unfreeze {guests}"
    caution: "Wait until the cluster network is stable, because active HA resets a node that loses quorum."
    aim: restore
    on: "{node}"
    command: "systemctl start pve-ha-lrm"
    follows_check: true
    while: lasting
why: |
  The HA master freezes the services of a node whose LRM stops for a reboot or an upgrade. It unfreezes them only after
  the LRM has started again and reported its status.
not_to_confuse:
  - "A normal reboot, which takes a few minutes."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_shutdown_policy
examples:
  - name: the log of the master continues
    lines:
      beta: |
        Mar 14 02:00:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 beta systemd[1]: Started x.service.
        Mar 14 02:05:00 beta pve-ha-crm[1880]: adding new service 'vm:140' on node 'alpha'
        Mar 14 02:09:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'freeze'
        Mar 14 02:17:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 03:17:01 beta CRON[2302]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the master gives up its role
    lines:
      beta: |
        Mar 14 02:00:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 beta systemd[1]: Started x.service.
        Mar 14 02:05:00 beta pve-ha-crm[1880]: adding new service 'vm:140' on node 'alpha'
        Mar 14 02:09:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'freeze'
        Mar 14 02:10:00 beta pve-ha-crm[1880]: status change master => lost_manager_lock
        Mar 14 02:17:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 03:17:01 beta CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the log ends during the reboot
    lines:
      beta: |
        Mar 14 02:00:01 beta CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1501]: status update time (6.1 seconds)
        Mar 14 02:02:00 beta systemd[1]: Started x.service.
        Mar 14 02:05:00 beta pve-ha-crm[1880]: adding new service 'vm:140' on node 'alpha'
        Mar 14 02:09:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'freeze'
        Mar 14 02:17:01 beta CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      beta: |
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
