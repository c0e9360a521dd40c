id: worker-crashed
class: service_failure
title: "A worker process[[ on {node}]] crashed ({crash.fields.process})"
summary: "{crash.fields.process}[[ on {node}]] crashed[[ at {crash.start}]]: “{crash.quote}”. Any request or task that it was handling was aborted."
check: "Crashes of Proxmox VE worker processes"
course: event
headline:
  subject: "A worker process[[ ({crash.fields.process})]][[ on {node}]]"
  says: "crashed"
criticality: low
severity_reason: "only the request or task of that worker is affected"
confidence: 0.9
per: node
merge: 1d
find:
  - {as: crash, event: [process.segfault, process.trap], where: {process: {contains: ["pvedaemon w", "pveproxy w", "spiceproxy w", "task upid"]}}, on: same}
diagnose:
  - text: "Check whether other processes crashed, and whether the crashes occurred on the same CPU core"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --no-pager | grep -E 'segfault|traps:' | tail -n 50"
    expect: "crashes of only one program, which suggests a software bug. Crashes of several programs suggest faulty memory or a faulty CPU."
avoid: []
fix: []
prevent:
  - text: "Update the node and test its memory if the crash recurs"
why: |
  An error in a Perl script rarely crashes the interpreter. The usual causes are a faulty library, faulty memory or a
  faulty CPU.
not_to_confuse:
  - "A service that is down. In that case, its systemd unit fails."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: a worker of pvedaemon
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: pvedaemon worke[1201]: segfault at 10 ip 000055d0c3a1b2f4 sp 00007f3a8effb9d0 error 4 in perl[55d0c3a0f000+18000]
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: another program
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: htop[1201]: segfault at 10 ip 000055d0c3a1b2f4 sp 00007f3a8effb9d0 error 4 in htop[55d0c3a0f000+18000]
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
