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
impact: {interrupts: backups}
criticality: low
severity_reason: "the lock was removed and no longer blocks the guest"
confidence: 0.95
per: node
merge: {within: 1m, by: [vmid]}
find:
  - {as: lock, event: lock.stuck_lock_removed, on: same}
diagnose:
  - text: "List the backup storages, and check them for an incomplete backup"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status --content backup"
    expect: "the backup storages are `active`. The latest backup of guest {lock.fields.vmid} on them could be incomplete."
avoid: []
fix:
  - text: "Run the backup of guest {lock.fields.vmid} again"
    aim: restore
    acts: [vzdump]
why: |
  An interrupted backup leaves its lock on the guest and usually produces no usable backup. Proxmox VE removes such
  locks when it starts the guests at boot.
not_to_confuse:
  - "A lock that an administrator removed manually."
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
