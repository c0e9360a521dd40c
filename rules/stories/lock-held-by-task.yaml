id: lock-held-by-task
title: A task kept its guest locked
rules: lock-held-by-task
sentences:
  - role: trigger
    text: "{lock.fields.user} had started a {lock.fields.task} task for {guests} at {lock.fields.began}."
    cite: lock
    link: had started
  - text:
      - {text: "That task waited for {lock.fields.storage} and kept the guest locked.", when: lock.fields.why=storage}
      - {text: "That task was interrupted before it could remove its lock.", when: lock.fields.why=interrupted}
      - "That task did not finish, and it held the lock of the guest while it waited."
    cite: lock
  - role: effect
    text: "{failure.at}, the guest could not be {lock.fields.refused} because of this lock."
    link: because of this lock
    covers: [lock-file-timeout, guest-locked, guest-start-failed, task-failed]
examples:
  - name: a VM ignores its shutdown
    files:
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmshutdown:100:ops@pve: 0
        UPID:alpha:00001100:00008000:69B3D010:qmstop:100:root@pam: 1 69B3D01A can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
    expect: {says: [ops@pve had started a shutdown task for VM 100, held the lock, could not be stopped]}
