id: restore-may-have-lost-volume
class: service_failure
title: "The restore of {guests}[[ on {node}]] possibly did not bring back {loss.fields.volumes}"
summary: "{guests} was restored[[ on {node}]] at {loss.start}, from a backup that possibly lacks {loss.fields.volumes}. {loss.fields.type}."
phrases:
  loss.fields.type:
    vzrestore: "A restore deletes the volumes of a container, and brings back only the data in its backup"
    qmrestore: "The deletion of the VM before the restore also removed its disks"
headline:
  subject: "{guests}"
  says: "possibly lost the data of {loss.fields.volumes} in a restore"
  because: "the backups did not always include that data"
  consequence: "{loss.fields.type}."
check: {name: "Restores of containers with mount points that have no backup", fallback: true}
course: event
criticality: high
severity_reason: "a restore deletes the volumes that its backup does not have"
confidence: 0.8
per: node
find:
  - {as: loss, state: guest.partly_restored, where: {shown_by: configuration}, on: same}
guests: "{loss.fields.guest}"
prevent:
  - text: "Enable the Backup option of {loss.fields.volumes} of {guests}, and restore backups under a new ID"
why: |
  A backup has only the mount points with `backup=1`, and a restore over a container deletes all of its volumes.
  Without the log of the restored backup, only the configuration or the log of another backup suggests which were excluded.
not_to_confuse:
  - "A mount point that was added or excluded after the restore."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: a mount point has no backup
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
      alpha/etc/pve/nodes/alpha/lxc/200.conf: |
        rootfs: tank:subvol-200-disk-2,size=8G
        mp1: tank:subvol-200-disk-3,mp=/var/mail,size=50G
    expect: {fires: true}
  - name: the mount point is backed up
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
      alpha/etc/pve/nodes/alpha/lxc/200.conf: |
        rootfs: tank:subvol-200-disk-2,size=8G
        mp1: tank:subvol-200-disk-3,mp=/var/mail,backup=1,size=50G
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
