id: disk-errors
class: hardware_error
title: "Disk {disk.fields.dev} on {node} had I/O errors"
summary: '{node} logged errors for disk {disk.fields.dev}[[, starting at {disk.start}]][[: "{disk.quote}"]].[[ The disk belongs to ZFS pool {disk.fields.pool}.]][[ Its name in that pool is {disk.fields.zfs_name}.]][[ Ceph uses the disk for {disk.fields.osds}.]][[ The disk holds {disk.fields.storages}.]][[ SMART warnings for a disk of this name date back to {smart.start}.]]'
headline:
  subject: "Disk {disk.fields.dev}[[ ({disk.fields.storages})]][[ ({disk.fields.osds})]][[ of ZFS pool {disk.fields.pool}]][[ on {node}]]"
  says: "had I/O errors"
  since: "has had I/O errors"
  now: "has I/O errors"
  reason: "disk {disk.fields.dev}[[ ({disk.fields.osds})]][[ on {elsewhere}]] had I/O errors"
  lead: "[[A USB device had just disconnected from {usb.node}.]][[The kernel suspected a faulty power-saving mode of {sleep.fields.dev}.]]"
course: fault
intermittent: true
criticality: high
severity_reason: "I/O errors can lose data and often precede a disk failure"
confidence: 0.9
confidence_when:
  - {add: -0.15, because: "the error was isolated", when: {all: [{state: disk.failing, where: {dev: "{disk.fields.dev}", count: {below: 2}}, on: same, between: [disk.start, disk.start]}]}}
check:
  name: "Disk I/O errors"
  denied_by_errors: [io_error]
per: node
merge: 1h
find:
  - {as: disk, state: disk.failing, where: {remote: "", transport: "", phase: "", together: "", lost: ""}, on: same}
  - {as: smart, state: disk.unhealthy, where: {dev: "{disk.fields.dev}", how: [failing, sectors, damaged, self_test, errors]}, on: same, between: [disk.start - 30d, disk.start - 1m], optional: true}
  - {as: media, state: disk.unhealthy, where: {dev: "{disk.fields.dev}", how: [failing, sectors], closed_by: {not: back}}, on: same, between: [disk.start, disk.start + 1d], optional: true}
  - {as: usb, event: hardware.usb_gone, on: same, between: [disk.start - 2s, disk.start], optional: true}
  - {as: sleep, event: storage.nvme_asleep, where: {dev: "{disk.fields.dev}"}, on: same, between: [disk.start - 1m, disk.start + 1m], optional: true}
guests: "{disk.fields.guests}"
impact: {effect: unknown, text: "Stored on the disk that had errors"}
diagnose:
  - text: "Check the state and the redundancy of pool {disk.fields.pool}"
    on: "{node}"
    command: "timeout -k 5 20 zpool status -v {disk.fields.pool}"
    where: {path: {not: ""}, pool: {not: ""}}
    expect: "the disk is part of a mirror or RAIDZ whose other disks are `ONLINE`, and there are no known data errors."
  - text: "Check the SMART data of disk {disk.fields.dev}"
    on: "{node}"
    command: "smartctl -x {disk.fields.path}"
    where: {path: {contains: nvme}}
    expect: "`Critical Warning` is 0x00, `Media and Data Integrity Errors` is 0, and `Available Spare` is above its threshold."
  - text: "Check the SMART data of disk {disk.fields.dev}"
    on: "{node}"
    command: "smartctl -x {disk.fields.path}"
    where: {path: {not: ""}, disk.fields.path: {lacks: nvme}}
    expect: "no reallocated, pending or uncorrectable sectors. These indicate a failing disk, while CRC errors alone indicate the cable or slot."
  - text: "Identify the disk on port {disk.fields.dev}"
    on: "{node}"
    command: "ls -l /sys/block | grep {disk.fields.dev}/"
    where: {port: {not: ""}}
    expect: "a line that ends with the device name. Run `smartctl -x` on that device to check its health."
  - text: "Identify disk {disk.fields.dev} in its pool"
    on: "{node}"
    command: "timeout -k 5 20 zpool status -LP {disk.fields.pool}"
    where: {path: "", port: "", pool: {not: ""}}
    expect: "the device path of each disk. Run `smartctl -x` on the one with errors to check its health."
avoid:
  - text: "Do not start a scrub or a full backup on a pool without redundancy until you have copied the most important data"
fix:
  - text: "Copy the important data, then replace the disk, cable or slot, depending on the SMART counters"
    aim: prevent
    follows_check: true
    where: {media.fields.dev: ""}
  # SMART has ruled out the cable. The words are those of disk-unhealthy, so that the step is listed once.
  - text: "Copy any data that is stored only on {disk.fields.dev}, then replace the disk. In a redundant pool, use the pool's replacement procedure"
    aim: prevent
    urgency: unprotected
    follows_check: true
    where: {media.fields.dev: {not: ""}}
prevent:
  - text: "Update the firmware of {sleep.fields.dev}, or disable its power saving with the kernel parameter `nvme_core.default_ps_max_latency_us=0`"
    where: {sleep.fields.dev: {not: ""}}
why: |
  A failing disk can slow down its entire pool. Without redundancy, its failure loses data.
not_to_confuse:
  - "Errors on iSCSI or multipath disks, which indicate a failed path."
  - "An optical drive without a disc, or an empty SATA port."
  - "Errors on several disks at once, which suggest a shared component."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#disk_health_monitoring
examples:
  - name: medium errors
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: critical medium error, dev sda, sector 12345678 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:13:09 alpha kernel: critical medium error, dev sda, sector 12345680 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a disk that somebody had taken out of its pool is pulled
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:31 alpha zed[20110]: eid=52 class=statechange pool='tank' vdev=sdc1 vdev_state=OFFLINE
        Mar 14 02:08:40 alpha kernel: ata3: SATA link down (SStatus 0 SControl 300)
        Mar 14 02:08:46 alpha kernel: ata3.00: disable device
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a disk that was replaced in its pool is pulled
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:31 alpha zed[20110]: eid=52 class=resilver_finish pool='tank'
        Mar 14 02:05:32 alpha zed[20111]: eid=53 class=vdev_remove pool='tank' vdev=sdc1 vdev_state=ONLINE
        Mar 14 02:08:46 alpha kernel: ata3.00: disable device
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a DVD drive, and an empty port
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: I/O error, dev sr0, sector 0 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:13:08 alpha kernel: ata3: SATA link down (SStatus 0 SControl 300)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: behind a lost iSCSI session
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:00 alpha kernel:  connection1:0: ping timeout of 5 secs expired, recv timeout 5, last rx 4295, last ping 4296, now 4297
        Mar 14 02:13:07 alpha kernel: I/O error, dev sdb, sector 2048 op 0x1:(WRITE) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: medium errors during an NFS outage
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:10:00 alpha kernel: nfs: server 192.0.2.9 not responding, still trying
        Mar 14 02:13:00 alpha kernel: critical medium error, dev sda, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:13:01 alpha kernel: I/O error, dev sda, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:20:00 alpha kernel: nfs: server 192.0.2.9 OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: devices that the NAS may back, during an NFS outage
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:10:00 alpha kernel: nfs: server 192.0.2.9 not responding, still trying
        Mar 14 02:13:00 alpha kernel: I/O error, dev loop0, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:13:01 alpha kernel: I/O error, dev nbd0, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:13:02 alpha kernel: I/O error, dev sdb, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 2
        Mar 14 02:20:00 alpha kernel: nfs: server 192.0.2.9 OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
