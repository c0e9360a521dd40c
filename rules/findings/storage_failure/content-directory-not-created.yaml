id: content-directory-not-created
class: storage_failure
title: "Storage[[ {failed.fields.storage}]] could not be activated[[ on {node}]]"
summary: "{node} could not activate storage[[ {failed.fields.storage}]][[, first at {failed.start}]]. The directory {failed.fields.dir} could not be created: “{failed.fields.reason}”."
headline:
  subject: "Storage[[ {failed.fields.storage}]]"
  says: "could not be activated"
  since: "has failed to activate"
  now: "cannot be activated"
  nodes_after: on
  because: "{failed.fields.dir} could not be created ({failed.fields.reason})"
  reason: "storage[[ {failed.fields.storage}]] could not be activated"
check: "Content directories of storages"
course: fault
intermittent: true
criticality: medium
severity_reason: "guest starts, backups and other tasks cannot use an inactive storage"
confidence: 0.95
per: node
merge: 10m
find:
  - {as: failed, event: storage.content_directory_failed, on: same}
storages: "{failed.fields.storage}"
diagnose:
  - text: "Check that the storage is active and mounted read-write"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status; findmnt"
    expect: "the storage is `active`, and its mount has the option `rw`."
avoid: []
fix:
  - text: "Allow root on {node} to write to the share, for example with `no_root_squash` in an NFS export, or create {failed.fields.dir} on the server"
    aim: restore
    where: {reason: {contains: denied}}
    while: lasting
  - text: "Check why the file system of {failed.fields.dir} is read-only, in the export on the server and in the kernel log of {node}"
    aim: restore
    where: {reason: {contains: read-only}}
    while: lasting
  - text: "Remove the content types that the storage does not need (Datacenter > Storage), or set `create-subdirs 0` if it is meant to be read-only"
    aim: restore
    while: lasting
why: |
  Proxmox VE creates a directory for each content type when it activates a file-based storage. If one of them cannot be
  created, the whole storage stays inactive. Guests that are already running keep their open disks.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: the export maps root to nobody
    lines:
      alpha: |
        Mar 14 02:13:00 alpha pvestatd[1820]: failed to create content directory '/mnt/pve/nas1/dump' for content 'backup' - Permission denied - ensure that you have read and write access to your storage!
        Mar 14 02:13:10 alpha pvestatd[1820]: failed to create content directory '/mnt/pve/nas1/dump' for content 'backup' - Permission denied - ensure that you have read and write access to your storage!
        Mar 14 02:13:20 alpha pvestatd[1820]: failed to create content directory '/mnt/pve/nas1/dump' for content 'backup' - Permission denied - ensure that you have read and write access to your storage!
    expect: {fires: {nodes: [alpha]}}
  - name: a read-only directory before version 9
    lines:
      alpha: |
        Mar 14 02:13:00 alpha pvestatd[1820]: mkdir /srv/iso/images: Read-only file system at /usr/share/perl5/PVE/Storage/Plugin.pm line 1389.
        Mar 14 02:13:10 alpha pvestatd[1820]: mkdir /srv/iso/images: Read-only file system at /usr/share/perl5/PVE/Storage/Plugin.pm line 1389.
        Mar 14 02:13:20 alpha pvestatd[1820]: mkdir /srv/iso/images: Read-only file system at /usr/share/perl5/PVE/Storage/Plugin.pm line 1389.
    expect: {fires: {nodes: [alpha]}}
  - name: the share is full
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: failed to create content directory '/mnt/pve/nas1/dump' for content 'backup' - No space left on device
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:25:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
