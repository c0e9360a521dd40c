id: disk-controller-taken
class: storage_failure
check:
  name: "Disks lost to PCI passthrough"
  fallback: true
title: "{taken.fields.guest} took disk controller {taken.fields.device} from {node} by PCI passthrough"
summary: "The start of {taken.fields.guest}[[ at {taken.start}]] passed PCI device {taken.fields.device} through[[ ({taken.fields.option})]]. The boot log of {node} shows that this device is a disk controller. A disk, file system or pool of the node failed[[ at {taken.end}]]."
headline:
  says: "lost disk controller {taken.fields.device}"
  because: "{taken.fields.guest} took it by PCI passthrough"
  reason: "{taken.fields.guest} took disk controller {taken.fields.device}[[ of {elsewhere}]] by PCI passthrough"
criticality: medium
severity_reason: "the node loses all disks of the controller, and the VM can overwrite them"
confidence: 0.75
confidence_when:
  - {add: 0.15, because: "a disk of that controller, or a file system on it, failed", when: {state: controller.taken, where: {device: "{taken.fields.device}", holds_failed_disk: "yes"}, on: same, between: [taken.start, taken.start]}}
course: event
per: node
find:
  - {as: taken, state: controller.taken, on: same}
diagnose:
  - text: "Check which driver is bound to the disk controller"
    on: "{node}"
    command: "lspci -nnk -s {taken.fields.device}"
    expect: "`Kernel driver in use` is `nvme` or `ahci`. `vfio-pci` means that the node still lacks these disks."
avoid:
  - text: "Do not format, mount or write to the disks of that controller in {taken.fields.guest}, because they hold data of {node}"
    urgency: overwritten
fix:
  - text: "If the controller is bound to vfio-pci, shut down {taken.fields.guest}, remove the PCI device that takes {taken.fields.device}[[ ({taken.fields.option})]], and reboot {node}"
    aim: protect_data
    follows_check: true
prevent:
  - text: "Pass PCI devices through with a resource mapping, which refuses the start if another device has moved to the address"
why: |
  A VM takes a PCI device with its whole IOMMU group, even if the node has mounted its disks. PCI addresses can shift when
  hardware is added or the firmware is updated, so an unchanged VM can take another device than before.
not_to_confuse:
  - "A failed disk. The errors come from the missing controller, and the disk is usually intact."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_pci_passthrough
