id: restore-erased-configuration
class: task_failure
title: "A failed restore deleted the configuration of {guests}[[ on {node}]]"
summary: "A restore over {guests}[[ on {node}]] failed at {loss.start}, when it allocated the new volumes. It deleted the configuration, but left the previous volumes[[ ({loss.fields.volumes})]]. They can be the only copy of the current data."
headline:
  subject: "{guests}"
  says: "went down"
  since: "has been down"
  since_many: "have been down"
  now: "is down"
  now_many: "are down"
  recovered: "started again"
  because: "a failed restore deleted its configuration"
  because_many: "failed restores deleted their configurations"
  reason: "a failed restore had deleted the configuration of {guests}"
  consequence: "The previous volumes[[ ({loss.fields.volumes})]] now belong to no guest, and can be the only copy of the current data."
check: {name: "Restores that left a container without its configuration", fallback: true}
course: outage
impact: {effect: down, text: "Configuration deleted"}
criticality: high
severity_reason: "a container no longer exists, and its data looks like unused volumes"
confidence: 0.9
per: node
breaks: "running:{guest}"
find:
  - {as: loss, state: guest.unconfigured, on: same}
guests: "{loss.fields.guest}"
prevent:
  - text: "Restore backups under a new ID, and remove the old guest only after the restored one works"
why: |
  A restore over an existing container allocates the new volumes before it deletes the old ones, so it needs space for both.
  If the allocation fails, it deletes the configuration and leaves the old volumes.
not_to_confuse:
  - "A restore that fails while it copies the data, which has already deleted the old volumes."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: the pool has no space for a second volume
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve:
        Mar 14 02:10:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve: unable to restore CT 200 - zfs error: cannot create 'tank/subvol-200-disk-1': out of space
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: true}
  - name: the restore was refused in its first checks
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve:
        Mar 14 02:10:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve: unable to restore CT 200 - storage 'tank' does not support container directories
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
