id: cluster-setting-ignored
class: misconfiguration
title: "Line {line.fields.line} of {line.fields.file} was ignored[[ on {node}]]"
summary: "Proxmox VE[[ on {node}]] could not parse line {line.fields.line} of {line.fields.file}[[, which sets `{line.fields.key}`]][[ in section {line.fields.section}]], and ignored it."
check: "Logged syntax errors in datacenter configuration files"
course: fault
headline:
  subject: "Line {line.fields.line} of {line.fields.file}"
  says: "was ignored"
  since: "has been ignored"
  now: "is ignored"
  nodes_after: on
  because: "the setting could not be parsed"
criticality: medium
severity_reason: "a storage, job or resource is used without one of its settings"
confidence: 0.95
per: node
merge: 7d
find:
  - {as: line, event: config.setting_ignored, on: same}
diagnose:
  - text: "Check line {line.fields.line} of {line.fields.file} and the lines around it"
    on: "{node}"
    command: "grep -n . {line.fields.file}"
    expect: "each setting is indented, and no blank line separates it from the heading of its section."
avoid: []
fix:
  - text: "Correct the line. If a storage plugin defines the setting, restart the service that logged the message, so that it loads the plugin"
    aim: prevent
why: |
  The storage, job or resource is used without the setting. A blank line ends a section, so all settings below it are
  ignored.
not_to_confuse:
  - "A section that is skipped entirely because its type is unknown."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: a setting outside of its section
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1401]: file /etc/pve/replication.cfg line 7 - ignore config line: rate 20
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: an invalid line of a guest
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: vm 310 - unable to parse value of 'net3' - format error
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
