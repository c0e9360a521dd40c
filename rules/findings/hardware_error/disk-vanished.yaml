id: disk-vanished
class: hardware_error
title: "Disk {disk.fields.dev} on {node} disappeared"
summary: 'The kernel of {node} lost disk {disk.fields.dev}[[ at {disk.start}]][[: "{disk.quote}"]]. The disk may have been removed, or its cable, slot or power may have failed.'
headline:
  subject: "Disk {disk.fields.dev}[[ on {node}]]"
  says: "disappeared"
  since: "has disappeared at least once"
  now: "is missing or unstable"
  reason: "disk {disk.fields.dev}[[ on {elsewhere}]] disappeared"
course: fault
intermittent: true
criticality: high
severity_reason: "a missing disk can cost redundancy or data"
confidence: 0.9
check: "Disappearing disks"
per: node
merge: 1h
find:
  - {as: disk, state: disk.failing, where: {remote: "", transport: "", phase: "", together: "", lost: "yes"}, on: same}
diagnose:
  - text: "List the disks on {node} with their serial numbers"
    on: "{node}"
    command: "lsblk -o NAME,SIZE,MODEL,SERIAL"
    expect: "all disks are listed, possibly under new names. A missing disk was removed or has lost its connection or power."
avoid:
  - text: "Do not discard the disk unless its SMART data (`smartctl -x`) shows a fault"
fix:
  - text: "If the disk was not removed intentionally, reconnect it or change its cable or slot, and check that it rejoins its pool"
    aim: restore
    follows_check: true
why: |
  A failing disk usually logs errors and resets first. A disk that disappears without them was often unplugged,
  possibly by mistake, or lost its connection.
not_to_confuse:
  - "A planned replacement, where the disk is removed from its pool before it is unplugged."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_zfs
examples:
  - name: a disk is pulled while its pool uses it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: sd 3:0:0:0: [sdf] Synchronize Cache(10) failed: Result: hostbyte=DID_BAD_TARGET driverbyte=DRIVER_OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the kernel gives a disk up after its errors
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:12:07 alpha kernel: ata4.00: failed command: READ FPDMA QUEUED
        Mar 14 02:13:07 alpha kernel: ata4.00: disable device
        Mar 14 02:13:07 alpha kernel: sd 3:0:0:0: [sdf] Synchronize Cache(10) failed: Result: hostbyte=DID_BAD_TARGET driverbyte=DRIVER_OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a disk that somebody had taken out of its pool is pulled
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:31 alpha zed[20110]: eid=52 class=statechange pool='tank' vdev=sdc1 vdev_state=OFFLINE
        Mar 14 02:08:46 alpha kernel: sd 2:0:0:0: [sdc] Synchronize Cache(10) failed: Result: hostbyte=DID_BAD_TARGET driverbyte=DRIVER_OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
