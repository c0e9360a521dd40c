# Replication: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds:
    - replication.divergence
    - replication.target_conflict
    - replication.target_missing
    - replication.base_removed_by_rollback
  verdict: trouble
  diagnose: [replication, snapshots]
  rules: [replica-diverged]
- kinds: [replication.target_full]
  verdict: trouble
  diagnose: [replication, datasets]
  rules: [target-full]
- kinds: [replication.clock_problem]
  verdict: trouble
  diagnose: [time, replication]
- kinds: [pvezsync.job_failed]
  signatures: [zsync-copy-failed]
  verdict: trouble
  diagnose: [zsync]
- kinds:
    - replication.job_failed
    - replication.scheduler_error
    - replication.config_error
    - replication.remote_failed
    - replication.location_conflict
    - replication.state_corrupt
    - replication.transfer_broken
    - replication.migration_failed
    - replication.state_transfer_failed
    - replication.migration_refused
    - replication.manual_run_refused
  verdict: trouble
  diagnose: [replication]
  rules: [job-failed]
- kinds: [replication.snapshot_cleanup_failed, replication.scheduler_blocked, replication.guest_busy]
  verdict: depends
  when: It is harmless if the next run succeeds. If it recurs, replication is delayed or leaves snapshots behind.
  diagnose: [replication]
- kinds: [pvezsync.job_overlap]
  verdict: depends
  when: It is harmless if the next run succeeds. If it recurs, the job is disabled, hung or slower than its schedule.
  diagnose: [zsync]
- kinds: [replication.migration_off_target]
  verdict: depends
  when: It is harmless if the migration was intended and the replication jobs still have the right targets afterward.
  diagnose: [replication]
- kinds:
    - replication.run_ok
    - replication.run_start
    - replication.run_guest
    - replication.run_volumes
    - replication.snapshot_create
    - replication.sync_incremental
    - replication.sync_full
    - replication.snapshot_cleanup
    - migration.replica_updated
    - replication.remote_output
    - replication.fs_freeze
    - replication.transport
    - replication.job_removed
  verdict: harmless
