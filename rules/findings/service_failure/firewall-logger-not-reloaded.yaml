id: firewall-logger-not-reloaded
split_from: firewall-not-applied
class: service_failure
title: "The firewall[[ on {node}]] could not reload its logger"
summary: "The firewall[[ on {node}]] loaded its rules, but could not reload pvefw-logger[[ at {error.start}]]: “{error.fields.reason}”."
check: "Reload of the firewall logger"
course: fault
headline:
  subject: "The firewall[[ on {node}]]"
  says: "could not reload its logger"
  since: "has been unable to reload its logger"
  now: "cannot reload its logger"
  consequence: "Its rules were in effect."
criticality: low
severity_reason: "the firewall log may lack the connections that were dropped"
confidence: 0.9
per: node
merge: 1d
find:
  - {as: error, event: service.firewall_logger_failed, on: same}
diagnose:
  - text: "Check why pvefw-logger cannot be reloaded"
    on: "{node}"
    command: "systemctl status pvefw-logger --no-pager"
avoid: []
fix: []
why: |
  pve-firewall reloads its logger after it has loaded the rules. They filter the traffic even if that reload fails.
not_to_confuse:
  - "Rules that could not be loaded (firewall-not-applied)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pve-firewall.html
examples:
  - name: the unit of the logger is missing
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-firewall[1430]: status update error: command 'systemctl try-reload-or-restart pvefw-logger.service' failed: exit code 5
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a rule is refused
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-firewall[1430]: status update error: command 'iptables-restore -n' failed: exit code 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
