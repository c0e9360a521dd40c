id: expiry-quoted
class: fencing
title: "{node} was reset by its watchdog at an unknown time"
summary: "The watchdog of {node} expired or was no longer updated (“{expiry.quote}”). Without updates, a watchdog resets the node within 10 s. The line has no timestamp."
headline:
  says: "was reset by its watchdog[[ {ha.fields.outcome}]]"
  many: "were reset by their watchdogs[[ {ha.fields.outcome}]]"
  reason: "the watchdog reset the node[[ {elsewhere}]]"
phrases:
  ha.fields.outcome: {"*": "(fenced)"}
course: event
criticality: catastrophic
severity_reason: "a watchdog reset stops every guest on the node without a shutdown"
confidence: 0.85
component: ha
check: "Watchdog expiry in lines without a timestamp"
per: node
find:
  - {as: expiry, state: node.watchdog_expiring, where: {outcome: quoted}, on: same}
  - {as: unexplained, absence: {state: node.expired_undated, on: same}, coverage: best_effort}
  # watchdog-mux runs on every node, so a reset is a fence only with a sign of HA.
  - as: ha
    all:
      - {state: node.watchdog_expiring, where: {outcome: quoted}, on: same}
      - {event: [watchdog_expired, watchdog_client_died], on: same}
    optional: true
causes: lock-loss
diagnose:
  - text: "List the boots of {node} to find the time of the reset"
    on: "{node}"
    command: "journalctl --list-boots"
avoid:
  - text: "Do not start HA guests of {node} manually on another node. A guest that runs twice can corrupt its disks"
    while: offline
fix:
  - text: "Collect the logs of {node} and analyze them together with these logs"
    aim: diagnose
    on: "your own machine"
    command: "pveforensics analyze --ssh root@{node}"
    reaches: "{node}"
why: |
  After watchdog-mux stops updating the watchdog, the reset cannot be averted. The preceding minute of the log usually
  shows why the updates stopped.
not_to_confuse:
  - "`watchdog is about to expire` alone, because the reset can still be averted at that point."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: a line quoted without its time
    files:
      alpha/notes.txt: |
        watchdog-mux[812]: client (PID 1900) watchdog expired - disable watchdog updates
    expect: {fires: {count: 1}}
  - name: the same lines with their time tell a dated reset
    lines:
      alpha: |
        Mar 14 02:14:09 alpha watchdog-mux[812]: client (PID 1900) watchdog expired - disable watchdog updates
    expect: {fires: false}
  - name: no word of the watchdog in an excerpt
    lines:
      alpha: |
        Mar 14 02:14:09 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
