id: restore-erased-guest
rules: restore-erased-guest
answers: [task-failed, guest-start-failed]
stage: data
starts: included
goal: Protect the backups of {label}, and restore one of them.
goal_many: Protect the backups of {subjects}, and restore these guests.
cautions:
  - Do not delete any backup, replica or remaining volume of {every_guest}, because it may be the last copy of the data.
  - Do not start {every_guest}, because the disks are missing or incomplete.
forbids: ["{tool} start {vmid}"]
steps:
  - role: protect
    text: Mark the backups of {every_guest} as protected (Storage > Backups > Change Protection), so that no job prunes them.
  - role: change
    text: Restore {every_guest} under a new ID. If the log of the failed task shows a damaged backup, choose an older one.
  - role: verify
    text: Start the restored guest, and check its data.
    expect: It runs, and has the data of that backup.
examples:
  - name: the archive is truncated
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve:
        Mar 14 02:15:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve: unable to restore CT 200 - command 'tar xpf - --zstd -C /var/lib/lxc/200/rootfs' failed: exit code 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [protected, new ID], never: [pct start 200]}
