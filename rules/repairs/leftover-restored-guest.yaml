id: leftover-restored-guest
stage: leftovers
goal: Check {label} for missing data, because it was restored from a backup at {at}, which discarded any newer changes.
goal_many: Check {subjects} for missing data, because the restores discarded any changes since their backups.
steps:
  - role: check
    text: Log in to {guest}, and check its newest data, such as email, transactions or log entries.
    expect: Nothing is missing from the time between the backup and the outage.
    otherwise: Inform its users of the missing period, and keep any newer backup or replica.
examples:
  - name: restored after a failed start
    base: repaired-start
    files:
      alpha/var/log/daemon.log: |
        Mar 14 02:12:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000137F:000C43D8:69B4C3F0:qmrestore:100:root@pam:
        Mar 14 02:12:30 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000137F:000C43D8:69B4C3F0:qmrestore:100:root@pam: OK
    expect: {says: [newest data]}
  - name: another guest was restored at that time
    base: repaired-start
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/102.conf: "name: test\nmemory: 512\n"
      alpha/var/log/daemon.log: |
        Mar 14 02:12:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000137F:000C43D8:69B4C3F0:qmrestore:102:root@pam:
        Mar 14 02:12:30 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000137F:000C43D8:69B4C3F0:qmrestore:102:root@pam: OK
    expect: {repair: false}
  - name: the restore failed
    base: repaired-start
    files:
      alpha/var/log/daemon.log: |
        Mar 14 02:12:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000137F:000C43D8:69B4C3F0:qmrestore:100:root@pam:
        Mar 14 02:12:02 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000137F:000C43D8:69B4C3F0:qmrestore:100:root@pam: interrupted by signal
    expect: {repair: false}
