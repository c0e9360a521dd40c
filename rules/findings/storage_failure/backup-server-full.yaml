id: backup-server-full
class: storage_failure
title: "The datastore[[ {full.fields.store}]] on the backup server[[ {full.fields.server}]] ran out of space"
summary: "The datastore[[ {full.fields.store}]] on the backup server[[ {full.fields.server}]] ran out of space[[ at {full.start}]].[[ The backup of {guests} failed as a result.]] {full.fields.closed_by}"
headline:
  subject: "The datastore[[ {full.fields.store}]] on the backup server[[ {full.fields.server}]]"
  says: "ran out of space"
  since: "ran out of space and has had no logged success"
  now: "was full when it was last used"
  recovered: "accepted writes again"
  consequence: "[[The backup of {guests} failed.]]"
  reason: "the datastore[[ {full.fields.store}]] on the backup server was full"
phrases:
  full.fields.closed_by:
    succeeded: "A later task on the datastore succeeded."
    last_message: "The result of later tasks is unknown, because the journal has only their errors."
    "": "The logs show no successful backup to the datastore after that."
check: "Free space on Proxmox Backup Server datastores"
component: pbs
course: fault
impact: {effect: unknown, text: "Backup failed", harm: copies_only, interrupts: backups}
criticality: high
severity_reason: "no new restore points are created while the datastore is full"
criticality_when:
  - {to: medium, because: "the datastore was full for a time, but a later task succeeded", when: {state: datastore.full, where: {closed_by: succeeded, store: "{full.fields.store}"}, on: same, between: [full.start, full.start]}}
confidence: 0.95
per: node
find:
  - {as: full, state: datastore.full, on: same}
guests: "{full.fields.guests}"
diagnose:
  - text: "Check the free space and the free inodes of the datastore's file system"
    on: "the backup server[[ {full.fields.server}]]"
    command: "timeout -k 5 20 df -h; timeout -k 5 20 df -i"
    expect: "both are below 100%. On ZFS, a quota or the snapshots of the dataset can also use up the space."
avoid:
  - text: "Do not delete files in the `.chunks` directory manually, because many backups share each chunk and would become unrestorable"
    while: lasting
fix:
  - text: "Extend the file system, raise its quota or move unrelated files off it, because garbage collection also needs some free space"
    aim: restore
    while: lasting
  - text: "Run garbage collection on the datastore[[ {full.fields.store}]], which removes only chunks that no backup uses"
    aim: restore
    on: "the backup server[[ {full.fields.server}]]"
    command: "proxmox-backup-manager garbage-collection start {full.fields.store}"
    caution: "Pruning permanently removes restore points and does not free their space. Garbage collection frees their chunks only after a grace period, by default 24 hours and 5 minutes."
    allow: {program: "the backup server has this program"}
    while: lasting
  - text: "Run the failed backups again once the datastore has free space"
    aim: restore
    acts: [vzdump]
    while: lasting
prevent:
  - text: "Schedule prune and garbage collection jobs for the datastore, and monitor its usage so that it keeps free space"
why: |
  A datastore stores backups as chunks that many snapshots share. Pruning removes only the snapshots' indexes. Garbage
  collection then removes the chunks that no index has used during the grace period.
not_to_confuse:
  - "A full root file system on the backup server, which keeps tasks from starting."
references:
  - https://pbs.proxmox.com/docs/maintenance.html
examples:
  - name: a chunk cannot be written
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: POST /fixed_chunk: 400 Bad Request: inserting chunk on store 'tank' failed for 0a1b - No space left on device (os error 28)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the root file system is full
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: TASK ERROR: unable to write "/var/log/proxmox-backup/tasks/active" - No space left on device
        Mar 14 02:30:00 alpha CRON[2101]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
