id: raid-degraded
class: hardware_error
title: "{store.fields.kind} {store.fields.storage} on {node} reported {store.fields.how}"
summary: '{store.fields.kind} {store.fields.storage} on {node} reported {store.fields.how}[[, starting at {store.start}]][[ ({store.fields.devices})]][[: "{store.quote}"]].'
headline:
  subject: "{store.fields.kind} {store.fields.storage}[[ on {node}]]"
  says: "reported {store.fields.how}"
  since: "has reported {store.fields.how}"
  now: "has {store.fields.how}"
  recovered: "recovered"
  reason: "{store.fields.kind} {store.fields.storage}[[ on {elsewhere}]] reported {store.fields.how}"
phrases:
  store.fields.kind: {raid: RAID, btrfs: Btrfs}
  store.fields.how: {"": "a failed or missing disk (degraded)", errors: "disk errors"}
course: fault
kind: state
criticality: medium
severity_reason: "another disk failure could lose data"
confidence: 0.95
check: "Degraded RAID or Btrfs volumes"
component: raid
per: node
merge: 1h
find:
  - {as: store, state: storage.degraded, where: {kind: [raid, btrfs]}, on: same}
diagnose:
  - text: "Check which disk is missing and whether the array is rebuilding"
    on: "{node}"
    command: "cat /proc/mdstat; lsblk -o NAME,MODEL,SERIAL,SIZE"
    expect: "`[UU]` for a complete array. `[U_]` means that a disk is missing, and `recovery` means that a rebuild is in progress."
avoid:
  - text: "Do not unplug a disk until you have identified it by its serial number"
fix:
  - text: "Replace the failed disk. For hardware RAID, rebuild the array with the controller's management tool"
    aim: restore
    urgency: unprotected
why: |
  An array that has lost its redundancy does not survive another disk failure.
not_to_confuse:
  - "The routine monthly check of an array."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html
examples:
  - name: btrfs misses a disk
    files:
      alpha/btrfs.txt: |
        Label: 'data'  uuid: 00000000-1111-2222-3333-444444444444
        	Total devices 2 FS bytes used 1.20TiB
        	devid    1 size 2.73TiB used 1.31TiB path /dev/sda1
        	*** Some devices missing
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: btrfs counted errors
    files:
      alpha/stats.txt: |
        [/dev/sda1].write_io_errs    0
        [/dev/sda1].corruption_errs  14
        [/dev/sdb1].write_io_errs    0
        [/dev/sdb1].corruption_errs  0
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a disk of a mirror is out
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: md/raid1:md127: Disk failure on sdd1, disabling device.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the monthly check
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: md: data-check of RAID array md127
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
