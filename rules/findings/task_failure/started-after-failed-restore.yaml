id: started-after-failed-restore
class: task_failure
title: "{guests}[[ on {node}]] was started after a failed {loss.fields.type} had {loss.fields.disks}"
summary: "The {loss.fields.type} of {guests}[[ on {node}]] failed at {loss.start}, and {loss.fields.disks}. The VM was started afterward, which does not bring back the missing data."
phrases:
  loss.fields.type: {qmcreate: "import", "*": "restore"}
  loss.fields.disks: {incomplete: "left its disks incomplete", deleted: "deleted its disks"}
headline:
  subject: "{guests}"
  says: "lost data in a failed {loss.fields.type}"
  since: "has been missing data due to a failed {loss.fields.type}"
  since_many: "have been missing data due to a failed {loss.fields.type}"
  now: "is missing data due to a failed {loss.fields.type}"
  now_many: "are missing data due to a failed {loss.fields.type}"
  reason: "a failed {loss.fields.type} had left {guests} without complete disks"
  consequence: "The failed {loss.fields.type} {loss.fields.disks}, and a start does not bring back the missing data."
check: {name: "VMs that were started after a failed restore", fallback: true}
course: fault
impact: {effect: data_lost, text: "Disks not restored", harm: damages_data}
criticality: high
severity_reason: "a VM was started without its complete disks"
confidence: 0.95
per: node
find:
  - {as: loss, state: guest.started_unrestored, on: same}
guests: "{loss.fields.guest}"
prevent:
  - text: "Restore backups under a new ID, and remove the old guest only after the restored one works"
why: |
  A failed live restore keeps its partly filled disks, and HA starts the VM again. Any other restore over a VM
  leaves a configuration with 128 MiB of memory and none of the restored disks, which can be started too.
not_to_confuse:
  - "A restore that fails in its first checks, which leaves the VM as it was."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: a live restore broke off
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:qmshutdown:100:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:qmshutdown:100:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:qmrestore:100:ada@pve:
        Mar 14 02:15:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:qmrestore:100:ada@pve: live-restore failed
        Mar 14 02:16:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C4E0:00534080:69B4C4E0:qmstart:100:ada@pve:
        Mar 14 02:16:03 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C4E0:00534080:69B4C4E0:qmstart:100:ada@pve: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: true}
  - name: the restore was refused in its first checks
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:qmshutdown:100:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:qmshutdown:100:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:qmrestore:100:ada@pve:
        Mar 14 02:15:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:qmrestore:100:ada@pve: storage 'pbs' is not online
        Mar 14 02:16:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C4E0:00534080:69B4C4E0:qmstart:100:ada@pve:
        Mar 14 02:16:03 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C4E0:00534080:69B4C4E0:qmstart:100:ada@pve: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
