id: destroyed-storage
class: storage_failure
title: "A task destroyed storage {loss.fields.storage}[[ on {node}]]"
summary: "{loss.fields.actor} destroyed {loss.fields.type} {loss.fields.name}[[ on {node}]] at {loss.start}, and the next use of storage {loss.fields.storage} failed.[[ Guests with disks on this storage: {loss.fields.guests}.]]"
phrases:
  loss.fields.type:
    dirremove: the mount of directory
    lvmremove: volume group
    lvmthinremove: thin pool
    zfsremove: ZFS pool
    cephdestroypool: Ceph pool
    cephdestroyfs: CephFS
headline:
  subject: "Storage {loss.fields.storage}"
  says: "was unavailable"
  since: "has been unavailable"
  now: "is unavailable"
  recovered: "was available again"
  nodes_after: on
  because: "{loss.fields.actor} destroyed {loss.fields.type} {loss.fields.name}"
  reason: "{loss.fields.actor} had destroyed {loss.fields.type} {loss.fields.name}"
  consequence: "[[It held disks of {guests}.]]"
  weight: 10
check: {name: "Storages that a task destroyed while they were in use", fallback: true}
course: outage
impact: {effect: data_lost, text: "Disk on the destroyed storage"}
criticality: high
severity_reason: "guests had disks on the storage"
criticality_when:
  - {to: low, because: "no known guest has a disk on it", when: {state: storage.destroyed, where: {guests: "", storage: "{loss.fields.storage}"}, on: same}}
confidence: 0.95
per: node
find:
  - {as: loss, state: storage.destroyed, on: same}
guests: "{loss.fields.erased_guests}"
storages: "{loss.fields.storage}"
why: |
  Destroy, in the Disks panel of a node, does not look for guests that use the storage. It deletes a pool or volume group with
  all volumes. A directory loses its mount unit, and loses its data only if “Cleanup Disks” is selected.
not_to_confuse:
  - "The removal of an entry from storage.cfg, which leaves the data in place."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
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
    expect: {fires: true}
  - name: another pool was destroyed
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
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:lvmthinremove:ssd-old:ada@pve:
        Mar 14 02:10:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:lvmthinremove:ssd-old:ada@pve: OK
        Mar 14 02:20:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C5D0:00539E40:69B4C5D0:qmstart:100:ada@pve:
        Mar 14 02:20:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C5D0:00539E40:69B4C5D0:qmstart:100:ada@pve: no such logical volume ssd/data
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
