id: ha-rule-ignored
class: misconfiguration
title: "HA ignores rule {risk.fields.what}"
summary: "HA ignores rule {risk.fields.what} because {risk.fields.reason}."
check: "Conflicts between HA rules"
component: ha
course: fault
headline:
  subject: "HA"
  says: "ignored rule {risk.fields.what}"
  since: "has ignored rule {risk.fields.what}"
  now: "ignores rule {risk.fields.what}"
  because: "{risk.fields.reason}"
  consequence: "HA can place guests contrary to this rule."
criticality: medium
severity_reason: "HA can place guests contrary to the rule"
confidence: 0.85
per: node
find:
  - {as: risk, state: config.rules, where: {what: {not: half_upgraded}}, on: same}
diagnose:
  - text: "Check which rules HA ignores"
    on: "any node"
    command: "ha-manager rules config"
    pve: "9"
    expect: "no rule is marked `ignored (conflicts)`."
avoid: []
fix: []
prevent:
  - text: "Change or remove the conflicting rule"
why: |
  HA ignores conflicting rules and only logs a message. It can then place guests on unexpected nodes.
not_to_confuse:
  - "A rule that was disabled deliberately."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_rules
examples:
  - name: a guest in two node rules
    files:
      alpha/etc/pve/ha/rules.cfg: |
        node-affinity: one
          resources vm:100
          nodes alpha
        node-affinity: two
          resources vm:100
          nodes beta
    expect: {fires: true}
  - name: two rules that together contradict a third
    files:
      alpha/etc/pve/ha/rules.cfg: |
        resource-affinity: shop
          affinity positive
          resources vm:100,vm:101
        resource-affinity: queue
          affinity positive
          resources vm:101,ct:102
        resource-affinity: apart
          affinity negative
          resources vm:100,ct:102
    expect: {fires: true}
  - name: one rule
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
