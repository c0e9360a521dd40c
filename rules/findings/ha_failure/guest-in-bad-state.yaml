id: guest-in-bad-state
class: ha_failure
title: "HA lists {guests} in the {row.fields.status} state"
summary: "`ha-manager status` lists {guests} in the {row.fields.status} state. The output does not show when this state began."
headline:
  subject: "{guests}"
  says: "had the HA state {row.fields.status}"
  since: "has been in the HA state {row.fields.status}"
  since_many: "have been in the HA state {row.fields.status}"
  now: "is in the HA state {row.fields.status}"
  now_many: "are in the HA state {row.fields.status}"
phrases:
  row.fields.status: {not found: "“not found”"}
component: ha
check:
  name: "States of HA guests in status output"
  fallback: true
course: fault
kind: state
impact: {effect: unknown, text: "Waiting in HA"}
criticality: medium
severity_reason: "HA does not start a guest while it is in this state"
confidence: 0.8
per: node
merge: 1h
find:
  - {as: row, state: guest.flagged, on: same}
  - as: unexplained
    absence:
      any:
        - {state: [guest.stuck, ha.dead, ha.restart_stalled, node.missed, node.unreachable, node.stopping, node.fence_claimed], on: same}
        - {event: ha_service_recovery_failed, on: any}
        - {state: ha.left_disarmed, on: any}
    coverage: best_effort
guests: "{row.fields.guest}"
diagnose:
  - text: "Check whether the state persists, and review the journal of the HA manager on the master node"
    on: "any node"
    command: "ha-manager status; journalctl -u pve-ha-crm -n 50 --no-pager"
avoid:
  - text: "Do not start these guests manually on another node. A guest that runs twice can corrupt its disks"
fix: []
why: |
  In `fence`, HA waits until the guest's node is fenced. In `recovery`, it is looking for a node that may run the guest.
  In `freeze`, it waits for the LRM of the guest's node to return. Each state normally lasts a few minutes at most.
  `not found` means that no node has the configuration of the guest.
not_to_confuse:
  - "Guests that are frozen during a reboot of their node or an upgrade of the HA packages."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: no node is found
    files:
      alpha/status.txt: |
        quorum OK
        lrm alpha (active, Sat Mar 14 02:14:18 2026)
        service vm:100 (alpha, recovery)
    expect: {fires: {count: 1}}
  - name: frozen for a reboot
    files:
      alpha/status.txt: |
        quorum OK
        lrm alpha (active, Sat Mar 14 02:14:18 2026)
        lrm beta (restart mode, Sat Mar 14 02:14:15 2026)
        service vm:100 (beta, freeze)
    expect: {fires: false}
  - name: only one unrelated line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
