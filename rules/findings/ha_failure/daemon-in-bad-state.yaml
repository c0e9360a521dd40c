id: daemon-in-bad-state
class: ha_failure
title: "{row.fields.role}[[ on {node}]] is listed as “{row.fields.status}”"
summary: "{row.fields.role}[[ on {node}]] is listed as “{row.fields.status}” by `ha-manager status`.[[ {row.fields.quorate}]]"
headline:
  subject: "{row.fields.role}[[ on {node}]]"
  says: "was listed as “{row.fields.status}”"
  since: "has had the status “{row.fields.status}”"
  now: "is listed as “{row.fields.status}”"
phrases:
  row.fields.role: {lrm: "The HA agent (LRM)", master: "The HA manager (CRM)"}
  row.fields.quorate: {"yes": "The output shows quorum.", "": "The output lacks its quorum line, and a node without quorum shows outdated entries."}
component: ha
check:
  name: "States of the HA services in status output"
  fallback: true
course: fault
kind: state
criticality: medium
severity_reason: "HA may be unable to manage guests while this state lasts"
confidence: 0.8
per: node
merge: 1h
find:
  - as: row
    any:
      - {state: ha.flagged, where: {role: lrm}, on: same}
      - {state: ha.flagged, where: {role: master, status: {contains: "time drift"}}, on: same}
  - {as: unexplained, absence: {state: [ha.dead, ha.lost_agent_lock, node.unreachable, node.inquorate, node.stopping, node.fence_claimed, service.stopped, service.hung], on: same}, coverage: best_effort}
  - {as: clocks, absence: {state: clock.off, on: any}, coverage: best_effort}
diagnose:
  - text: "Check the quorum, the clock and the journal of the HA services"
    on: "{node}"
    command: "pvecm status; timedatectl; journalctl -u pve-ha-lrm -u pve-ha-crm -n 50 --no-pager"
avoid:
  - text: "Do not kill the HA services, because an armed watchdog then resets the node"
fix: []
why: |
  A working LRM is listed as `active` or `idle`. In `wait_for_agent_lock` and `lost_agent_lock` it does not manage its
  guests. `detected time drift!` means that the status has a timestamp in the future.
not_to_confuse:
  - "The first two minutes after a boot, in which the LRM waits for its lock."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: an agent has lost its lock
    files:
      alpha/status.txt: |
        quorum OK
        lrm alpha (active, Sat Mar 14 02:14:18 2026)
        lrm beta (lost_agent_lock, Sat Mar 14 02:14:15 2026)
        service vm:100 (beta, started)
    expect: {fires: {nodes: [beta]}}
  - name: one row alone
    files:
      alpha/status.txt: |
        lrm beta (old timestamp - dead?, Sat Mar 14 01:00:00 2026)
    expect: {fires: {nodes: [beta]}}
  - name: maintenance mode
    files:
      alpha/status.txt: |
        quorum OK
        lrm alpha (active, Sat Mar 14 02:14:18 2026)
        lrm beta (maintenance mode, Sat Mar 14 02:14:15 2026)
        service vm:100 (alpha, started)
    expect: {fires: false}
  - name: only one unrelated line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
