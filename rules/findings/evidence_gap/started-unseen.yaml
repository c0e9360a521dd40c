id: started-unseen
class: evidence_gap
title: "{nodes} booted at about {run.start} for an unknown reason"
summary: "The uptime of {nodes} was only about {run.duration} when the status was saved. No log of its start was found, so it may have been a planned reboot or a reset."
headline:
  says: "booted for an unknown reason"
course: event
criticality: info
severity_reason: "this is a gap in the evidence, not a proven failure"
confidence: 0.95
check: "Recent boots that no log covers"
per: node
merge: {within: 10m, on: any}
find:
  - {as: run, state: node.up_since, where: {logged: "no"}, max: 1d, on: same}
  - {as: unexplained, absence: {state: node.ended, on: same, between: [run.start - 1h, run.start + 10m]}, coverage: best_effort}
  - {as: unheard, absence: {state: node.unreachable, where: {meanwhile: restarted}, on: same, between: [run.start, run.start]}, coverage: best_effort}
end: run.start
diagnose:
  - text: "Save the journal of the previous boot of {node}, whose last lines distinguish a reboot from a reset"
    on: "{node}"
    command: "journalctl --until {run.start} -o short-iso-precise | tail -n 5000 | gzip > $(mktemp /root/before-the-boot-XXXXXX.txt.gz); journalctl --list-boots"
avoid: []
fix: []
why: |
  The uptime shows when a node booted, but not why.
not_to_confuse:
  - "A shutdown or node failure that appears in the logs, which is reported as a separate finding."
references: []
examples:
  - name: one of two nodes runs for five hours
    files:
      alpha/pvereport.txt: |
        ==== general system info ====

        # hostname
        alpha

        # date -R
        Sat, 14 Mar 2026 09:41:22 +0000

        # pvesh get /cluster/resources --type node --output-format=yaml
        ---
        - cpu: 0.03
          id: node/alpha
          node: alpha
          status: online
          type: node
          uptime: 8264021
        - cpu: 0.05
          id: node/beta
          node: beta
          status: online
          type: node
          uptime: 19288
    expect: {fires: {nodes: [beta], count: 1}}
  - name: the first line of top
    files:
      alpha/pvereport.txt: |
        ==== general system info ====

        # hostname
        alpha

        # date -R
        Sat, 14 Mar 2026 09:41:22 +0000

        ==== overall system load info ====

        # top -b -c -w512 -n 1 -o TIME | head -n 30
        top - 09:41:22 up 21 min,  1 user,  load average: 0.42, 0.37, 0.32
        Tasks: 514 total,   1 running, 513 sleeping,   0 stopped,   0 zombie
    expect: {fires: {nodes: [alpha]}}
  - name: the log holds the start
    lines:
      alpha: |
        Mar 14 04:12:00 alpha systemd-logind[702]: System is rebooting.
        Mar 14 04:12:10 alpha systemd-journald[301]: Journal stopped
        Mar 14 04:19:54 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 04:20:15 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    files:
      alpha/pvereport.txt: |
        ==== general system info ====

        # hostname
        alpha

        # date -R
        Sat, 14 Mar 2026 09:41:22 +0000

        ==== overall system load info ====

        # top -b -c -w512 -n 1 -o TIME | head -n 30
        top - 09:41:22 up  5:21,  1 user,  load average: 0.42, 0.37, 0.32
        Tasks: 514 total,   1 running, 513 sleeping,   0 stopped,   0 zombie
    expect: {fires: false}
  - name: no status and no whole log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
