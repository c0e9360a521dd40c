id: recovery-without-node
class: ha_failure
title: "HA found no recovery node for {guests}"
summary: "The HA manager tried to recover {guests}[[ from {failed.fields.node}]] and found no eligible node.[[ The reason is that {excluded.fields.why}.]][[ The problem was detected at {failed.at}.]]"
headline:
  subject: "{guests}"
  says: "could not be recovered by HA"
  because: "no eligible node was available[[ under {excluded.fields.is_group} {excluded.fields.rule}]]"
  reason: "HA found no recovery node"
  lead: "[[No node was left because {excluded.fields.why}.]]"
  mechanism: "HA keeps retrying until a node that its groups or rules allow is online."
phrases:
  excluded.fields.is_group: {"yes": group, "": rule}
check: "HA recoveries without a target node"
component: ha
course: event
impact: {effect: down, text: "No recovery node"}
criticality: high
severity_reason: "the guest stays down until an eligible node is available"
confidence: 0.95
per: node
merge: {within: 10m, on: any}
find:
  - {as: failed, event: ha_service_recovery_failed, on: same}
  - {as: limit, state: guest.placement, where: {about: nodes, guest: "{failed.fields.sid}"}, on: any, optional: true}
  - {as: excluded, state: guest.excluded, where: {guest: "{failed.fields.sid}"}, on: any, between: [failed.at, failed.at], optional: true}
guests: "{failed.fields.sid}"
causes:
  - name: rules
    cause: configuration
    prior: 1.0
    for:
      - weight: 3.0
        because: "the HA configuration leaves the guest no other node"
        any:
          - {state: guest.excluded, where: {guest: "{failed.fields.sid}", rule: {not: ""}}, on: any, between: [failed.at, failed.at]}
          - {state: guest.placement, where: {about: nodes, guest: "{failed.fields.sid}"}, on: any}
      - {weight: 1.0, because: "another node's HA manager was on standby", state: crm.slave, on: any, between: [failed.at - 10m, failed.at]}
    decided_by: "the nodes that /etc/pve/ha/groups.cfg or rules.cfg allows for the guest"
  - {name: unknown, cause: unknown, prior: 0.0, decided_by: "the files in /etc/pve/ha/ and the nodes that were online at that time"}
diagnose:
  - text: "Check whether a restricted HA group limits the nodes for {guests}"
    on: "any node"
    command: "ha-manager groupconfig"
    pve: "7 8"
    where: {limit.fields.about: ""}
  - text: "Check whether a strict node affinity rule limits the nodes for {guests}"
    on: "any node"
    command: "ha-manager rules config"
    pve: "9"
    where: {limit.fields.about: ""}
avoid: []
fix:
  - text: "Bring an allowed node back online, or allow another node that has the disks of {guests}"
    aim: restore
    urgency: off
why: |
  HA keeps the service in the recovery state and retries in every cycle. The guest stays down until an allowed node is
  online.
not_to_confuse:
  - "A normal recovery, which takes about two minutes."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: no node left in its group
    lines:
      beta: |
        Mar 14 02:14:20 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 02:14:20 beta pve-ha-crm[2061]: recovering service 'vm:100' from fenced node 'alpha' failed, no recovery node found
        Mar 14 02:14:30 beta pve-ha-crm[2061]: recovering service 'vm:100' from fenced node 'alpha' failed, no recovery node found
    expect: {fires: {count: 1}}
  - name: recovered
    lines:
      beta: |
        Mar 14 02:14:20 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 02:14:20 beta pve-ha-crm[2061]: recover service 'vm:100' from fenced node 'alpha' to node 'beta'
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      beta: |
        Mar 14 02:14:20 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
