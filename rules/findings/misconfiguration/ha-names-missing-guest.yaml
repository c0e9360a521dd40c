id: ha-names-missing-guest
class: misconfiguration
title: "The HA configuration lists {risk.fields.guest}, which does not exist"
summary: "The HA configuration lists {risk.fields.guest}[[ in rule {risk.fields.rules}]], but no node has a guest with that ID."
check: "Guests in the HA configuration"
component: ha
course: fault
headline:
  subject: "The HA configuration"
  says: "listed a guest that does not exist ({risk.fields.guest})"
  since: "has listed a guest that does not exist ({risk.fields.guest})"
  now: "lists a guest that does not exist ({risk.fields.guest})"
  consequence: "A new guest with that ID would inherit its HA settings."
criticality: low
severity_reason: "a new guest with that ID would inherit its HA settings"
confidence: 0.9
per: node
find:
  - {as: risk, state: config.ha_guests, on: same}
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Remove {risk.fields.guest} from the HA resources and rules if it was deleted deliberately. Otherwise, restore its configuration file"
why: |
  An entry remains if the configuration file of a guest is deleted or renamed manually. If the guest now has another ID,
  HA does not protect it.
not_to_confuse:
  - "A guest whose configuration file is merely not in the bundle."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: a guest that was deleted
    base: guest-on-nas
    files:
      alpha/etc/pve/ha/resources.cfg: |
        vm: 107
          state started
      alpha/etc/pve/.vmlist: |
        {"version": 4, "ids": {"100": {"node": "alpha", "type": "qemu", "version": 1}}}
    expect: {fires: {count: 1}}
  - name: only its file was left out
    base: guest-on-nas
    files:
      alpha/etc/pve/ha/resources.cfg: |
        vm: 107
          state started
      alpha/etc/pve/.vmlist: |
        {"version": 4, "ids": {"107": {"node": "alpha", "type": "qemu", "version": 1}}}
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
