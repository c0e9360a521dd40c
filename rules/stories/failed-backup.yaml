id: failed-backup
title: A backup failed
rules: [backup-task-failed, guest-backup-failed]
facts: [backup, storage]
when: [is_main, unsaved]
sentences:
  - role: trigger
    text:
      - "{failure.at}, the backup of {unsaved}[[ that {user} had started]] ran out of space on storage {task.fields.full_storage}."
      - "{failure.at}, {failure}[[{reason}]]."
      - "{failure}[[{reason}]]."
    link: [ran out of space, failed]
    topic: failure
  - text: "The log states: {error}."
    unless: task.fields.full_storage
    link: The log states
  - text: "A backup in suspend mode first copies the container to a temporary directory (`tmpdir` in /etc/vzdump.conf), which did not accept these attributes."
    when: has_unsuitable_tmpdir
  - role: effect
    text: "The newest successful backup in the logs dates from {last_good.time}."
    at: failure
    link: newest successful backup
examples:
  - name: an earlier backup remains
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:01:00 alpha vzdump[900]: INFO: Starting Backup of VM 206 (qemu)
        Mar 14 02:02:00 alpha vzdump[900]: INFO: Finished Backup of VM 206 (00:01:00)
        Mar 14 02:13:00 alpha vzdump[901]: INFO: Starting Backup of VM 206 (qemu)
        Mar 14 02:13:07 alpha vzdump[901]: ERROR: Backup of VM 206 failed - job failed with err -125 - Operation canceled
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [the backup of VM 206 on alpha failed, Operation canceled, "dates from 02:01:00"], never: pruned}
