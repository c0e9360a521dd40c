id: restore-erased-guest
class: task_failure
title: "An incomplete restore deleted the disks of {guests}[[ on {node}]]"
summary: "A restore over {guests}[[ on {node}]] {loss.fields.outcome} at {loss.start}, after it had deleted the previous disks. {loss.fields.type}."
phrases:
  loss.fields.outcome: {aborted: "was aborted", "*": "failed"}
  loss.fields.type:
    vzrestore: "The container no longer exists, and has to be restored from a backup"
    qmrestore: "The VM has also lost its settings, and has to be restored from a backup"
    live: "The new disks are incomplete, and what the VM wrote during the live restore is likely lost"
headline:
  subject: "{guests}"
  says: "went down"
  since: "has been down"
  since_many: "have been down"
  now: "is down"
  now_many: "are down"
  recovered: "started again"
  because: "a restore deleted its disks and then {loss.fields.outcome}"
  because_many: "restores deleted their disks and did not finish"
  reason: "a restore had deleted the disks of {guests}"
  consequence: "{loss.fields.type}."
check: {name: "Restores that left a guest without its disks", fallback: true}
course: outage
impact: {effect: down, text: "Disks deleted", harm: damages_data}
criticality: high
severity_reason: "the disks of a guest were deleted and not replaced"
confidence: 0.95
per: node
breaks: "running:{guest}"
find:
  - {as: loss, state: guest.erased, on: same}
guests: "{loss.fields.guest}"
prevent:
  - text: "Restore backups under a new ID, and remove the old guest only after the restored one works"
why: |
  A restore over an existing guest deletes the disks that it replaces before it reads their data from the backup.
  After an error or an abort, it also deletes the new disks.
not_to_confuse:
  - "A restore that fails in its first checks or under an unused ID, which deletes nothing."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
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
    expect: {fires: true}
  - name: the ID was unused
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve:
        Mar 14 02:15:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve: unable to restore CT 200 - command 'tar xpf - --zstd -C /var/lib/lxc/200/rootfs' failed: exit code 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
