# Kernel messages about buses, interrupts, passthrough devices, memory and CPUs in Proxmox VE 5 to 9.
- id: pcie-corrected
  kind: hardware.pcie_corrected
  says: A PCIe error was corrected. Frequent corrected errors indicate a faulty slot or riser, or a problem with PCIe power management.
  program: [kernel]
  match: '(?P<port>[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]): (?:AER: (?:Multiple )?Correct(?:ed|able) error (?:message )?received(?: from)?:? (?P<device>[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7])|PCIe Bus Error: severity=Correct(?:ed|able))'
  storm: true
  versions: all
  source: 'torvalds/linux:drivers/pci/pcie/aer.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: pcieport 0000:00:1d.0: AER: Corrected error received: 0000:04:00.0'
      fields:
        port: '0000:00:1d.0'
        device: '0000:04:00.0'
    - line: 'Mar  4 02:14:31 alpha kernel: pcieport 0000:00:1d.0: AER: Correctable error message received from 0000:04:00.0'
      fields:
        port: '0000:00:1d.0'
        device: '0000:04:00.0'
    - line: 'Mar  4 02:14:31 alpha kernel: igc 0000:04:00.0: PCIe Bus Error: severity=Corrected, type=Physical Layer, (Receiver ID)'
      fields:
        port: '0000:04:00.0'
  not:
    - 'Mar  4 02:14:31 alpha kernel: pcieport 0000:00:1d.0: AER: enabled with IRQ 122'
- id: pcie-uncorrected
  kind: hardware.pcie_error
  says: An uncorrectable PCIe error occurred. The affected device may have stopped working.
  program: [kernel]
  match: '(?P<port>[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]): (?:AER: (?:Multiple )?Uncorrect(?:ed|able) \((?:Non-)?Fatal\) error (?:message )?received(?: from)?:? (?P<device>[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7])|PCIe Bus Error: severity=Uncorrect(?:ed|able)|AER: device recovery failed|DPC: containment event)'
  versions: all
  source: 'torvalds/linux:drivers/pci/pcie/aer.c, dpc.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: pcieport 0000:00:1d.0: AER: Uncorrected (Fatal) error received: 0000:04:00.0'
      fields:
        port: '0000:00:1d.0'
        device: '0000:04:00.0'
    - line: 'Mar  4 02:14:31 alpha kernel: pcieport 0000:00:1d.0: AER: Uncorrectable (Non-Fatal) error message received from 0000:04:00.0'
      fields:
        port: '0000:00:1d.0'
        device: '0000:04:00.0'
    - line: 'Mar  4 02:14:31 alpha kernel: pcieport 0000:00:1d.0: AER: device recovery failed'
      fields:
        port: '0000:00:1d.0'
    - line: 'Mar  4 02:14:31 alpha kernel: pcieport 0000:00:1d.0: DPC: containment event, status:0x1f01 source:0x0000'
      fields:
        port: '0000:00:1d.0'
  not:
    - 'Mar  4 02:14:31 alpha kernel: pcieport 0000:00:1d.0: AER: Corrected error received: 0000:04:00.0'
    - 'Mar  4 02:14:31 alpha kernel: pcieport 0000:00:1d.0: pciehp: Slot(4): Link Down'
- id: irq-nobody-cared
  kind: hardware.irq_disabled
  says: The kernel disabled an interrupt that no driver handled. Devices that use this interrupt may be slow or stop working.
  program: [kernel]
  match: '(?:irq (?P<irq>\d+): nobody cared|Disabling IRQ #(?P<irq2>\d+))'
  versions: all
  source: 'torvalds/linux:kernel/irq/spurious.c'
  severity: emerg
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: irq 19: nobody cared (try booting with the "irqpoll" option)'
      fields:
        irq: '19'
    - line: 'Mar  4 02:14:31 alpha kernel: Disabling IRQ #19'
      fields:
        irq2: '19'
  not:
    - 'Mar  4 02:14:31 alpha kernel: ahci 0000:00:17.0: AHCI 0001.0301 32 slots 6 ports 6 Gbps 0x3f impl SATA mode'
- id: passed-device-gone
  kind: hardware.device_stuck
  says: A PCI device that is passed through to a guest did not become ready after a reset or a power state change.
  program: [kernel, QEMU, kvm, qm, pvedaemon, pvesh, pvenode]
  match: '(?:vfio-pci (?P<device>[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]): (?:not ready \d+ms after [\w ]+; giving up|Unable to change power state from D3\w* to D0|invalid power transition)|vfio: Unable to power on device, stuck in D3)'
  versions: all
  source: 'torvalds/linux:drivers/pci/pci.c; qemu/qemu:hw/vfio/pci.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: vfio-pci 0000:0a:00.0: not ready 65535ms after FLR; giving up'
      fields:
        device: '0000:0a:00.0'
    - line: 'Mar  4 02:14:31 alpha QEMU[912]: kvm: vfio: Unable to power on device, stuck in D3'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha kernel: vfio-pci 0000:0a:00.0: not ready 4095ms after FLR; waiting'
