id: lock-left-behind
title: A task left its lock on a guest
rules: lock-without-task
facts: stale_lock
when: lock.fields.guest
sentences:
  - text:
      - {text: "The configuration of {guests} still has an import lock, although no task holds it.", when: lock.fields.lock=import}
      - "The configuration of {guests} still has a {lock.fields.lock} lock, although no task holds it."
    at: failure
    link: no task holds it
  - text:
      - "The task that set it failed with “{lock.fields.error}”, and left the lock behind."
      - {text: "{interrupted.at}, a migration was interrupted.", when: lock.fields.lock=migrate}
      - "{interrupted.at}, a {interrupted} task was interrupted."
      - "A task removes its lock as its last step, so an interrupted task leaves the guest locked."
    replaces: cause
  - text: "The interrupted task left the lock behind."
    when: interrupted
    unless: lock.fields.error
  - role: effect
    text: "{start_refused.at}, a start of {guests} was refused because of this lock."
    link: was refused
examples:
  - name: an interrupted backup blocks the next start
    base: guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        lock: backup
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001100:00008000:69B3D010:qmstart:100:root@pam: 1 69B3D010 VM is locked (backup)
        UPID:alpha:00001000:00002000:69B3CF10:vzdump:100:root@pam: 1 69B3D000 interrupted by signal
    expect:
      says:
        - "VM 100 (web) still has a backup lock"
        - "was refused because of this lock"
