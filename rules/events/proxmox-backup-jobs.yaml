# The jobs of Proxmox Backup Server 1 to 4, in its journal, its task logs and its notifications.
# All tasks of the server share one process, so `history/jobs/backup_tasks.py` assigns these lines to tasks.
- id: pbs-job-begins
  kind: pbs.job_started
  says: Proxmox Backup Server started a verification, sync or tape backup job.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^Starting (?:datastore )?(?P<job>verify|sync|tape backup) job ''(?P<name>[^'']+)'''
  source: 'proxmox/proxmox-backup:src/server/verify_job.rs, src/api2/pull.rs, src/api2/tape/backup.rs'
  severity: info
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: Starting datastore verify job ''tank:v-0a1b'''
      fields: {job: 'verify', name: 'tank:v-0a1b'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: task triggered by schedule ''daily'''
- id: pbs-job-on-datastore
  kind: pbs.job_started
  says: Proxmox Backup Server started a job on a datastore.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^(?:starting (?P<gc>garbage collection) on store |Starting datastore (?P<prune>prune) on (?:data)?store [''"]|(?P<verify>verify) datastore |(?:sync|pull) datastore '')(?P<store>[\w.-]+)'
  source: 'proxmox/proxmox-backup:src/server/gc_job.rs, src/server/prune_job.rs, src/api2/pull.rs, src/backup/verify.rs'
  severity: info
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: starting garbage collection on store tank'
      fields: {gc: 'garbage collection', store: 'tank'}
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: Starting datastore prune on datastore ''tank'', root namespace, down to full depth'
      fields: {prune: 'prune', store: 'tank'}
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: sync datastore ''tank'' from ''offsite/main'''
      fields: {store: 'tank'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: Start GC phase1 (mark used chunks)'
- id: pbs-gc-phase
  kind: pbs.job_progress
  says: The garbage collection of a datastore began to mark the chunks in use or to remove the unused ones.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^Start (?P<gc>GC) phase[12] \('
  source: 'proxmox/proxmox-backup:pbs-datastore/src/datastore.rs'
  severity: info
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: Start GC phase1 (mark used chunks)'
      fields: {gc: 'GC'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: Start GC failed - (already running/locked)'
- id: pbs-job-done
  kind: pbs.job_finished
  says: A backup, a garbage collection or a sync job on Proxmox Backup Server finished its work.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^(?:(?P<backup>backup) finished successfully|Removed (?P<gc>garbage): |sync job ''(?P<name>[^'']+)'' end)'
  source: 'proxmox/proxmox-backup:pbs-datastore/src/datastore.rs, src/api2/pull.rs, src/api2/backup/mod.rs'
  severity: info
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: Removed garbage: 12.5 GiB'
      fields: {gc: 'garbage'}
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: backup finished successfully'
      fields: {backup: 'backup'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: Removed chunks: 410'
- id: pbs-task-ok
  kind: pbs.task_ended
  says: A task on Proxmox Backup Server ended without an error.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^TASK (?:OK$|WARNINGS: \d+)'
  tagged: true
  source: 'proxmox/proxmox-backup:src/api2/backup/mod.rs; proxmox/proxmox:proxmox-rest-server'
  severity: info
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: TASK OK'
      fields: {}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: task triggered by schedule'
- id: pbs-task-error
  kind: pbs.task_failed
  says: A task on Proxmox Backup Server failed.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^TASK ERROR: (?P<error>.+)'
  tagged: true
  quoting: true
  source: 'proxmox/proxmox-backup:src/api2/backup/mod.rs; proxmox/proxmox:proxmox-rest-server'
  severity: err
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: TASK ERROR: sync failed with some errors.'
      fields: {error: 'sync failed with some errors.'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: TASK WARNINGS: 2'
- id: pbs-job-not-started
  kind: pbs.task_failed
  says: Proxmox Backup Server could not start a scheduled job.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^unable to start (?:(?P<gc>garbage collection) job on datastore (?P<store>\S+)|(?:datastore )?(?P<job>prune|sync|verification|tape backup) job \S+) - (?P<error>.+)'
  quoting: true
  source: 'proxmox/proxmox-backup:src/bin/proxmox-backup-proxy.rs'
  severity: err
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: unable to start garbage collection job on datastore tank - EROFS: Read-only file system'
      fields: {gc: 'garbage collection', store: 'tank', error: 'EROFS: Read-only file system'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: unable to start task log rotation: timeout'
- id: pbs-job-notification
  kind: pbs.task_failed
  says: A notification of Proxmox Backup Server reports a failed job.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^(?P<job>Garbage collection|Synchronization|Pruning|Tape Backup) failed: (?P<error>.+)'
  quoting: true
  source: 'proxmox/proxmox-backup:templates/default'
  severity: err
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: Garbage collection failed: unexpected error on datastore traversal'
      fields: {job: 'Garbage collection', error: 'unexpected error on datastore traversal'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: Garbage collection successful.'
- id: pbs-verify-snapshot
  kind: pbs.snapshot_checked
  says: Proxmox Backup Server began to verify a backup snapshot.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^verify (?P<store>[\w.-]+):(?P<snapshot>(?:ns/[^/\s]+/)*(?:vm|ct|host)/[^/\s]+/\d{4}-[\dT:-]+Z)\s*$'
  source: 'proxmox/proxmox-backup:src/backup/verify.rs'
  severity: info
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: verify tank:vm/310/2026-03-12T01:00:02Z'
      fields: {store: 'tank', snapshot: 'vm/310/2026-03-12T01:00:02Z'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: verify group tank:vm/310 (2 snapshots)'
- id: pbs-verify-skipped
  kind: pbs.snapshot_skipped
  says: A verification skipped a snapshot that was verified before, even if that verification had failed.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^SKIPPED: verify (?P<store>[\w.-]+):'
  storm: true
  source: 'proxmox/proxmox-backup:src/backup/verify.rs'
  severity: info
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: SKIPPED: verify tank:vm/310/2026-03-12T01:00:02Z (recently verified)'
      fields: {store: 'tank'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: percentage done: 50.00% (1/2 groups)'
- id: pbs-verify-failed
  kind: pbs.snapshot_damaged
  says: A backup snapshot failed its verification, so it may not be restorable.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^verify (?P<store>[\w.-]+):(?P<snapshot>(?:ns/[^/\s]+/)*(?:vm|ct|host)/[^/\s]+/\d{4}-[\dT:-]+Z)(?:/\S+ failed| - manifest load error): (?P<error>.+)'
  quoting: true
  source: 'proxmox/proxmox-backup:src/backup/verify.rs'
  severity: err
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: verify tank:vm/310/2026-03-12T01:00:02Z/drive-scsi0.img.fidx failed: chunks could not be verified'
      fields: {store: 'tank', snapshot: 'vm/310/2026-03-12T01:00:02Z', error: 'chunks could not be verified'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]:   check drive-scsi0.img.fidx'
- id: pbs-verify-summary
  kind: pbs.snapshot_damaged
  says: A verification lists the backup snapshots that failed.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^(?:Failed to verify the following snapshots|Verification failed on these snapshots)'
  source: 'proxmox/proxmox-backup:src/server/verify_job.rs, templates/default'
  severity: err
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: Failed to verify the following snapshots/groups:'
      fields: {}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: Verification successful.'
- id: pbs-gc-chunk-missing
  kind: pbs.snapshot_damaged
  says: The garbage collection found that a backup snapshot needs a chunk that does not exist.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '(?P<error>unable to access (?P<gc>non-existent) chunk) \w+, required by "[^"]*?(?P<snapshot>(?:ns/[^/\s]+/)*(?:vm|ct|host)/[^/\s]+/\d{4}-[\dT:-]+Z)'
  quoting: true
  source: 'proxmox/proxmox-backup:pbs-datastore/src/datastore.rs'
  severity: warning
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: WARN: warning: unable to access non-existent chunk ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12, required by "/mnt/datastore/tank/ct/205/2026-03-12T01:10:02Z/root.pxar.didx"'
      fields: {error: 'unable to access non-existent chunk', gc: 'non-existent', snapshot: 'ct/205/2026-03-12T01:10:02Z'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: marked 10% (4 of 40 index files)'
- id: pbs-chunk-bad
  kind: pbs.chunk_damaged
  says: A verification found a chunk that is corrupt, missing or unreadable. Every snapshot that uses the chunk is affected.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^"?(?:can''t verify chunk, load failed - (?:store ''(?P<store>[^'']+)'', unable to load chunk ''\w+'' - )?(?P<error>.+)|(?P<corrupt>corrupted chunk renamed to |detected chunk with wrong (?:digest|length)|chunk \w+ was marked as corrupt))'
  quoting: true
  storm: true
  source: 'proxmox/proxmox-backup:src/backup/verify.rs'
  severity: err
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: can''t verify chunk, load failed - store ''tank'', unable to load chunk ''ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12'' - No such file or directory (os error 2)'
      fields: {store: 'tank', error: 'No such file or directory (os error 2)'}
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: chunk ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12 was marked as corrupt'
      fields: {corrupt: 'chunk ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12ab12 was marked as corrupt'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]:   verified 10.00/20.00 MiB in 3.00 seconds, speed 3.33/6.67 MiB/s (0 errors)'
- id: pbs-sync-group-failed
  kind: pbs.sync_group_failed
  says: A sync job could not transfer the backups of one guest or host.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^sync group (?P<group>\S+) failed - (?P<error>.+)'
  quoting: true
  source: 'proxmox/proxmox-backup:src/server/pull.rs'
  severity: err
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: sync group vm/101 failed - owner check failed (root@pam != sync@pbs)'
      fields: {group: 'vm/101', error: 'owner check failed (root@pam != sync@pbs)'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: sync snapshot vm/101/2026-03-12T01:00:02Z done'
- id: pbs-snapshot-removed
  kind: pbs.snapshot_removed
  says: Proxmox Backup Server removed a snapshot because it was pruned, was deleted by a user, or is incomplete.
  program: [proxmox-backup-proxy, proxmox-backup-api, proxmox-backup-manager]
  match: '^removing backup snapshot "[^"]*?(?P<snapshot>(?:ns/[^/\s]+/)*(?:vm|ct|host)/[^/\s]+/\d{4}-[\dT:-]+Z)'
  source: 'proxmox/proxmox-backup:pbs-datastore/src/backup_info.rs'
  severity: info
  samples:
    - line: 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: removing backup snapshot "/mnt/datastore/tank/ns/lab/vm/310/2026-03-14T01:13:01Z"'
      fields: {snapshot: 'ns/lab/vm/310/2026-03-14T01:13:01Z'}
  not:
    - 'Mar 14 03:00:00 depot proxmox-backup-proxy[916]: removing backup group "/mnt/datastore/tank/vm/310"'
