id: outage-of-node
class: unclean_boot
title: "{node} went down unexpectedly"
summary: "{node} was down[[ from {outage.start}]][[ until {outage.end}]]. No shutdown is logged."
check: {name: "Other outages of nodes", fallback: true}
course: event
headline:
  says: "went down unexpectedly"
  reason: "the node[[ {elsewhere}]] went down unexpectedly"
criticality: high
severity_reason: "a node stopped without a clean shutdown, which can lose unwritten data"
confidence: 0.95
breaks: "{capability}"
find:
  - {as: outage, state: outage.node, where: {effect: down}}
  # A rescue shell logs no shutdown, and neither does a node whose log stopped before it left cleanly.
  - {as: normal, absence: {event: [boot.rescue_mode, boot.emergency_mode], on: same, between: [outage.start - 5m, outage.start]}, coverage: best_effort}
  - {as: booted, absence: {state: node.emergency, on: same, between: [outage.start, outage.start]}, coverage: best_effort}
  - {as: unheard, absence: {state: node.unreachable, where: {manner: clean}, on: same, between: [outage.start + 30s, outage.end]}, coverage: best_effort}
diagnose:
  - text: "Review the journal of {node} just before the outage"
    on: "{node}"
    command: "journalctl --until {outage.start} -r -n 200 | tac"
why: |
  A boot that ends without a shutdown stops all guests of the node at once.
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: a boot follows without a shutdown
    lines:
      alpha: |
        Mar 14 01:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:00:20 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 01:00:30 alpha pvestatd[1820]: starting server
        Mar 14 02:12:00 alpha CRON[2203]: (root) CMD (true)
        Mar 14 02:21:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:21:31 alpha kernel: [    3.100000] EXT4-fs (dm-1): recovery complete
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the node keeps running
    lines:
      alpha: |
        Mar 14 01:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:00:20 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 01:00:30 alpha pvestatd[1820]: starting server
        Mar 14 02:12:00 alpha CRON[2203]: (root) CMD (true)
    expect: {fires: false}
