id: guest-setting-ignored
class: misconfiguration
title: "A line in the configuration of guest {line.fields.vmid} was ignored[[ ({line.fields.key})]]"
summary: "A line[[ for `{line.fields.key}`]] in the configuration of guest {line.fields.vmid} was invalid[[ ({line.fields.reason})]], so Proxmox VE ignored it."
check: "Logged syntax errors in guest configurations"
course: fault
impact: {effect: unknown, text: "Setting ignored"}
criticality: low
severity_reason: "only the invalid setting is ignored"
confidence: 0.95
per: node
merge: 7d
find:
  - {as: line, event: guest.setting_ignored, on: same}
guests: "{line.fields.gtype}:{line.fields.vmid}"
diagnose:
  - text: "Check the guest configuration for the invalid line"
    on: "{node}"
    command: "grep -n . /etc/pve/nodes/{node}/*/{line.fields.vmid}.conf"
avoid: []
fix:
  - text: "Correct the invalid line according to the Proxmox VE manual, or delete it"
    aim: prevent
why: |
  Proxmox VE skips an invalid line and starts the guest without that setting, disk or device.
not_to_confuse:
  - "A snapshot section from an older version, which is left unchanged."
references:
  - https://pve.proxmox.com/pve-docs/qm.conf.5.html
examples:
  - name: a network card
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: vm 310 - unable to parse value of 'net3' - format error
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a change of the setting
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> update VM 310: -delete net3
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
