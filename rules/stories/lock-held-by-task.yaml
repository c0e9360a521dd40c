id: lock-held-by-task
title: A task kept its guest locked
rules: lock-held-by-task
facts: stale_lock
sentences:
  - text:
      - {text: "The {lock.fields.task} task waited for {lock.fields.storage} and kept the guest locked.", when: lock.fields.why=storage}
      - "{holder_failed.at}, the {lock.fields.task} task failed with “{lock.fields.error}”, and left its lock behind."
      - {text: "The {lock.fields.task} task failed with “{lock.fields.error}”, and left its lock behind.", when: lock.fields.why=failed}
      - "The {lock.fields.task} task held the lock of the guest while it waited."
    unless: lock.fields.why=interrupted
    cite: lock
  - text: "The {lock.fields.task} task was interrupted before it could remove its lock."
    when: lock.fields.why=interrupted
    cite: lock
    topic: failure
  - role: effect
    text:
      - "Between {lock.fields.period}, {guests} could not be {lock.fields.refused} because of the lock."
      - "{failure.at}, {guests} could not be {lock.fields.refused} because of the lock."
    at: lock
    replaces: consequence
    link: because of the lock
    covers: [lock-file-timeout, guest-locked, guest-start-failed, task-failed]
  - role: recovery
    text: "{lock.end.at}, the {lock.fields.task} task ended and released its lock, because the guest had been stopped."
    when: lock.fields.released_by=stop
    cite: lock
    topic: explanation
examples:
  - name: the removal of a snapshot failed
    files:
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001000:00002000:69B3CF10:vzdelsnapshot:200:root@pam: 69B3CF20 zfs error: cannot destroy 'tank/subvol-200-disk-0@a': dataset is busy
        UPID:alpha:00001100:00008000:69B3D010:vzstart:200:root@pam: 69B3D011 CT is locked (snapshot-delete)
        UPID:alpha:00001200:00070000:69B3E010:vzstart:200:root@pam: 69B3E012 OK
    expect: {says: [", the snapshot-delete task failed", "dataset is busy”, and left its lock behind"], never: interrupted}
  - name: a VM ignores its shutdown
    files:
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmshutdown:100:ops@pve: 0
        UPID:alpha:00001100:00008000:69B3D010:qmstop:100:root@pam: 1 69B3D01A can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
    expect: {says: [held the lock, could not be stopped, tried to stop VM 100]}
