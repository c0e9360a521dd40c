id: failed-restore
title: A restore failed after it had deleted the disks of its guest
rules: task-failed
facts: restore
when: [is_main, erased]
sentences:
  - role: trigger
    text:
      - "{failure.at}, {failure}[[{reason}]]."
      - "{failure}[[{reason}]]."
    link: failed
    topic: failure
  - text: "The log states: {error}."
    unless: because
    link: The log states
  - text: "The failed restore had already deleted the disks of {guests}.[[ The one that succeeded used another archive, {other_archive}.]]"
    cite: erased
    link: deleted the disks
examples:
  - name: the archive could not be unpacked
    files:
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001000:00002000:69B3CF10:vzshutdown:200:root@pam: 69B3CF20 OK
        UPID:alpha:00001100:00008000:69B3D010:vzrestore:200:root@pam: 69B3D011 unable to restore CT 200 - command 'tar xpf -' failed: exit code 2
        UPID:alpha:00001200:00009000:69B3D110:vzrestore:200:root@pam: 69B3D122 OK
    expect: {says: had already deleted the disks of CT 200, never: another archive}
  - name: the restore was refused before it began
    files:
      alpha/var/log/pve/tasks/index: |
        UPID:alpha:00001000:00002000:69B3CF10:vzshutdown:200:root@pam: 69B3CF20 OK
        UPID:alpha:00001100:00008000:69B3D010:vzrestore:200:root@pam: 69B3D011 unable to restore CT 200 - got timeout
        UPID:alpha:00001200:00009000:69B3D110:vzrestore:200:root@pam: 69B3D122 OK
    expect: {never: deleted the disks}
