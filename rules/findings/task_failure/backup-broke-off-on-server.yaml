id: backup-broke-off-on-server
class: task_failure
title: "A backup[[ of {guests}]] failed on the backup server[[ {broken.fields.server}]]"
summary: "A backup[[ of {guests}]][[ to datastore {broken.fields.store}]] failed on the backup server[[ {broken.fields.server}]][[ at {broken.start}]][[: “{broken.fields.error}”]].[[ Several backups were running, and the last one to start was that of {broken.fields.likely}.]]"
headline:
  subject: "A backup[[ of {guests}]][[ to datastore {broken.fields.store}]]"
  says: "failed on the backup server"
  detail: "[[{broken.fields.error}]]"
check: "Failed backups on Proxmox Backup Server"
component: pbs
course: event
impact: {effect: unknown, text: "Backup failed", interrupts: backups}
criticality: low
severity_reason: "a failed backup leaves the guest without a new restore point"
confidence: 0.9
per: node
merge: 10s
find:
  - {as: broken, state: datastore.backup_failed, on: same}
guests: "{broken.fields.guests}"
diagnose:
  - text: "List the recent tasks of the backup server, then run `proxmox-backup-manager task log` with the UPID of the failed one"
    on: "the backup server[[ {broken.fields.server}]]"
    command: "proxmox-backup-manager task list --all"
    allow: {program: "the backup server has this program"}
avoid: []
fix:
  - text: "Check the file system of the datastore[[ {broken.fields.store}]], including its type, mount options and free space, then run the backup again"
    aim: restore
    acts: [vzdump]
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
