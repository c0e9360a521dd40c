id: backup-server-damaged
class: storage_failure
title: "Backups[[ of {guests}]][[ in datastore {damage.fields.store}]] failed {damage.fields.job}"
summary: "Backups[[ of {guests}]][[ in datastore {damage.fields.store}]] on the backup server[[ {damage.fields.server}]] failed {damage.fields.job}[[ at {damage.start}]][[ because {damage.fields.how}]].[[ The read error was “{damage.fields.error}”.]][[ The affected snapshots are {damage.fields.snapshots}.]] {damage.fields.closed_by}"
headline:
  subject: "Backups[[ of {guests}]][[ in datastore {damage.fields.store}]] on the backup server[[ {damage.fields.server}]]"
  says: "failed {damage.fields.job}"
  since: "have not passed {damage.fields.job}"
  now: "have not passed {damage.fields.job}"
  recovered: "passed a later check"
  because: "[[{damage.fields.how}]]"
  detail: "[[{damage.fields.error}]]"
phrases:
  damage.fields.job: {gc: "the chunk check of garbage collection", "*": "verification"}
  damage.fields.how:
    corrupt: "chunks were corrupt"
    missing: "chunks were missing"
    unreadable: "chunks could not be read"
  damage.fields.closed_by:
    succeeded: "A later check found no damage."
    last_word: "A later verification job succeeded, but it may have skipped the snapshots that had failed."
    "": "A restore from an affected snapshot can fail or be incomplete."
check: "Verification of backups on Proxmox Backup Server"
component: pbs
course: fault
impact: {effect: unknown, text: "Backup failed its check", harm: copies_only}
criticality: high
severity_reason: "a backup that fails its check may not be restorable"
criticality_when:
  - {to: medium, because: "backups failed a check, but a later one found no damage", when: {state: datastore.damaged, where: {closed_by: succeeded, store: "{damage.fields.store}"}, on: same, between: [damage.start, damage.start]}}
confidence: 0.95
per: node
find:
  - {as: damage, state: datastore.damaged, on: same}
guests: "{damage.fields.guests}"
diagnose:
  - text: "Check the disks, the file system and the memory of the backup server for errors, and check that the datastore is mounted"
    on: "the backup server[[ {damage.fields.server}]]"
    command: "journalctl _TRANSPORT=kernel -p warning --no-pager -n 200"
    expect: "no I/O, file system or memory errors. On ZFS, also check `zpool status -v`."
avoid:
  - text: "Do not delete chunks or `.bad` files manually, and do not prune older snapshots until a newer backup has passed verification"
    while: lasting
fix:
  - text: "Check the connection and the access rights to the storage that holds the datastore, because chunks that could not be read may be intact"
    aim: restore
    where: {how: unreadable}
    while: lasting
  - text: "Run a new backup of {guests} and verify it. After a failed verification of the latest snapshot, the backup uploads all its chunks again"
    aim: restore
    acts: [vzdump]
    where: {guests: {not: ""}}
    while: lasting
  - text: "Look up the snapshots whose verify state is failed in the datastore's content, then back up those guests again"
    aim: restore
    acts: [vzdump]
    where: {guests: ""}
    while: lasting
  - text: "Verify all snapshots of the datastore[[ {damage.fields.store}]] again, because other backups can share the affected chunks"
    aim: restore
    acts: [read disks]
    on: "the backup server[[ {damage.fields.server}]]"
    command: "proxmox-backup-manager verify {damage.fields.store} --ignore-verified false"
    allow: {program: "the backup server has this program"}
    while: lasting
prevent:
  - text: "Keep a second copy of the backups on another server or on tape, and set the verification job to re-verify old snapshots"
why: |
  Snapshots share chunks, so one damaged chunk affects every snapshot that uses it. The server renames a corrupt chunk,
  and a later backup that has the same data uploads it again. A verification job normally skips snapshots that it has
  checked before, so its later success does not show a repair.
not_to_confuse:
  - "A failed backup. The running guests and their disks are not affected by a failed verification."
references:
  - https://pbs.proxmox.com/docs/maintenance.html
examples:
  - name: a snapshot fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: verify tank:vm/310/2026-03-12T01:00:02Z/drive-scsi0.img.fidx failed: chunks could not be verified
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a snapshot passes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: verify tank:vm/310/2026-03-12T01:00:02Z
        Mar 14 02:13:07 alpha proxmox-backup-proxy[916]: TASK OK
        Mar 14 02:30:00 alpha CRON[2101]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
