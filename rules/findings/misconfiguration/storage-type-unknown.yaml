id: storage-type-unknown
class: misconfiguration
title: "Storage {skipped.fields.storage} was skipped[[ on {node}]] because its type {skipped.fields.type} was unsupported"
summary: "A Proxmox VE process[[ on {node}]] skipped storage {skipped.fields.storage} because it does not support the type {skipped.fields.type}. Either the plugin is not installed, or the process started before it was installed."
check: "Logged unsupported storage types"
course: fault
headline:
  subject: "Storage {skipped.fields.storage}[[ on {node}]]"
  says: "was ignored"
  since: "has been ignored"
  now: "is ignored"
  because: "the plugin for type {skipped.fields.type} was not loaded"
  consequence: "A process without the plugin cannot start guests on this storage."
criticality: medium
severity_reason: "a process without the plugin cannot start guests on this storage"
confidence: 0.95
per: node
merge: 7d
find:
  - {as: skipped, event: storage.type_unknown, on: same}
diagnose:
  - text: "Check that the storage plugin is installed"
    on: "{node}"
    command: "ls -l /usr/share/perl5/PVE/Storage/Custom/"
    expect: "a plugin file for type {skipped.fields.type} exists and is the same on every node."
avoid: []
fix:
  - text: "Install the plugin on every node, then restart the Proxmox VE services that were started before it was installed"
    aim: prevent
why: |
  Each service loads the storage plugins only when it starts. If the HA services are not restarted after a plugin is
  installed, only HA fails to start the guests.
not_to_confuse:
  - "A storage that is offline but has a supported type."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: a plugin of another maker
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: file /etc/pve/storage.cfg line 31 (skip section 'san3'): unsupported type 'acmesan'
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it is only disabled
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: storage 'san3' is disabled
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
