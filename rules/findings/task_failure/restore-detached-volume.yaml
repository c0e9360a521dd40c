id: restore-detached-volume
class: task_failure
title: "{guests}[[ on {node}]] was restored without {detached.fields.volumes}"
summary: "The restore of {guests}[[ on {node}]] at {detached.start} did not attach {detached.fields.volumes} again. A volume that does not belong to the ID of a guest is not deleted with that guest."
headline:
  subject: "{guests}"
  says: "was restored without {detached.fields.volumes}"
  consequence: "A volume that does not belong to the ID of a guest is only detached, and keeps its data."
check: {name: "Restores that left a volume detached", fallback: true}
course: event
criticality: medium
severity_reason: "a guest lacks a volume that it had before its restore"
confidence: 0.9
per: node
find:
  - {as: detached, state: guest.volume_detached, on: same}
guests: "{detached.fields.guest}"
why: |
  The deletion of a guest frees only the volumes that belong to its ID, so a LUN or a volume of another ID stays.
  A restore does not attach it again. For a VM, it turns the line of an excluded disk into a comment.
not_to_confuse:
  - "An excluded volume of the guest's own ID, which is deleted with it."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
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
    expect: {fires: true}
  - name: the disk belonged to the VM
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
        INFO: exclude disk 'scsi1' 'tank:vm-100-disk-1' (backup=no)
        INFO: Finished Backup of VM 100 (00:00:20)
        TASK OK
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