- id: iommu-fault
  kind: hardware.iommu_fault
  says: The IOMMU blocked an attempt by a device to access memory that is not assigned to it.
  program: [kernel]
  match: '(?:DMAR: \[DMA (?:Read|Write)[^\]]*\] Request device \[(?P<device>(?:[0-9a-f]{4}:)?[0-9a-f]{2}:[0-9a-f]{2}\.[0-7])\]|(?:(?P<device2>[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]): )?AMD-Vi: Event logged \[IO_PAGE_FAULT (?:device=(?P<device3>\S+) )?)'
  storm: true
  versions: all
  source: 'torvalds/linux:drivers/iommu/intel/dmar.c; drivers/iommu/amd/iommu.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: DMAR: [DMA Write NO_PASID] Request device [04:00.0] fault addr 0xdeadb000 [fault reason 0x05] PTE Write access is not set'
      fields:
        device: '04:00.0'
    - line: 'Mar  4 02:14:31 alpha kernel: AMD-Vi: Event logged [IO_PAGE_FAULT domain=0x000c address=0xdeadb000 flags=0x0000]'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha kernel: DMAR: IOMMU enabled'
- id: hba-probe-failed
  kind: hardware.driver_refused
  says: The driver of an LSI or Broadcom HBA failed to initialize it. Its disks are unavailable.
  program: [kernel]
  match: '(?P<device>(?P<driver>mpt[23]sas)_cm\d+): failure at \S+/_scsih_probe\(\)!'
  versions: all
  source: 'torvalds/linux:drivers/scsi/mpt3sas/mpt3sas_scsih.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: mpt3sas_cm0: failure at drivers/scsi/mpt3sas/mpt3sas_scsih.c:12348/_scsih_probe()!'
      fields: {device: mpt3sas_cm0, driver: mpt3sas}
  not:
    - 'Mar  4 02:14:31 alpha kernel: mpt3sas_cm0: port enable: SUCCESS'
- id: driver-refused
  kind: hardware.driver_refused
  says: A driver failed to initialize a device, such as a disk controller or NIC. The device is unavailable.
  program: [kernel]
  match: '(?:(?P<driver>[a-z]\w+): probe of (?P<device>[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]|\d+-[\d.]+:\d+\.\d+) failed with error (?P<code>-\d+)|(?P<device2>[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]): probe with driver (?P<driver2>\S+) failed with error (?P<code2>-\d+))'
  versions: all
  source: 'torvalds/linux:drivers/base/dd.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: mpt3sas: probe of 0000:04:00.0 failed with error -12'
      fields:
        driver: 'mpt3sas'
        device: '0000:04:00.0'
        code: '-12'
    - line: 'Mar  4 02:14:31 alpha kernel: uas: probe of 3-1.2:1.0 failed with error -12'
      fields:
        driver: 'uas'
        device: '3-1.2:1.0'
        code: '-12'
    - line: 'Mar  4 02:14:31 alpha kernel: igb 0000:05:00.0: probe with driver igb failed with error -5'
      fields:
        device2: '0000:05:00.0'
        driver2: 'igb'
        code2: '-5'
  not:
    - 'Mar  4 02:14:31 alpha kernel: i8042: probe of i8042 failed with error -5'
- id: memory-page-failed
  kind: hardware.memory_failure
  says: The kernel detected a hardware error in a memory page. The process that used the page may have been killed.
  program: [kernel]
  match: '(?:Memory failure: (?P<page>0x[0-9a-f]+): (?P<what>recovery action for .+|Sending SIGBUS to .+|unhandlable page.*)|Uncorrected hardware memory error in user-access at (?P<page2>[0-9a-f]+))'
  storm: true
  versions: all
  source: 'torvalds/linux:mm/memory-failure.c; arch/x86/kernel/cpu/mce/core.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: Memory failure: 0x2f1c40: recovery action for dirty LRU page: Recovered'
      fields:
        page: '0x2f1c40'
        what: 'recovery action for dirty LRU page: Recovered'
    - line: 'Mar  4 02:14:31 alpha kernel: mce: Uncorrected hardware memory error in user-access at 2f1c40680'
      fields:
        page2: '2f1c40680'
  not:
    - 'Mar  4 02:14:31 alpha kernel: EDAC MC0: Giving out device to module skx_edac'