examples:
  - name: a VM takes the SATA controller of a mounted disk
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/101.conf: |
        memory: 2048
        name: nas
        hostpci1: 03:00,pcie=1
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP
        Mar 14 02:00:01 alpha kernel: ahci 0000:03:00.0: AHCI 0001.0301 32 slots 6 ports 6 Gbps 0x3f impl SATA mode
        Mar 14 02:00:01 alpha kernel: scsi host0: ahci
        Mar 14 02:00:02 alpha kernel: sd 0:0:0:0: [sda] Attached SCSI disk
        Mar 14 02:00:02 alpha kernel: nvme nvme0: pci function 0000:02:00.0
        Mar 14 02:13:05 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam:
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam: OK
        Mar 14 02:19:09 alpha kernel: EXT4-fs (sda1): Remounting filesystem read-only
    expect: {fires: {nodes: [alpha], at_least: 0.85}}
  - name: the option has since been removed, and a logical volume fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP
        Mar 14 02:00:01 alpha kernel: ahci 0000:03:00.0: AHCI 0001.0301 32 slots 6 ports 6 Gbps 0x3f impl SATA mode
        Mar 14 02:00:01 alpha kernel: scsi host0: ahci
        Mar 14 02:00:02 alpha kernel: sd 0:0:0:0: [sda] Attached SCSI disk
        Mar 14 02:00:02 alpha kernel: nvme nvme0: pci function 0000:02:00.0
        Mar 14 02:13:05 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam:
        Mar 14 02:13:06 alpha kernel: vfio-pci 0000:02:00.0: resetting
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam: OK
        Mar 14 02:13:11 alpha kernel: EXT4-fs (dm-4): Remounting filesystem read-only
    expect: {fires: {nodes: [alpha]}}
  - name: a disk of another controller fails
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/101.conf: |
        memory: 2048
        name: nas
        hostpci1: 0000:02:00.0
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP
        Mar 14 02:00:01 alpha kernel: ahci 0000:03:00.0: AHCI 0001.0301 32 slots 6 ports 6 Gbps 0x3f impl SATA mode
        Mar 14 02:00:01 alpha kernel: scsi host0: ahci
        Mar 14 02:00:02 alpha kernel: sd 0:0:0:0: [sda] Attached SCSI disk
        Mar 14 02:00:02 alpha kernel: nvme nvme0: pci function 0000:02:00.0
        Mar 14 02:13:05 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam:
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam: OK
        Mar 14 02:13:09 alpha kernel: EXT4-fs (sda1): Remounting filesystem read-only
    expect: {fires: false}
  - name: a logical volume fails much later
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/101.conf: |
        memory: 2048
        name: nas
        hostpci1: 0000:02:00.0
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP
        Mar 14 02:00:01 alpha kernel: ahci 0000:03:00.0: AHCI 0001.0301 32 slots 6 ports 6 Gbps 0x3f impl SATA mode
        Mar 14 02:00:01 alpha kernel: scsi host0: ahci
        Mar 14 02:00:02 alpha kernel: sd 0:0:0:0: [sda] Attached SCSI disk
        Mar 14 02:00:02 alpha kernel: nvme nvme0: pci function 0000:02:00.0
        Mar 14 02:13:05 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam:
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam: OK
        Mar 14 02:40:09 alpha kernel: EXT4-fs (dm-4): Remounting filesystem read-only
    expect: {fires: false}
  - name: an unused disk is detached
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP
        Mar 14 02:00:01 alpha kernel: ahci 0000:03:00.0: AHCI 0001.0301 32 slots 6 ports 6 Gbps 0x3f impl SATA mode
        Mar 14 02:00:01 alpha kernel: scsi host0: ahci
        Mar 14 02:00:02 alpha kernel: sd 0:0:0:0: [sda] Attached SCSI disk
        Mar 14 02:13:05 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam:
        Mar 14 02:13:06 alpha kernel: vfio-pci 0000:03:00.0: resetting
        Mar 14 02:13:06 alpha kernel: sd 0:0:0:0: [sda] Synchronizing SCSI cache
        Mar 14 02:13:06 alpha kernel: sd 0:0:0:0: [sda] Synchronize Cache(10) failed: Result: hostbyte=DID_BAD_TARGET driverbyte=DRIVER_OK
        Mar 14 02:13:06 alpha kernel: sd 0:0:0:0: [sda] Start/Stop Unit failed: Result: hostbyte=DID_BAD_TARGET driverbyte=DRIVER_OK
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam: OK
    expect: {fires: false}
  - name: another disk gets the free name, and fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP
        Mar 14 02:00:01 alpha kernel: ahci 0000:03:00.0: AHCI 0001.0301 32 slots 6 ports 6 Gbps 0x3f impl SATA mode
        Mar 14 02:00:01 alpha kernel: scsi host0: ahci
        Mar 14 02:00:02 alpha kernel: sd 0:0:0:0: [sda] Attached SCSI disk
        Mar 14 02:13:05 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam:
        Mar 14 02:13:06 alpha kernel: vfio-pci 0000:03:00.0: resetting
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam: OK
        Mar 14 05:00:00 alpha kernel: scsi host6: usb-storage 2-1:1.0
        Mar 14 05:00:01 alpha kernel: sd 6:0:0:0: [sda] Attached SCSI disk
        Mar 14 05:20:00 alpha kernel: I/O error, dev sda, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0
        Mar 14 05:20:01 alpha kernel: I/O error, dev sda, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0
    expect: {fires: false}
  - name: a disk that the node uses has I/O errors
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP
        Mar 14 02:00:01 alpha kernel: ahci 0000:03:00.0: AHCI 0001.0301 32 slots 6 ports 6 Gbps 0x3f impl SATA mode
        Mar 14 02:00:01 alpha kernel: scsi host0: ahci
        Mar 14 02:00:02 alpha kernel: sd 0:0:0:0: [sda] Attached SCSI disk
        Mar 14 02:13:05 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam:
        Mar 14 02:13:06 alpha kernel: vfio-pci 0000:03:00.0: resetting
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:003BC91D:0A31F7C2:69B4C431:qmstart:101:root@pam: OK
        Mar 14 02:13:20 alpha kernel: I/O error, dev sda, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0
        Mar 14 02:13:21 alpha kernel: I/O error, dev sda, sector 2048 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0
    expect: {fires: {nodes: [alpha]}}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
