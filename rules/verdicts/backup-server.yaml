# The verdicts for Proxmox Backup Server.
- kinds: [pbs.backup_failed]
  verdict: trouble
  diagnose: [backup-server-tasks]
  rules: [backup-broke-off-on-server]
- kinds: [pbs.request_refused]
  verdict: depends
  when: >-
    It is harmless if the backup finished, as when a first backup asks for a previous snapshot. Otherwise, the line
    gives the reason for the failure.
  diagnose: [backup-server-tasks]
  no_rule_because: Successful backups also log refused requests, and a failed backup has a rule of its own.
- kinds: [pbs.task_failed, pbs.sync_group_failed]
  verdict: trouble
  diagnose: [backup-server-tasks]
  rules: [backup-server-job-failed]
- kinds: [pbs.snapshot_damaged, pbs.chunk_damaged]
  verdict: trouble
  diagnose: [backup-server-tasks]
  rules: [backup-server-damaged]
- kinds:
    - pbs.job_started
    - pbs.job_progress
    - pbs.job_finished
    - pbs.task_ended
    - pbs.snapshot_checked
    - pbs.snapshot_skipped
    - pbs.snapshot_removed
  verdict: harmless
