id: node-left-in-maintenance
class: misconfiguration
title: "{node} is in HA maintenance mode"
summary: "{node} is online, but in HA maintenance mode. HA does not move or recover guests to it."
headline:
  says: "was in HA maintenance mode"
  many: "were in HA maintenance mode"
  since: "has been in HA maintenance mode"
  since_many: "have been in HA maintenance mode"
  now: "is in HA maintenance mode"
  now_many: "are in HA maintenance mode"
  consequence: "HA does not recover guests to a node in that mode."
check: "Nodes in HA maintenance mode"
component: ha
course: fault
kind: state
criticality: low
severity_reason: "HA has one node fewer for a failover"
confidence: 0.95
per: node
find:
  - {as: mode, state: ha.left_in_maintenance, on: same}
  - {as: harmless, absence: {state: ha.refusing_moves, on: same}, coverage: best_effort}
diagnose: []
avoid: []
fix:
  - text: "Check that the work on {node} is complete. Then end the maintenance mode with `ha-manager crm-command node-maintenance disable {node}`, which moves its HA guests back"
    aim: prevent
why: |
  A maintenance mode that an administrator has enabled persists across reboots until it is disabled.
not_to_confuse:
  - "The shutdown policy `migrate`, whose maintenance mode ends with the next boot."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_node_maintenance
examples:
  - name: its LRM is writing its status
    files:
      alpha/ha-manager-status.txt: |
        quorum OK
        master alpha (active, Sat Mar 14 02:30:00 2026)
        lrm alpha (active, watchdog active, Sat Mar 14 02:30:00 2026)
        lrm beta (maintenance mode, watchdog standby, Sat Mar 14 02:29:58 2026)
    expect: {fires: {nodes: [beta]}}
  - name: the node was powered off in that mode
    files:
      alpha/ha-manager-status.txt: |
        quorum OK
        master alpha (active, Sat Mar 14 02:30:00 2026)
        lrm alpha (active, watchdog active, Sat Mar 14 02:30:00 2026)
        lrm beta (maintenance mode, watchdog standby, Sat Mar 14 01:10:00 2026)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
