id: restore-lost-volume
class: task_failure
title: "The restore of {guests}[[ on {node}]] did not bring back {loss.fields.volumes}"
summary: "{guests} was restored from a backup[[ on {node}]] at {loss.start}. That backup had excluded {loss.fields.volumes}. {loss.fields.type}."
phrases:
  loss.fields.type:
    vzrestore: "A restore replaces each excluded mount point with an empty volume"
    qmrestore: "The deletion of the VM before the restore also removed each excluded disk"
headline:
  subject: "{guests}"
  says: "lost the data of {loss.fields.volumes} in a restore"
  because: "the backup had excluded that data"
  because_many: "the backups had excluded that data"
  consequence: "{loss.fields.type}."
check: {name: "Restores that lost volumes without a backup", fallback: true}
course: event
impact: {effect: data_lost, text: "Excluded volume not restored", harm: damages_data}
criticality: high
severity_reason: "a volume of a guest was deleted, and its backup does not have it"
confidence: 0.95
per: node
find:
  - {as: loss, state: guest.partly_restored, where: {shown_by: log}, on: same}
guests: "{loss.fields.guest}"
prevent:
  - text: "Enable the Backup option of {loss.fields.volumes} of {guests}, and restore backups under a new ID"
why: |
  A backup has only the mount points with `backup=1`, and no disks with `backup=0`. A restore over a container deletes
  all of its volumes, as does the deletion of any guest. Only the log of the restored backup shows what that has.
not_to_confuse:
  - "A bind mount, whose data stays on the host."
  - "A LUN or a volume of another ID, which is only detached."
  - "A restore over a VM, which keeps an excluded disk as an unused one."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: the backup excluded a volume
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve:
        Mar 14 02:15:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      "alpha/var/log/pve/tasks/8/UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve:": |
        restoring 'local:backup/vzdump-lxc-200-2026_03_14-02_09_00.tar.zst' now..
        TASK OK
      "alpha/var/log/pve/tasks/C/UPID:alpha:0000C33C:00529C70:69B4C33C:vzdump:200:ada@pve:": |
        INFO: starting new backup job: vzdump 200 --storage local --mode stop
        INFO: Starting Backup of VM 200 (lxc)
        INFO: Backup started at 2026-03-14 02:09:00
        INFO: status = stopped
        INFO: excluding volume mount point mp1 ('/var/mail') from backup (disabled)
        INFO: Finished Backup of VM 200 (00:00:20)
        TASK OK
    expect: {fires: true}
  - name: the backup excluded a bind mount
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve:
        Mar 14 02:15:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      "alpha/var/log/pve/tasks/8/UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve:": |
        restoring 'local:backup/vzdump-lxc-200-2026_03_14-02_09_00.tar.zst' now..
        TASK OK
      "alpha/var/log/pve/tasks/C/UPID:alpha:0000C33C:00529C70:69B4C33C:vzdump:200:ada@pve:": |
        INFO: starting new backup job: vzdump 200 --storage local --mode stop
        INFO: Starting Backup of VM 200 (lxc)
        INFO: Backup started at 2026-03-14 02:09:00
        INFO: status = stopped
        INFO: excluding bind mount point mp1 ('/var/mail') from backup (not a volume)
        INFO: Finished Backup of VM 200 (00:00:20)
        TASK OK
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
