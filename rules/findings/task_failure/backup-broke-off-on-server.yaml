id: backup-broke-off-on-server
class: task_failure
title: "A backup[[ (likely of {begun.fields.gtype}/{begun.fields.vmid})]] failed on the backup server[[ {node}]]"
summary: "A backup failed on the backup server[[ {node}]][[ at {broken.start}]].[[ The last backup to start before that was {begun.fields.gtype}/{begun.fields.vmid} on datastore {begun.fields.store}.]][[ The server had just refused a request: “{refused.fields.reason}”.]]"
headline:
  subject: "A backup[[ (likely of {begun.fields.gtype}/{begun.fields.vmid} to {begun.fields.store})]]"
  says: "failed on the backup server"
  detail: "[[{refused.fields.reason}]]"
check: "Failed backups on Proxmox Backup Server"
component: pbs
course: event
proof: [broken, refused]
criticality: low
severity_reason: "a failed backup leaves the guest without a new restore point"
confidence: 0.9
per: node
merge: 10s
find:
  - {as: broken, event: pbs.backup_failed, on: same}
  - {as: begun, event: pbs.backup_started, on: same, between: [broken.start - 1d, broken.start], pick: last, optional: true}
  - {as: refused, event: pbs.request_refused, on: same, between: [broken.start - 1m, broken.start], pick: last, optional: true}
look:
  - text: "Review the backup log on the backup server"
    on: "{node}"
    command: "journalctl -u proxmox-backup-proxy --until {broken.end} -n 100 --no-pager"
hold: []
press:
  - text: "Check the file system of the datastore[[ {begun.fields.store}]], including its type, mount options and free space, then run the backup again"
why: |
  The backup server removes an incomplete backup, so a failed run creates no restore point.
not_to_confuse:
  - "The message `no valid previous backup`, which is normal for the first backup of a guest or after a failed one."
references:
  - https://pbs.proxmox.com/docs/
examples:
  - name: the datastore is full
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:01 alpha proxmox-backup-proxy[916]: starting new backup on datastore 'tank' from ::ffff:192.0.2.11: "vm/310/2026-03-14T01:13:01Z"
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: POST /dynamic_index: 400 Bad Request: ENOSPC: No space left on device
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: backup ended and finish failed: backup ended but finished flag is not set.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the first backup of a guest
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: GET /previous: 400 Bad Request: no valid previous backup
        Mar 14 02:15:07 alpha proxmox-backup-proxy[916]: backup finished successfully
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
