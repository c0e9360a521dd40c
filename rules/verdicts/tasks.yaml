# Tasks, backups and migrations: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [task.end]
  where: {status: OK}
  means: A task finished successfully.
  verdict: harmless
- kinds: [task.end]
  where: {status: {contains: "WARNINGS:"}}
  means: A task finished with warnings.
  verdict: depends
  when: The task did its work. The warnings in its log show whether anything needs attention.
  diagnose: [failed-tasks]
- kinds: [task.end]
  where: {type: [vncproxy, vncshell, termproxy, spiceproxy, spiceshell]}
  means: A console session ended with an error.
  verdict: depends
  when: It is usually harmless, because it also happens when the console window is closed or does not connect in time.
  diagnose: [failed-tasks]
- kinds: [task.end]
  means: A task failed. The end of the line gives the reason.
  verdict: trouble
  diagnose: [failed-tasks]
  rules: [task-failed]
- kinds: [task.listed_error, task.interrupted, task.guest_of_all, guest.snapshot_failed, lock.cfs_code_timeout]
  verdict: trouble
  diagnose: [failed-tasks]
  rules: [task-failed]
- kinds: [task.listed_success]
  verdict: harmless
- kinds: [backup.job_end]
  where: {result: successfully}
  means: A backup job finished successfully.
  verdict: harmless
- kinds: [backup.job_end]
  means: A backup job failed for at least one guest.
  verdict: trouble
  diagnose: [failed-tasks, storages]
  rules: [backup-task-failed]
- kinds: [backup.guest_failed, backup.failed]
  verdict: trouble
  diagnose: [failed-tasks, storages]
  rules: [backup-task-failed]
- kinds: [migration.finished]
  where: {result: successfully}
  means: A migration finished successfully.
  verdict: harmless
- kinds: [migration.finished]
  means: A migration finished, but one of its steps failed, such as the cleanup on the source node.
  verdict: trouble
  diagnose: [failed-tasks, guests]
  rules: [migration-failed]
- kinds: [migration.failed, migration.aborted, migration.copy_refused, migration.transfer_failed]
  verdict: depends
  when: The migration failed. No action is needed only if a later attempt succeeded.
  diagnose: [failed-tasks, guests]
  rules: [migration-failed]
- kinds: [migration.local_resource, migration.volume_exists]
  verdict: trouble
  diagnose: [failed-tasks]
  rules: [migration-failed]
- kinds: [lock.vzdump_waiting, lock.cfs_waiting]
  verdict: depends
  when: A short wait is normal when two operations overlap. It matters if the wait ends in a timeout.
  diagnose: [active-tasks]
- kinds: [lock.file_lock_timeout, lock.file_lock_open_error]
  verdict: depends
  when: >-
    An isolated message usually means that two operations overlapped, and the failed one can be repeated. From three in
    30 minutes, a task is likely stuck.
  diagnose: [active-tasks, locks]
- kinds: [lock.guest_locked]
  verdict: depends
  when: >-
    It is expected while a backup, migration or snapshot of the guest is running. Without such a task, the lock is left
    over and blocks the guest.
  diagnose: [active-tasks, guest-locks]
  rules: [guest-locked]
- kinds: [lock.manual_unlock]
  verdict: depends
  when: It is harmless if the task that set the lock had already ended.
  diagnose: [active-tasks]
- kinds: [lock.unlock_mismatch, lock.stuck_lock_removed]
  verdict: trouble
  diagnose: [failed-tasks, guest-locks]
- kinds: [command.failed]
  where: {command: {contains: termproxy}}
  means: A console proxy (termproxy) exited with an error.
  verdict: depends
  when: It is harmless if the console window was closed or did not connect in time. It matters if consoles never open.
  diagnose: [failed-tasks]
- kinds: [command.failed]
  verdict: trouble
  diagnose: [failed-tasks, journal]
- kinds:
    - task.start
    - task.guest_action
    - task.vm_started
    - task.startup_delay
    - backup.job_start
    - backup.guest_start
    - backup.guest_end
    - backup.guest_paused
    - backup.bandwidth_limit
    - pbs.backup_started
    - pve_guests_stop
    - change.node_added
    - change.node_removed
  verdict: harmless
