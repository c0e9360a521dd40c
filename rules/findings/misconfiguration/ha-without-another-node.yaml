id: ha-without-another-node
class: misconfiguration
title: "HA can start {guests} only on {place.fields.home}"
summary: "HA has no failover node for {guests}, because {place.fields.why}."
check: "Failover nodes of HA guests"
predicts: no_node
component: ha
course: fault
headline:
  subject: "{guests}"
  says: "had no failover node"
  since: "has had no failover node"
  since_many: "have had no failover node"
  now: "has no failover node"
  now_many: "have no failover node"
  consequence: "If {place.fields.home} fails, HA cannot recover {guests} on another node."
impact: {effect: unknown, text: "No failover node"}
criticality: medium
severity_reason: "HA cannot recover the guest on another node"
confidence: 0.95
per: node
merge: 0s
find:
  - {as: place, state: guest.placement, where: {about: nodes}, on: same}
diagnose:
  - text: "Check on which nodes HA may run {guests}"
    on: "any node"
    command: "cat /etc/pve/ha/groups.cfg /etc/pve/ha/rules.cfg"
    expect: "only one of the two files exists, depending on the Proxmox VE version."
avoid: []
fix: []
prevent:
  - text: "Allow at least one more node that has access to the disks of {guests}"
why: |
  If the only permitted node fails, the guest stays in the recovery state until that node returns. HA then adds the risk
  of fencing without providing failover.
not_to_confuse:
  - "A deliberate choice to have HA restart a guest only on its own node."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: a restricted group of one
    base: guest-on-nas
    files:
      alpha/etc/pve/ha/resources.cfg: |
        vm: 100
          state started
          group one
      alpha/etc/pve/ha/groups.cfg: |
        group: one
          nodes alpha
          restricted 1
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: the group does not restrict
    base: guest-on-nas
    files:
      alpha/etc/pve/ha/resources.cfg: |
        vm: 100
          state started
          group one
      alpha/etc/pve/ha/groups.cfg: |
        group: one
          nodes alpha
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
