id: upgrade-not-ready
class: misconfiguration
title: "{run.fields.tool}[[ on {node}]] reported {run.fields.failed}"
summary: "{run.fields.tool}[[ on {node}]] reported {run.fields.failed}[[, including “{run.fields.first}”]]."
headline:
  subject: "{run.fields.tool}[[ on {node}]]"
  says: "reported {run.fields.failed}[[ while HA on {mode.node} showed the node in maintenance mode]]"
  detail: "[[{run.fields.first}]]"
  consequence: "The node is not ready for the upgrade."
phrases:
  run.fields.tool: {"": "A checklist script"}
check:
  name: "Unmet requirements in the upgrade checklist"
  fallback: true
course: event
kind: state
criticality: medium
severity_reason: "a failed check can break the upgrade or the node after it"
confidence: 0.95
per: node
find:
  - {as: run, snapshot: upgrade_check, where: {broken: "no"}, rows: {result: fail}, on: same}
  - {as: mode, snapshot: ha_status, rows: {name: "{node}", status: maintenance mode}, on: any, optional: true}
diagnose:
  - text: "Review each FAIL and WARN line in the output of the checklist"
avoid:
  - text: "Do not start the upgrade while the checklist reports a failure"
fix:
  - text: "Fix each failure, then run the checklist again with `--full`"
    aim: prevent
why: |
  The checklist tests the requirements of a major upgrade. It only reports problems and does not fix them.
not_to_confuse:
  - "A WARN line, which needs a review but does not always prevent the upgrade."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: one check fails
    files:
      alpha/check.txt: |
        root@alpha:~# pve7to8
        PASS: no problems found.
        FAIL: 1 custom role(s) will clash with 'PVE' namespace for built-in roles
    expect: {fires: {nodes: [alpha]}}
  - name: the second run passes
    files:
      alpha/check.txt: |
        root@alpha:~# pve8to9
        FAIL: systemd unit 'pvedaemon.service' is in state 'failed'
        root@alpha:~# pve8to9
        PASS: systemd unit 'pvedaemon.service' is in state 'active'
    expect: {fires: false}
  - name: only one unrelated line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
