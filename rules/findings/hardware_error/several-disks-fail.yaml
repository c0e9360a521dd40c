id: several-disks-fail
class: hardware_error
title: "{disk.fields.number} disks on {node} had I/O errors at about the same time"
summary: "Disks {disk.fields.devs} on {node} had I/O errors within minutes of each other[[, starting at {disk.start}]]. Disks rarely fail together, so suspect a shared controller, cable, backplane or power supply."
headline:
  subject: "Disks {disk.fields.devs}[[ on {node}]]"
  says: "had I/O errors together"
  since: "have had I/O errors"
  now: "have I/O errors"
  consequence: "Suspect a shared controller, cable or power supply."
  reason: "several disks[[ on {elsewhere}]] had I/O errors together"
course: fault
intermittent: true
criticality: high
severity_reason: "several failing disks can exceed the redundancy of a pool"
confidence: 0.85
check: "Simultaneous disk failures"
per: node
merge: 1h
find:
  - {as: disk, state: disk.failing_together, on: same}
diagnose:
  - text: "Check which controller each disk is attached to"
    on: "{node}"
    command: "ls -l /dev/disk/by-path/; lsblk -o NAME,HCTL,TRAN,MODEL,SERIAL"
    expect: "the same PCI address or host number for all affected disks if they share a controller, cable or backplane."
  - text: "Review the first kernel messages about the errors"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --since {disk.start} --no-pager | head -n 100"
avoid:
  - text: "Do not replace any disk or start a rebuild until you have checked the shared components. The disks may be healthy"
fix:
  - text: "Check the cables, backplane and power supply, and the temperature and firmware of the controller"
    aim: prevent
why: |
  A failing controller, cable or power supply affects all of its disks, which can exceed the redundancy of a pool.
not_to_confuse:
  - "Disks of a network storage that became unreachable."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#disk_health_monitoring
examples:
  - name: three disks within half a minute
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: I/O error, dev sdc, sector 81920 op 0x1:(WRITE) flags 0x800 phys_seg 1 prio class 2
        Mar 14 02:13:08 alpha kernel: I/O error, dev sdd, sector 81920 op 0x1:(WRITE) flags 0x800 phys_seg 1 prio class 2
        Mar 14 02:13:09 alpha kernel: I/O error, dev sdf, sector 90112 op 0x1:(WRITE) flags 0x800 phys_seg 1 prio class 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: one disk
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: I/O error, dev sdc, sector 81920 op 0x1:(WRITE) flags 0x800 phys_seg 1 prio class 2
        Mar 14 02:13:08 alpha kernel: I/O error, dev sdc, sector 81928 op 0x1:(WRITE) flags 0x800 phys_seg 1 prio class 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
