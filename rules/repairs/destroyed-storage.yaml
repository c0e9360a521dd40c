id: destroyed-storage
rules: destroyed-storage
answers: [storage-offline, pool-missing, guest-start-failed, requirement-unmet]
subject: "{loss.fields.storage} {node}"
stage: storage
goal: Recover the data of storage {loss.fields.storage} on {node}, or retire that storage.
goal_when:
  - text: Start {replicated} from {replicated:its replica|their replicas}, unless the pool of storage {loss.fields.storage} on {node} can still be imported.
    when: replicated
cautions:
  - Do not reuse the disks of storage {loss.fields.storage} while you still need its data, because that rules out a recovery.
tested: {extent: none, limits: "No storage has been destroyed in the lab."}
steps:
  - role: protect
    text: Mark the backups of the guests on this storage as protected (Storage > Backups > Change Protection), so that no job prunes them.
    when: loss.fields.guests
  - role: check
    text: Check whether the pool can still be imported.
    when: loss.fields.type=zfsremove
    on: "{node}"
    command: timeout -k 5 60 zpool import -D
    expect: Pool {loss.fields.name} is not listed.
    otherwise: If you need its data, import it with the option `-D`, and stop, because its guests can then start as before. Only if you do not, leave it, and continue.
  - role: check
    text: Check whether the file system of the directory still exists.
    when: loss.fields.type=dirremove
    on: "{node}"
    command: lsblk -f
    expect: Its disk has no file system.
    otherwise: If you need its data, mount it at /mnt/pve/{loss.fields.name}, add it to /etc/fstab, and stop. Only if you do not, leave it, and continue.
  - {include: start-on-replica, each: replicas}
  - {include: mind-replica, each: to_restore}
  - role: change
    each: to_restore
    text: Restore {every_guest} to another storage. Use new IDs, so that any disks on other storages are kept.
  - role: change
    text: Retire storage {loss.fields.storage} on {node}, unless you create it again. If it is still listed under Datacenter > Storage, take {node} out of its nodes, or disable it if no other node has it.
    last: true
examples:
  - name: a start misses the thin pool
    files:
      alpha/etc/pve/storage.cfg: |
        lvmthin: fast
                vgname ssd
                thinpool data
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 1024
        scsi0: fast:vm-100-disk-0,size=8G
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:lvmthinremove:ssd-data:ada@pve:
        Mar 14 02:10:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:lvmthinremove:ssd-data:ada@pve: OK
        Mar 14 02:20:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C5D0:00539E40:69B4C5D0:qmstart:100:ada@pve:
        Mar 14 02:20:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C5D0:00539E40:69B4C5D0:qmstart:100:ada@pve: no such logical volume ssd/data
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [protected, new ID], never: [qm start 100]}
