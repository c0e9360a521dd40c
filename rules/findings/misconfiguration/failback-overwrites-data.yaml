id: failback-overwrites-data
class: misconfiguration
title: "HA migrates {back.fields.guest} back to {back.fields.to}, which overwrites data that exists only there"
summary: "HA {back.fields.by} {back.fields.id} prefers {back.fields.to} to {node}, and failback is enabled. HA therefore migrates {back.fields.guest} as soon as {back.fields.to} is online. A migration runs the replication job even if it is disabled, which rolls back the disks on {back.fields.to}."
headline:
  subject: "{back.fields.guest}"
  says: "was set to fail back to {back.fields.to}"
  since: "has been set to fail back to {back.fields.to}"
  now: "is set to fail back to {back.fields.to}"
  consequence: "That migration overwrites data that exists only there."
check: "HA failback to a node with newer data"
component: replication
course: fault
kind: state
impact: {effect: unknown, text: "Failback would overwrite newer data"}
criticality: medium
severity_reason: "the data is intact until HA migrates the guest"
confidence: 0.9
per: node
find:
  - {as: back, state: guest.failback, on: same}
  - as: data
    any:
      - {state: guest.restored, where: {guest: "{back.fields.guest}", node_before: "{back.fields.to}", overwritten: {not: "yes"}, saved: "no"}, on: any}
      - {state: volume.diverged, where: {guest: "{back.fields.guest}", target: "{back.fields.to}", rule: [d, k, l], present: "yes"}, on: any}
why: |
  With failback, HA moves a guest to the online node with the highest priority, in the same round in which that node
  returns. The migration of a replicated guest always replicates it first, and that run discards whatever the target
  has written since the last common snapshot.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the rule prefers the fenced node
    base: recovered-onto-replica
    files:
      alpha/etc/pve/ha/rules.cfg: |
        node-affinity: prefer-alpha
          nodes alpha:5,beta:3
          resources vm:100
    expect: {fires: {nodes: [beta], count: 1}}
  - name: the group lists only the fenced node
    base: recovered-onto-replica
    files:
      alpha/etc/pve/ha/groups.cfg: |
        group: first
          nodes alpha
      alpha/etc/pve/ha/resources.cfg: |
        vm: 100
          group first
          state started
    expect: {fires: {nodes: [beta], count: 1}}
  - name: failback is off
    base: recovered-onto-replica
    files:
      alpha/etc/pve/ha/groups.cfg: |
        group: first
          nodes alpha
          nofailback 1
      alpha/etc/pve/ha/resources.cfg: |
        vm: 100
          group first
          state started
    expect: {fires: false}
  - name: both nodes have the same priority
    base: recovered-onto-replica
    files:
      alpha/etc/pve/ha/rules.cfg: |
        node-affinity: pair
          nodes alpha,beta
          resources vm:100
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      beta: |
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
