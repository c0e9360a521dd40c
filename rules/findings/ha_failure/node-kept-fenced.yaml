id: node-kept-fenced
class: ha_failure
title: "HA keeps {node} in the fence state although the node is running"
summary: "HA set {node} to the fence state at {kept.start}, and no later change of that state was detected. The node was running at least ten minutes later, but HA does not migrate or recover guests to a node in that state."
headline:
  says: "entered the HA fence state"
  since: "has been stuck in the HA fence state"
  since_many: "have been stuck in the HA fence state"
  now: "is stuck in the HA fence state"
  now_many: "are stuck in the HA fence state"
  consequence: "HA places no guests there although the node is running."
  weight: 12
check: "Nodes stuck in the HA fence state"
component: ha
course: fault
criticality: high
severity_reason: "HA cannot migrate or recover guests to the node"
confidence: 0.9
per: node
find:
  - {as: kept, state: node.kept_fenced, on: same}
diagnose:
  - text: "Check the HA state of each node"
    on: "any node"
    command: "ha-manager status --verbose | grep -A8 node_status"
    expect: "every node is `online`."
avoid: []
fix:
  - text: "Restart pve-ha-lrm on {node} to release its lock, so that HA can complete the fencing"
    aim: restore
    on: "{node}"
    command: "systemctl restart pve-ha-lrm"
    while: lasting
    caution: "Do this only while no HA guest is running on {node}."
why: |
  A node in the fence state is not available as a recovery target. The reduced capacity often goes unnoticed until the
  next failure.
not_to_confuse:
  - "Normal fencing, which takes about two minutes."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: the only guest was taken out of HA meanwhile
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:15:00 alpha pvestatd[1820]: starting server
        Mar 14 02:16:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 04:00:01 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:11:10 beta pve-ha-crm[1880]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 02:12:10 beta pve-ha-crm[1880]: service 'vm:140': state changed from 'started' to 'fence'
        Mar 14 02:12:10 beta pve-ha-crm[1880]: node 'alpha': state changed from 'unknown' => 'fence'
        Mar 14 02:12:40 beta pve-ha-crm[1880]: removing stale service 'vm:140' (no config)
        Mar 14 03:10:10 beta pve-ha-crm[1880]: crm command error - node not online: migrate vm:150 alpha
    files:
      beta/pveversion.txt: |
        proxmox-ve: 7.0-2 (running kernel: 5.11.22-4-pve)
        pve-manager: 7.0-11 (running version: 7.0-11/63d82f4e)
        corosync: 3.1.5-pve1
        pve-ha-manager: 3.3-1
    expect: {fires: {nodes: [alpha]}}
  - name: the fence ends, and the node is back
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:15:00 alpha pvestatd[1820]: starting server
        Mar 14 02:16:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 04:00:01 alpha CRON[2201]: (root) CMD (true)
        Mar 14 04:00:02 alpha systemd[1]: Started x.service.
      beta: |
        Mar 14 02:00:01 beta CRON[2101]: (root) CMD (true)
        Mar 14 02:01:00 beta pvestatd[1820]: starting server
        Mar 14 02:02:00 beta sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:12:10 beta pve-ha-crm[1880]: node 'alpha': state changed from 'unknown' => 'fence'
        Mar 14 02:13:50 beta pve-ha-crm[1880]: node 'alpha': state changed from 'fence' => 'unknown'
        Mar 14 02:15:50 beta pve-ha-crm[1880]: node 'alpha': state changed from 'unknown' => 'online'
        Mar 14 04:00:01 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      beta: |
        Mar 14 02:14:20 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
