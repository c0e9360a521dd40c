id: leftover-failed-rollback
stage: leftovers
goal: Check the data of {label}, because it was started after its rollback had failed at {at}.
goal_many: Check the data of {subjects}, because they were started after their rollbacks had failed.
cautions:
  - Do not delete any snapshot or backup of {every_guest} before this check. A failed rollback can leave some disks reverted and others not.
steps:
  - role: check
    text: Log in to {guest}, and compare the newest data on each of its disks.
    expect: All disks have the data of the same time, which is either that of the snapshot or that of the stop before the rollback.
    otherwise: Back up the guest without pruning older backups (`--remove 0`). Only then repeat the rollback or restore a backup, because both discard what it has written since its start.
examples:
  - name: the guest is unlocked and started
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "name: files\nonboot: 1\n"
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:00001100:000BE618:69B4C120:qmstart:103:ops@pve:
        Mar 14 02:00:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:00001100:000BE618:69B4C120:qmstart:103:ops@pve: OK
        Mar 14 02:09:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmrollback:103:ops@pve:
        Mar 14 02:10:00 alpha systemd[1]: 103.scope: Deactivated successfully.
        Mar 14 02:10:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmrollback:103:ops@pve: received interrupt
        Mar 14 02:11:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:00001300:000BE618:69B4C3B4:qmstart:103:ops@pve:
        Mar 14 02:11:01 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:00001300:000BE618:69B4C3B4:qmstart:103:ops@pve: VM is locked (rollback)
        Mar 14 02:13:10 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4C436:qmstart:103:ops@pve:
        Mar 14 02:13:12 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4C436:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {says: [after its rollback had failed]}
  - name: the rollback is refused before it writes
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "name: files\nonboot: 1\n"
    lines:
      alpha: |
        Mar 14 02:09:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmrollback:103:ops@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmrollback:103:ops@pve: can't rollback, 'old' is not most recent snapshot on 'tank:vm-103-disk-0'
        Mar 14 02:13:10 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4C436:qmstart:103:ops@pve:
        Mar 14 02:13:12 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4C436:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {repair: false}
