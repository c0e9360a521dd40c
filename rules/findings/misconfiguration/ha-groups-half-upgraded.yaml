id: ha-groups-half-upgraded
class: misconfiguration
title: "The migration from HA groups to HA rules is incomplete"
summary: "/etc/pve/ha contains both groups.cfg and rules.cfg."
check: "Migration of HA groups to rules"
component: ha
course: fault
criticality: low
severity_reason: "HA completes the migration once all nodes are upgraded, online and out of maintenance mode"
confidence: 0.85
per: node
find:
  - {as: risk, state: config.rules, where: {what: half_upgraded}, on: same}
diagnose:
  - text: "Check the Proxmox VE version of each node"
    on: "each node"
    command: "pveversion"
avoid: []
fix: []
prevent:
  - text: "Upgrade all nodes to Proxmox VE 9, bring them online and end their maintenance mode. HA then converts the groups to rules automatically"
why: |
  HA groups remain in effect until all nodes run Proxmox VE 9. Rules that are added before then may be ignored or
  overlap with the groups.
not_to_confuse:
  - "An upgrade that is in progress."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: both files
    files:
      alpha/etc/pve/ha/rules.cfg: |
        node-affinity: one
          resources vm:100
          nodes alpha
      alpha/etc/pve/ha/groups.cfg: |
        group: g
          nodes alpha,beta
    expect: {fires: true}
  - name: rules only
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    files:
      alpha/etc/pve/ha/rules.cfg: |
        node-affinity: one
          resources vm:100
          nodes alpha
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
