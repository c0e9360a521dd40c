id: master-dead
class: ha_failure
title: "The status of the HA manager (CRM)[[ on {node}]] is outdated"
summary: "`ha-manager status` lists the master[[ {node}]] as “{row.fields.status}”.[[ Its last update was at {row.start}.]] Without a working master, HA does not start, migrate or recover any guest.[[ {row.fields.quorate}]]"
headline:
  subject: "The HA manager (CRM)[[ on {node}]]"
  says: "stopped updating its status"
  since: "has not updated its status"
  now: "is not updating its status"
  consequence: "Without a working master, HA does not recover guests."
  reason: "the HA manager[[ on {elsewhere}]] stopped updating its status"
phrases:
  row.fields.quorate: {"yes": "The output shows quorum.", "": "The output lacks its quorum line, and a node without quorum shows outdated entries."}
component: ha
check:
  name: "Outdated status of the HA manager"
  fallback: true
course: fault
kind: state
criticality: high
severity_reason: "without a master, HA does not start, migrate or recover guests"
confidence: 0.7
confidence_when:
  - {add: 0.2, because: "the output shows quorum", when: {state: ha.flagged, where: {quorate: "yes"}, on: same}}
per: node
merge: 1h
find:
  - {as: row, state: ha.flagged, where: {role: master, status: {contains: "old timestamp"}}, on: same}
  - as: unexplained
    absence:
      any:
        - {state: guest.stuck, where: {ha: queued}, on: any}
        - {state: [node.unreachable, node.inquorate, node.stopping], on: any, between: [row.start - 2m, row.start + 5m]}
    coverage: best_effort
diagnose:
  - text: "Check on each node that the HA manager (pve-ha-crm) is running"
    on: "every node"
    command: "systemctl status pve-ha-crm --no-pager; journalctl -u pve-ha-crm -n 50 --no-pager"
avoid:
  - text: "Do not kill a hung pve-ha-crm, because an armed watchdog then resets its node"
fix:
  - text: "Start pve-ha-crm on each node where it is stopped"
    caution: "Wait until the cluster network is stable, because active HA resets a node that loses quorum."
    aim: restore
    follows_check: true
why: |
  The master writes its status every few seconds. Another node normally takes over about two minutes after it stops.
not_to_confuse:
  - "A status that was read on a node without quorum, whose /etc/pve is not updated."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: no node took over
    files:
      alpha/status.txt: |
        quorum OK
        lrm alpha (active, Sat Mar 14 02:14:18 2026)
        master beta (old timestamp - dead?, Sat Mar 14 01:00:00 2026)
        service vm:100 (alpha, started)
    expect: {fires: {nodes: [beta]}}
  - name: the clock of the node that shows the status is ahead
    files:
      alpha/status.txt: |
        quorum OK
        master beta (old timestamp - dead?, Sat Mar 14 02:10:00 2026)
        lrm alpha (active, Sat Mar 14 02:14:18 2026)
        service vm:100 (alpha, started)
      beta/status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 02:10:00 2026)
        lrm alpha (detected time drift!, Sat Mar 14 02:14:18 2026)
        service vm:100 (alpha, started)
    expect: {fires: false}
  - name: HA has no guests
    files:
      alpha/status.txt: |
        quorum OK
        lrm alpha (active, Sat Mar 14 02:14:18 2026)
        master beta (old timestamp - dead?, Sat Mar 14 01:00:00 2026)
    expect: {fires: false}
  - name: only one unrelated line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
