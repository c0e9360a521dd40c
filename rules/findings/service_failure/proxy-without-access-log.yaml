id: proxy-without-access-log
split_from: daemon-reports-error
class: service_failure
title: "pveproxy[[ on {node}]] could not open its access log"
summary: "The workers of pveproxy[[ on {node}]] could not open {error.fields.file}[[ at {error.start}]]: “{error.fields.reason2}”. They exit without it, so the web interface and API cannot accept connections."
check: "Access log errors of pveproxy"
impact: {interrupts: cluster}
course: fault
headline:
  subject: "The web interface[[ on {node}]]"
  says: "was unavailable"
  since: "has been unavailable"
  now: "is unavailable"
  recovered: "was available again"
  because: "pveproxy could not write to {error.fields.file} ({error.fields.reason2})"
criticality: medium
severity_reason: "the web interface and API need the access log"
confidence: 0.95
per: node
merge: 10m
breaks: "web@{node}"
find:
  - {as: error, state: node.proxy_without_log, on: same}
diagnose:
  - text: "Check the owner of the log and the free space of its file system"
    on: "{node}"
    command: "ls -la /var/log/pveproxy; df -h /var/log"
    expect: "the directory and its files belong to www-data, and space is available."
    while: lasting
avoid: []
fix:
  - text: "Restore /var/log/pveproxy with www-data as the owner of the directory and its files, then restart pveproxy"
    aim: restore
    where: {reason2: [Permission denied, No such file or directory]}
    while: lasting
prevent:
  - text: "If a script clears or moves /var/log, make it keep /var/log/pveproxy and its owner www-data"
why: |
  Each worker of pveproxy runs as www-data and opens the access log when it starts. If that fails, the worker exits and is
  replaced, so the unit stays active although it serves no request.
not_to_confuse:
  - "An error while writing to an open access log, which usually means that the file system is full."
references:
  - https://pve.proxmox.com/pve-docs/pveproxy.8.html
examples:
  - name: the log belongs to root
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pveproxy[1520]: unable to open log file '/var/log/pveproxy/access.log' - Permission denied
        Mar 14 02:13:12 alpha pveproxy[1531]: unable to open log file '/var/log/pveproxy/access.log' - Permission denied
    expect: {fires: {nodes: [alpha]}}
  - name: one write fails
    lines:
      alpha: |
        Mar 14 02:10:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:10:05 alpha systemd[1]: Started cron.service.
        Mar 14 02:13:07 alpha pveproxy[1520]: error writing access log
        Mar 14 02:15:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
