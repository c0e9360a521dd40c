id: boot-end-unknown
class: evidence_gap
title: "It is unknown how a boot of {node} ended"
summary: "It is unknown whether {node} shut down cleanly[[ before the boot that was first detected at {end.end}]], because {end.fields.why}.[[ The last record before that is from {end.start}.]]"
headline:
  says: "restarted for an unknown reason"
course: event
criticality: info
severity_reason: "this is a gap in the evidence, not a proven failure"
confidence: 1.0
check: "Boots whose end is not in the logs"
per: node
find:
  - {as: end, state: node.ended, where: {manner: unknown}, on: same}
  - {as: unexplained, absence: {event: [watchdog_expired, watchdog_client_died], on: same, between: [end.start - 2m, end.start + 1m]}, coverage: best_effort}
start: end.start
end: end.end
diagnose:
  - text: "Save the journal of the previous boot of {node}, and list its boots"
    on: "{node}"
    command: "journalctl --until {end.end} -o short-iso-precise | tail -n 5000 | gzip > $(mktemp /root/before-the-boot-XXXXXX.txt.gz); journalctl --list-boots"
avoid: []
fix: []
why: |
  A filtered or incomplete log can lack the shutdown messages even if the shutdown was clean.
not_to_confuse: []
references: []
examples:
  - name: a log of one daemon around a boot
    lines:
      alpha: |
        Mar 14 02:12:00 alpha pmxcfs[1411]: [quorum] crit: quorum_dispatch failed: CS_ERR_LIBRARY
        Mar 14 02:12:00 alpha pmxcfs[1411]: [dcdb] crit: cpg_dispatch failed: CS_ERR_LIBRARY
        -- Boot 5f0d3c9e8b1a4f7e9c2d6b8a1e4f7c3d --
        Mar 14 02:14:00 alpha pmxcfs[1399]: [quorum] crit: quorum_initialize failed: CS_ERR_LIBRARY (failed to connect to corosync)
    expect: {fires: {nodes: [alpha]}}
  - name: a whole log that shows the shutdown
    lines:
      alpha: |
        Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
        Mar 14 02:12:10 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:12:10 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
  - name: no boot in the log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
