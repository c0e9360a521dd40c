id: move-refused-in-maintenance
class: ha_failure
title: "HA refused to move {guests} to {node}, which is in maintenance mode"
summary: "HA dropped the request to move {guests} to {node}[[ at {refused.start}]]. {node} is online, but still in HA maintenance mode."
headline:
  subject: "HA"
  says: "refused to move {guests} to {node}"
  since: "has refused to move {guests} to {node}"
  now: "refuses to move {guests} to {node}"
  because: "{node} is still in maintenance mode"
  consequence: "HA does not recover guests to that node either."
check: "Moves to a node in HA maintenance mode"
component: ha
course: fault
kind: state
impact: {effect: unknown, text: "HA migration refused"}
criticality: medium
severity_reason: "the guest stays on its node, and HA has one node fewer for a failover"
confidence: 0.95
per: node
find:
  - {as: refused, state: ha.refusing_moves, on: same}
guests: "{refused.fields.sids}"
diagnose:
  - text: "Check the mode of {node}"
    on: "{node}"
    command: "ha-manager status"
why: |
  The task of an HA migration only submits a request, so it succeeds even if the HA master then drops that request.
  Maintenance mode persists across reboots until it is disabled.
not_to_confuse:
  - "A target that is offline, for which HA logs the same message."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_node_maintenance
examples:
  - name: a request during the maintenance
    base: move-to-maintenance-node
    expect: {fires: {nodes: [beta]}}
  - name: the request is older than the maintenance
    base: move-to-maintenance-node
    files:
      alpha/var/log/syslog: |
        Mar 14 02:13:07 alpha pve-ha-crm[2061]: crm command error - node not online: migrate vm:105 beta
        Mar 14 02:15:00 alpha pve-ha-crm[2061]: node 'beta': state changed from 'online' => 'maintenance'
    expect: {fires: false}
  - name: no HA status
    base: three-nodes
    expect: {could_not_check: true}