- id: memory-test-failed
  kind: hardware.memory_failure
  says: A memory test read back a value that differs from the value it had written.
  match: 'FAILURE: (?P<page>0x[0-9a-f]{16}) != 0x[0-9a-f]{16} at offset 0x[0-9a-f]+'
  storm: true
  versions: 'memtester 4'
  source: 'memtester:tests.c (compare_regions)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha memtester[4711]: FAILURE: 0x8160d05508d8fc3a != 0x8160d05508d8fc38 at offset 0x00000000aee84a08.'
      fields:
        page: '0x8160d05508d8fc3a'
  not:
    - 'Mar  4 02:14:31 alpha kernel: Memory failure: 0x2f1c40: recovery action for dirty LRU page: Recovered'
- id: mce-decoded
  kind: hardware.machine_check
  says: The kernel decoded a hardware error that the CPU reported (machine check).
  program: [kernel]
  match: '\[Hardware Error\]: (?P<detail>System Fatal error|CPU:\d+ \([0-9a-f:]+\) MC\d+_STATUS\[.*\]: 0x[0-9a-f]+)'
  storm: true
  versions: all
  source: 'torvalds/linux:drivers/edac/mce_amd.c'
  severity: emerg
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: [Hardware Error]: System Fatal error.'
      fields:
        detail: 'System Fatal error'
    - line: 'Mar  4 02:14:31 alpha kernel: [Hardware Error]: CPU:3 (19:21:2) MC1_STATUS[-|UE|MiscV|AddrV|PCC|-|-|-|-|-|-]: 0xbc800800060c0859'
      fields:
        detail: 'CPU:3 (19:21:2) MC1_STATUS[-|UE|MiscV|AddrV|PCC|-|-|-|-|-|-]: 0xbc800800060c0859'
  not:
    - 'Mar  4 02:14:31 alpha kernel: [Hardware Error]: cache level: L3/GEN, tx: INSN, mem-tx: IRD'
- id: machine-check-corrected
  kind: hardware.error_corrected
  says: A hardware error was corrected and did not cause a failure.
  program: [kernel]
  match: '\[Hardware Error\]: (?:It has been corrected by h/w|event severity: corrected|Corrected error, no action required)'
  storm: true
  versions: all
  source: 'torvalds/linux:drivers/acpi/apei/ghes.c; drivers/edac/mce_amd.c'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: {7}[Hardware Error]: It has been corrected by h/w and requires no further action'
      fields: {}
    - line: 'Mar  4 02:14:31 alpha kernel: {7}[Hardware Error]: event severity: corrected'
      fields: {}
  not:
    - 'Mar  4 02:14:31 alpha kernel: {7}[Hardware Error]: event severity: recoverable'
- id: machine-check-section
  kind: hardware.error_section
  says: A section of a hardware error record begins. Each section has its own severity and component.
  program: [kernel]
  match: '\[Hardware Error\]:\s+Error \d+, type: (?P<severity>fatal|recoverable|corrected|info)'
  versions: all
  source: 'torvalds/linux:drivers/firmware/efi/cper.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: {7}[Hardware Error]:  Error 1, type: fatal'
      fields: {severity: fatal}
  not:
    - 'Mar  4 02:14:31 alpha kernel: {7}[Hardware Error]:   error_type: 3, multi-bit ECC'
- id: machine-check-part
  kind: hardware.error_part
  says: The firmware identified the component that reported a hardware error.
  program: [kernel]
  match: '\[Hardware Error\]:\s+(?:fru_text: (?P<part>\S.*)|DIMM location: (?P<part2>\S.*?)\s*$|device_id: (?P<device>[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]))'
  versions: all
  source: 'torvalds/linux:drivers/firmware/efi/cper.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: {7}[Hardware Error]:  fru_text: B1'
      fields:
        part: 'B1'
    - line: 'Mar  4 02:14:31 alpha kernel: {7}[Hardware Error]:   device_id: 0000:3b:00.1'
      fields:
        device: '0000:3b:00.1'
  not:
    - 'Mar  4 02:14:31 alpha kernel: {7}[Hardware Error]:   section_type: memory error'
- id: kernel-firmware
  kind: kernel_firmware
  says: The kernel reported the system model and the BIOS version at boot.
  program: [kernel]
  match: '\bDMI: (?P<machine>\S.*), BIOS (?P<version>\S+)(?: \d\d/\d\d/\d{4})?\s*$'
  versions: all
  source: 'torvalds/linux:drivers/firmware/dmi_scan.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: DMI: Acme Inc. Server 500/0X1Y2Z, BIOS 2.11.0 12/23/2023'
      fields:
        machine: 'Acme Inc. Server 500/0X1Y2Z'
        version: '2.11.0'
  not:
    - 'Mar  4 02:14:31 alpha kernel: DMI: Memory slots populated: 4/8'
