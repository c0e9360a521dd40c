id: aborted-backup
title: A backup job was interrupted
rules: backup-task-aborted
when: run.fields.how
sentences:
  - role: trigger
    text: "{run.at}, a backup job on {run.node} ended early[[, while it was backing up {run.fields.interrupted}]]."
    link: ended early
    unless: has_trigger
  - role: trigger
    text: "{run.at}, a backup job on {run.node} ended early[[, while it was backing up {run.fields.interrupted}]]."
    link: ended early
    when: has_trigger
    topic: headline
  - text: "What killed it was not determined."
    when: run.fields.how=killed
    unless: has_trigger
  - text: "The job skipped {run.fields.skipped}."
    link: skipped
examples:
  - name: the job is killed at its first guest
    base: guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/101.conf: "cores: 1\nmemory: 512\nname: db\n"
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001000:00002000:69B3CF10:vzdump::root@pam: 69B3D000 unexpected status
      alpha/var/log/pve/tasks/0/UPID:alpha:00001000:00002000:69B3CF10:vzdump::root@pam:: |
        INFO: starting new backup job: vzdump --all 1 --storage nas
        INFO: Starting Backup of VM 100 (qemu)
    expect: {says: [while it was backing up VM 100, The job skipped VM 101]}
