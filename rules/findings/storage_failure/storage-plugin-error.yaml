id: storage-plugin-error
class: storage_failure
title: "The storage plugin {failed.fields.plugin} reported an error[[ on {node}]]"
summary: "The storage plugin {failed.fields.plugin} reported an error[[ on {node}]][[, first at {failed.start}]]: “{failed.fields.reason}”."
check: "Errors of storage plugins"
course: event
headline:
  subject: "The storage plugin {failed.fields.plugin}"
  says: "reported an error"
  nodes_after: on
  detail: "{failed.fields.reason}"
  reason: "the storage plugin {failed.fields.plugin} reported an error"
error: {text: "{failed.fields.reason}"}
criticality: medium
severity_reason: "tasks can fail on a storage whose plugin reports errors"
confidence: 0.85
per: node
merge: 10m
find:
  - {as: failed, event: storage.plugin_error, where: {warning: "", trace: ""}, on: same}
diagnose:
  - text: "Check whether a storage is inactive"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
    expect: "every enabled storage is `active`."
avoid: []
fix:
  - text: "Check the storage system that {failed.fields.plugin} manages, and check that the plugin supports this Proxmox VE version"
    aim: restore
    explained: false
why: |
  Proxmox VE accesses each storage through its plugin, both for tasks and for status queries.
not_to_confuse:
  - "Perl warnings from a plugin, such as `Use of uninitialized value`."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: a custom plugin fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[900]: no session at /usr/share/perl5/PVE/Storage/Custom/SanPlugin.pm line 12.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a Perl warning
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[900]: Use of uninitialized value $a in addition (+) at /usr/share/perl5/PVE/Storage/RBDPlugin.pm line 12.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a line that only locates an error stated elsewhere
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[900]: ERROR: at /usr/share/perl5/PVE/Storage/Custom/SanPlugin.pm line 12.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
