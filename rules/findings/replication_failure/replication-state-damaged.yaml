id: replication-state-damaged
class: replication_failure
title: "The replication state file[[ on {node}]] was corrupted"
summary: "Invalid JSON in /var/lib/pve-manager/pve-replication-state.json[[ on {node}]] was reported[[ at {bad.start}]]. Replication jobs either do not run or lose their sync history while the file is unreadable."
headline:
  subject: "The replication state file[[ on {node}]]"
  says: "was unreadable"
  since: "has been unreadable"
  now: "is unreadable"
check: "Replication state file"
component: replication
course: fault
criticality: medium
severity_reason: "replication jobs cannot run normally without their state file"
confidence: 0.95
per: node
merge: 1d
find:
  - {as: bad, event: replication.state_corrupt, on: same}
diagnose:
  - text: "Check whether the replication state file is empty or truncated"
    on: "{node}"
    command: "ls -l /var/lib/pve-manager/pve-replication-state.json && head -c 300 /var/lib/pve-manager/pve-replication-state.json"
    expect: "the file begins with `{` and contains valid JSON. In that case, no further action is required."
avoid: []
fix:
  - text: "If the replication state file is corrupted, move it aside, so that it is recreated and each job continues from its newest common snapshot"
    aim: restore
    on: "{node}"
    command: "mv --backup=numbered /var/lib/pve-manager/pve-replication-state.json /root/"
    follows_check: true
    while: lasting
why: |
  The state file is rewritten in every replication cycle. A reset during that write, or a full root file system, can
  leave it truncated.
not_to_confuse: []
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: cut by a crash
    lines:
      alpha: |
        Mar 14 01:00:30 alpha pvescheduler[1501]: replication: invalid json data in '/var/lib/pve-manager/pve-replication-state.json'
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: the passes go on
    lines:
      alpha: |
        Mar 14 03:10:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 03:11:00 alpha systemd[1]: Started x.service.
        Mar 14 03:12:00 alpha pvestatd[1502]: status update time (6.1 seconds)
        Mar 14 03:13:00 alpha pvescheduler[1501]: starting 1 task
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