- id: sata-controller
  kind: hardware.sata_controller
  says: The kernel detected a SATA controller.
  program: [kernel]
  match: 'ahci (?P<pci>[0-9a-f]{4}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]): AHCI (?:vers )?[0-9a-f.]+,? \d+ (?:slots|command slots)'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/ata/libahci.c (ahci_print_info)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: ahci 0000:03:00.0: AHCI 0001.0301 32 slots 6 ports 6 Gbps 0x3f impl SATA mode'
      fields:
        pci: '0000:03:00.0'
  not:
    - 'Mar  4 02:14:31 alpha kernel: ahci 0000:03:00.0: flags: 64bit ncq sntf ilck pm led clo only pio slum part'
- id: nvme-controller
  kind: hardware.nvme_controller
  says: The kernel detected an NVMe disk at a PCI address.
  program: [kernel]
  match: 'nvme (?P<dev>nvme\d+): pci function (?P<pci>[0-9a-f]{4,5}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7])'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/nvme/host/pci.c (nvme_probe)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: nvme nvme0: pci function 0000:02:00.0'
      fields:
        dev: 'nvme0'
        pci: '0000:02:00.0'
  not:
    - 'Mar  4 02:14:31 alpha kernel: nvme nvme0: 8/0/0 default/read/poll queues'
- id: device-passed
  kind: hardware.device_passed
  says: A PCI device was prepared for passthrough to a VM.
  program: [kernel]
  match: 'vfio-pci (?P<pci>[0-9a-f]{4,5}:[0-9a-f]{2}:[0-9a-f]{2}\.[0-7]): (?:enabling device|resetting$)'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/pci/setup-res.c, drivers/pci/pci-sysfs.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: vfio-pci 0000:02:00.0: enabling device (0000 -> 0002)'
      fields:
        pci: '0000:02:00.0'
  not:
    - 'Mar  4 02:14:31 alpha kernel: vfio-pci 0000:02:00.0: reset done'
- id: scsi-host
  kind: hardware.scsi_host
  says: The kernel assigned a SCSI host number to a disk controller or to one of its ports.
  program: [kernel]
  match: 'scsi host(?P<host>\d+): (?P<driver>ahci|Avago|LSI|Fusion|smartpqi|hpsa|aacraid|Areca)'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/scsi/hosts.c (scsi_add_host_with_dma)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: scsi host4: ahci'
      fields:
        host: '4'
        driver: 'ahci'
  not:
    - 'Mar  4 02:14:31 alpha kernel: scsi 4:0:0:0: Direct-Access     ATA      WDC WD40EFRX-68N 0A82 PQ: 0 ANSI: 5'
- id: scsi-host-of-san
  kind: hardware.scsi_host
  says: The kernel assigned a SCSI host number to an iSCSI session or to a Fibre Channel adapter.
  program: [kernel]
  match: 'scsi host(?P<host>\d+): (?:(?:Broadcom Offload )?(?P<iscsi>iSCSI Initiator)|(?P<fc>qla2xxx|Emulex (?:LP|Light)|Cisco FCoE))'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/scsi/hosts.c (scsi_add_host_with_dma)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: scsi host9: iSCSI Initiator over TCP/IP'
      fields:
        host: '9'
        iscsi: 'iSCSI Initiator'
    - line: 'Mar  4 02:14:31 alpha kernel: scsi host2: qla2xxx'
      fields:
        host: '2'
        fc: 'qla2xxx'
  not:
    - 'Mar  4 02:14:31 alpha kernel: scsi host6: usb-storage 2-1:1.0'
- id: sata-port
  kind: hardware.sata_port
  says: The kernel detected a port on a SATA controller.
  program: [kernel]
  match: '(?P<port>ata\d+): SATA max \S+ abar m\d+@(?P<abar>0x[0-9a-f]+) port 0x[0-9a-f]+'
  versions: all PVE kernels
  source: 'torvalds/linux:drivers/ata/libahci.c, libata-core.c (ata_host_register)'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: ata7: SATA max UDMA/133 abar m8192@0xfc400000 port 0xfc400300 irq 44'
      fields:
        port: 'ata7'
        abar: '0xfc400000'
  not:
    - 'Mar  4 02:14:31 alpha kernel: ata7: SATA link up 6.0 Gbps (SStatus 133 SControl 300)'
