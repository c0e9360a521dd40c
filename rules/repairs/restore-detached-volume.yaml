id: restore-detached-volume
rules: restore-detached-volume
stage: data
starts: included
goal: Attach {detached.fields.volumes} to {label} again if it is still needed.
goal_many: Attach the volumes that {subjects} had before their restores again, if they are still needed.
cautions:
  - Do not delete or format {detached.fields.volumes}. It looks unused, but can be the only copy of its data.
steps:
  - role: check
    text: Check that no guest or storage uses {item}.
    each: detached.words.names
    on: "{node}"
    command: grep -rF -- {item} /etc/pve/nodes/*/qemu-server /etc/pve/nodes/*/lxc /etc/pve/storage.cfg
    expect: No line is listed, other than comments and `unused` entries.
    otherwise: Stop, because the volume is in use. A second writer would corrupt it.
  - role: check
    text: Check in the content view of its storage that {detached.fields.volumes} still exists.
    expect: Each volume is listed.
    otherwise: Stop, and keep all backups and replicas of {guest}.
  - role: change
    text: >-
      Attach each volume to {guest} with `{tool} set {vmid}`, and the options in the configuration of its last backup before the restore (Storage > Backups > Show Configuration).
      Use a free key, or first save any new data of the volume that has that key now.
      In a container, also use a free path, because a mount point hides the data that is already there.
  - role: verify
    text: Check the data of each volume inside {guest}.
    expect: It is that from before the restore.
    otherwise: Keep all volumes and backups, and collect again.
examples:
  - name: the backup excluded a LUN
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:qmshutdown:100:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:qmshutdown:100:ada@pve: OK
        Mar 14 02:09:40 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C364:0052AC10:69B4C364:qmdestroy:100:ada@pve:
        Mar 14 02:09:42 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C364:0052AC10:69B4C364:qmdestroy:100:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:qmrestore:100:ada@pve:
        Mar 14 02:15:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:qmrestore:100:ada@pve: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      "alpha/var/log/pve/tasks/C/UPID:alpha:0000C33C:00529C70:69B4C33C:vzdump:100:ada@pve:": |
        INFO: starting new backup job: vzdump 100 --storage local --mode stop
        INFO: Starting Backup of VM 100 (qemu)
        INFO: Backup started at 2026-03-14 02:09:00
        INFO: status = stopped
        INFO: exclude disk 'scsi1' 'san:0.0.1.scsi-3600140512' (backup=no)
        INFO: Finished Backup of VM 100 (00:00:20)
        TASK OK
    expect: {commands: ["grep -rF -- san:0.0.1.scsi-3600140512", /etc/pve/storage.cfg], says: [qm set 100]}
