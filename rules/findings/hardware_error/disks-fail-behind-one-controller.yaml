id: disks-fail-behind-one-controller
class: hardware_error
title: "All failing disks on {node} share one controller"
summary: "{part.fields.number} disks on {node} ({part.fields.disks}) had errors[[, starting at {part.start}]]. They share controller {part.fields.device}, and no errors were detected for disks on other controllers. Suspect that controller, its cables or its power supply rather than the disks."
headline:
  subject: "{part.fields.number} disks on controller {part.fields.device}[[ of {node}]]"
  says: "had I/O errors"
  since: "have had I/O errors"
  now: "have I/O errors"
  consequence: "Suspect the controller, because no errors were detected on other disks."
  reason: "several disks on controller {part.fields.device}[[ of {elsewhere}]] had I/O errors"
  weight: 10
course: fault
intermittent: true
criticality: high
severity_reason: "one controller can take down several disks of a pool at once"
confidence: 0.85
check: "Disk errors on a shared controller"
per: node
find:
  - {as: part, state: controller.suspect, on: same}
diagnose:
  - text: "List the disks by controller, and review the link errors"
    on: "{node}"
    command: "ls -l /dev/disk/by-path/; journalctl _TRANSPORT=kernel --no-pager | grep -E 'ata[0-9]+.*(exception|SError)' | tail -n 50"
avoid:
  - text: "Do not replace any disk until you have checked the controller"
fix:
  - text: "Check the cables, cooling and power of the controller, or move the disks to another controller. Then check whether the errors continue"
    aim: prevent
why: |
  Independent disks rarely fail together. Replacing them one by one does not fix a controller fault and puts the pool
  at risk during each rebuild.
not_to_confuse:
  - "A single failing disk, which its SMART data identifies."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#disk_health_monitoring
examples:
  - name: three disks of one card within a week, none of the other
    lines:
      alpha: |
        Mar  9 02:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc 12.2.0) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar  9 02:00:01 alpha kernel: ahci 0000:00:17.0: AHCI 0001.0301 32 slots 2 ports 6 Gbps 0x3 impl SATA mode
        Mar  9 02:00:01 alpha kernel: ata1: SATA max UDMA/133 abar m2048@0xa1000000 port 0xa1000100 irq 31
        Mar  9 02:00:01 alpha kernel: ata2: SATA max UDMA/133 abar m2048@0xa1000000 port 0xa1000180 irq 31
        Mar  9 02:00:02 alpha kernel: ahci 0000:04:00.0: AHCI 0001.0301 32 slots 4 ports 6 Gbps 0xf impl SATA mode
        Mar  9 02:00:02 alpha kernel: ata3: SATA max UDMA/133 abar m8192@0xb2000000 port 0xb2000100 irq 44
        Mar  9 02:00:02 alpha kernel: ata4: SATA max UDMA/133 abar m8192@0xb2000000 port 0xb2000180 irq 44
        Mar  9 02:00:02 alpha kernel: ata5: SATA max UDMA/133 abar m8192@0xb2000000 port 0xb2000200 irq 44
        Mar 10 12:13:07 alpha kernel: ata3.00: exception Emask 0x10 SAct 0x408 SErr 0x400000 action 0x6 frozen
        Mar 12 15:13:07 alpha kernel: ata5.00: exception Emask 0x10 SAct 0x408 SErr 0x400000 action 0x6 frozen
        Mar 14 22:13:07 alpha kernel: ata4.00: exception Emask 0x10 SAct 0x408 SErr 0x400000 action 0x6 frozen
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: disks of both controllers
    lines:
      alpha: |
        Mar  9 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar  9 02:00:00 alpha pvestatd[1820]: starting server
        Mar  9 02:00:01 alpha kernel: ahci 0000:00:17.0: AHCI 0001.0301 32 slots 2 ports 6 Gbps 0x3 impl SATA mode
        Mar  9 02:00:01 alpha kernel: ata1: SATA max UDMA/133 abar m2048@0xa1000000 port 0xa1000100 irq 31
        Mar  9 02:00:02 alpha kernel: ahci 0000:04:00.0: AHCI 0001.0301 32 slots 4 ports 6 Gbps 0xf impl SATA mode
        Mar  9 02:00:02 alpha kernel: ata3: SATA max UDMA/133 abar m8192@0xb2000000 port 0xb2000100 irq 44
        Mar  9 02:00:02 alpha kernel: ata4: SATA max UDMA/133 abar m8192@0xb2000000 port 0xb2000180 irq 44
        Mar 10 12:13:07 alpha kernel: ata3.00: exception Emask 0x10 SAct 0x408 SErr 0x400000 action 0x6 frozen
        Mar 12 15:13:07 alpha kernel: ata1.00: exception Emask 0x10 SAct 0x408 SErr 0x400000 action 0x6 frozen
        Mar 14 22:13:07 alpha kernel: ata4.00: exception Emask 0x10 SAct 0x408 SErr 0x400000 action 0x6 frozen
        Mar 14 22:17:01 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
