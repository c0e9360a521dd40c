id: share-full
class: storage_failure
title: "Storage {store.fields.storage}[[ on {node}]] ran out of space"
summary: "Storage {store.fields.storage}[[ on {node}]] had little or no free space, inodes or quota left[[ (detected at {store.start})]].[[ Guests with disks on this storage: {store.fields.lying}.]]"
course: fault
headline:
  subject: "Storage {store.fields.storage}"
  says: "ran out of space"
  since: "has run out of space at least once"
  now: "is full"
  nodes_after: on
  reason: "storage {store.fields.storage} ran out of space"
impact: {effect: unknown, text: "Disk on the full storage"}
check:
  name: "Full storages"
  outputs: [pvesm_status]
  denied_by_errors: [full]
criticality: low
severity_reason: "writes to this storage can fail, but no guest disk is known to be on it"
criticality_when:
  - {to: medium, because: "the storage is used or configured for guest disks", when: {state: storage.full, where: {holds: guests, storage: "{store.fields.storage}"}, on: same}}
confidence: 0.85
confidence_when:
  - {add: 0.12, because: "the collected usage shows no available space", when: {state: storage.full, where: {source: dump, storage: "{store.fields.storage}"}, on: same}}
per: node
merge: 1h
find:
  - {as: store, state: storage.full, where: {how: {not: full}}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check the free space and inodes on the storage"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status; timeout -k 5 20 df -i"
    where: {kind: {not: [zfs, zfspool]}}
avoid: []
fix: []
why: |
  Backups to a full storage fail, and pvestatd cannot create the directories of the storage.
not_to_confuse:
  - "A full root file system on the node."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: mkdir below /mnt/pve
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: mkdir /mnt/pve/nas/template: No space left on device at /usr/share/perl5/PVE/Storage/Plugin.pm line 1323.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: pvesm status shows no free byte below a hundred per cent
    files:
      alpha/pvesm-status.txt: |
        Name             Type     Status           Total            Used       Available        %
        usb-disk          dir     active       900000000       899900000               0   99.99%
        local-zfs     zfspool     active       100000000        50000000        50000000   50.00%
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: df shows a full share, and an image that always is
    files:
      alpha/df.txt: |
        Filesystem            Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root   94G   20G   70G  23% /
        nas:/backup           7.3T  7.3T     0 100% /mnt/pve/nas
        /dev/loop0             56M   56M     0 100% /snap/core/1
        nas:/archive           40T   40T  290G 100% /mnt/pve/archive
        //nas2/dump            40T   40T  1.2M 100% /mnt/pve/dump
    expect: {fires: {nodes: [alpha], count: 2}}
  - name: a full ZFS pool is one finding for all of its datasets
    files:
      alpha/df.txt: |
        Filesystem            Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root   94G   20G   70G  23% /
        vault                 128K  128K     0 100% /vault
        vault/media           900G  900G     0 100% /vault/media
        vault/exports          20G   20G     0 100% /srv/exports
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a volume group that is given out whole
    files:
      alpha/pvesm-status.txt: |
        Name             Type     Status           Total            Used       Available        %
        san               lvm     active       900000000       900000000               0  100.00%
        local-zfs     zfspool     active       100000000        50000000        50000000   50.00%
    expect: {fires: false}
  - name: the node's own disk
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: unable to write /var/lib/pve-manager/x: No space left on device
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
