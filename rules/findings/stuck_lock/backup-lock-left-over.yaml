id: backup-lock-left-over
class: stuck_lock
title: "An interrupted backup left a lock on guest {lock.fields.vmid}"
summary: "{node} removed a leftover backup lock from guest {lock.fields.vmid}[[ at {lock.start}]], while it started its guests. An earlier backup of this guest had not finished."
course: event
headline:
  says: "removed a leftover backup lock from guest {lock.fields.vmid}"
  many: "removed leftover backup locks"
  consequence: "An earlier backup of this guest had not finished."
check: "Leftover backup locks"
criticality: low
severity_reason: "the lock was removed, and only the interrupted backup is missing"
confidence: 0.95
per: node
find:
  - {as: lock, event: lock.stuck_lock_removed, on: same}
look:
  - text: "See whether the backup that was cut left something behind"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status --content backup"
    expect: "The active backup storages: the newest file of guest {lock.fields.vmid} there may be cut."
hold: []
press:
  - text: "Run the backup of guest {lock.fields.vmid} again"
why: |
  There is no usable backup of that run; the guest itself is free again.
not_to_confuse:
  - "A lock that somebody removed by hand."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: removed at boot
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-guests[1501]: removed left over backup lock from '101'!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: unlocked by hand
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha qm[1501]: <root@pam> executed 'qm unlock 101'
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
