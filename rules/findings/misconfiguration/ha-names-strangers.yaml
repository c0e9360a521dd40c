id: ha-names-strangers
class: misconfiguration
title: "HA group or rule {risk.fields.what} lists nodes that are not in the cluster"
summary: "HA group or rule {risk.fields.what} lists {risk.fields.strangers}, which corosync.conf does not contain. HA silently skips such nodes."
check: "Node names in HA groups and rules"
component: ha
course: fault
headline:
  subject: "HA group or rule {risk.fields.what}"
  says: "listed nodes outside the cluster ({risk.fields.strangers})"
  since: "has listed nodes outside the cluster ({risk.fields.strangers})"
  now: "lists nodes outside the cluster ({risk.fields.strangers})"
  consequence: "HA has fewer failover targets than its configuration suggests."
criticality: medium
severity_reason: "HA has fewer failover targets than its configuration suggests"
confidence: 0.9
per: node
find:
  - {as: risk, state: config.groups, on: same}
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Correct or remove {risk.fields.strangers} in HA group or rule {risk.fields.what}, and make sure that each strict rule or restricted group lists more than one node"
why: |
  Renamed, removed or mistyped nodes remain in HA groups and rules. The missing failover targets often go unnoticed
  until a node fails.
not_to_confuse:
  - "A corosync.conf in the bundle that is older than the groups."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: a node that was removed
    base: guest-on-nas
    files:
      alpha/etc/pve/ha/resources.cfg: |
        vm: 100
          state started
          group g
      alpha/etc/pve/ha/groups.cfg: |
        group: g
          nodes alpha,omega
          restricted 1
    expect: {fires: true}
  - name: members only
    base: guest-on-nas
    files:
      alpha/etc/pve/ha/resources.cfg: |
        vm: 100
          state started
          group g
      alpha/etc/pve/ha/groups.cfg: |
        group: g
          nodes alpha,beta
          restricted 1
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
