id: firewall-not-applied
class: service_failure
title: "The firewall[[ on {node}]] could not load its rules"
summary: "The firewall[[ on {node}]] could not load its rules[[ at {error.start}]]: “{error.fields.reason}”."
check: "Loading of firewall rules"
course: fault
headline:
  subject: "The firewall[[ on {node}]]"
  says: "could not load its rules"
  since: "has been unable to load its rules"
  now: "cannot load its rules"
  consequence: "Rule changes may be only partly in effect, or not at all."
criticality: medium
severity_reason: "the active firewall rules can differ from the configured ones"
confidence: 0.9
per: node
merge: 1d
find:
  - {as: error, event: service.firewall_not_applied, on: same}
diagnose:
  - text: "Check which firewall rule or file {node} cannot apply"
    on: "{node}"
    command: "pve-firewall compile; journalctl -u pve-firewall -n 30 --no-pager"
avoid: []
fix: []
why: |
  The firewall loads its tables one by one, so a failure can leave a change partly applied.
  New guests may have no network access.
not_to_confuse:
  - "A firewall update that was only slow, or that ran while /etc/pve was unavailable."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pve-firewall.html
examples:
  - name: a rule is refused
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-firewall[1430]: status update error: command 'iptables-restore -n' failed: exit code 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the update fails for another reason
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-firewall[1430]: status update error: command 'ip6tables-save' failed: exit code 1
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a slow pass
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-firewall[1430]: firewall update time (6.402 seconds)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
