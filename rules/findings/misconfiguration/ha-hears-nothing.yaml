id: ha-hears-nothing
class: misconfiguration
title: "The HA status of {node} is stale"
summary: "The last status that the LRM of {node} wrote is outdated: `{silent.quote}`. Either the node is unreachable or its LRM is not running."
check: "Messages about stale LRM status without a node failure"
component: ha
course: fault
headline:
  says: "stopped reporting to HA"
  since: "has not reported to HA"
  since_many: "have not reported to HA"
  now: "is not reporting to HA"
  now_many: "are not reporting to HA"
  consequence: "HA cannot start guests on a node that does not report."
criticality: medium
severity_reason: "HA cannot start guests on the node"
confidence: 0.9
per: node
merge: 1d
find:
  - {as: silent, state: ha.silent, on: same}
  - {as: unexplained, absence: {any: [{state: node.unreachable, on: same}, {state: node.ended, on: same}, {state: node.missed, on: same}, {state: node.fence_claimed, on: same}]}, coverage: best_effort}
diagnose:
  - text: "Check that {node} is online and that pve-ha-lrm is running"
    on: "{node}"
    command: "uptime -s; systemctl status pve-ha-lrm --no-pager"
    expect: "the service is `active (running)`. `disabled` or `inactive (dead)` means that it was disabled or stopped."
avoid: []
fix: []
prevent:
  - text: "If the HA services of {node} are disabled and it should run HA guests, enable and start `pve-ha-lrm` and `pve-ha-crm`"
    caution: "Wait until the cluster network is stable, because active HA resets a node that loses quorum."
    follows_check: true
why: |
  The local resource manager (LRM) of each node writes its status every few seconds, even without HA guests. HA
  considers the status stale after 30 seconds and cannot start guests on a node whose LRM is not running.
not_to_confuse:
  - "A node that was powered off deliberately."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: an agent that was never started
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 02:14:20 2026)
        lrm alpha (old timestamp - dead?, watchdog standby, Fri Aug 22 11:02:14 2025)
        lrm beta (active, watchdog active, Sat Mar 14 02:14:18 2026)
        service vm:100 (beta, started)
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: all agents write
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 02:14:20 2026)
        lrm alpha (idle, Sat Mar 14 02:14:16 2026)
        lrm beta (active, Sat Mar 14 02:14:18 2026)
    expect: {fires: false}
  - name: the node was shut down
    lines:
      alpha: |
        Mar 14 01:30:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 01:49:50 alpha systemd-logind[702]: System is powering down.
        Mar 14 01:50:05 alpha systemd[1]: Reached target poweroff.target - System Power Off.
        Mar 14 01:50:06 alpha systemd-journald[301]: Journal stopped
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 02:14:20 2026)
        lrm alpha (old timestamp - dead?, Sat Mar 14 01:50:00 2026)
        lrm beta (active, Sat Mar 14 02:14:18 2026)
    expect: {fires: false}
  - name: only a corosync log
    lines:
      beta: |
        Mar 14 02:14:20 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
