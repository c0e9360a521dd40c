id: unit-in-bad-state
class: service_failure
title: "{row.fields.unit}[[ on {node}]] is listed as {row.fields.status}"
summary: "systemd lists {row.fields.unit}[[ on {node}]] as {row.fields.status}[[ since {row.start}]]."
headline:
  subject: "{row.fields.unit}[[ on {node}]]"
  says: "was listed as {row.fields.status}"
  since: "has been listed as {row.fields.status}"
  now: "is listed as {row.fields.status}"
check:
  name: "Failed or stopped units in status output"
  fallback: true
course: fault
kind: state
criticality: low
severity_reason: "the output shows only the state of the unit, not its effect"
confidence: 0.9
per: node
find:
  - {as: row, state: service.flagged, on: same}
  - as: unexplained  # The failed start of a container has a finding of its own.
    absence: {event: guest.container_start_failed, where: {vmid: "{row.fields.vmid}"}, on: same, between: [row.start - 1m, row.start + 5s]}
    coverage: best_effort
diagnose:
  - text: "Check why {row.fields.unit} is not active"
    on: "{node}"
    command: "journalctl -u {row.fields.unit} -n 50 --no-pager"
avoid: []
fix: []
why: |
  A unit stays failed or inactive until it is started again.
not_to_confuse:
  - "A unit that was stopped for maintenance, or one for hardware that the node does not have."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: a failed mount
    files:
      alpha/units.txt: |
        UNIT LOAD ACTIVE SUB DESCRIPTION
        ● srv-iso.mount loaded failed failed /srv/iso
    expect: {fires: {count: 1}}
  - name: a core daemon is stopped
    files:
      alpha/units.txt: |
        ○ pveproxy.service - PVE API Proxy Server
             Active: inactive (dead)
    expect: {fires: {count: 1}}
  - name: a node without a cluster runs no corosync
    files:
      alpha/units.txt: |
        ○ corosync.service - Corosync Cluster Engine
             Active: inactive (dead)
    expect: {fires: false}
  - name: only one unrelated line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
