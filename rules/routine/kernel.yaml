# What the kernel logs at every boot, and its common complaints about firmware.
# A `general` entry names only how a line begins. It does not apply if the rest of the line has an alarm word.

- id: routine.kernel-parameters
  program: kernel
  match:
    - '^Kernel command line: .*'
    - '^Unknown kernel command line parameters "[^"]*", will be passed to user space'
    - '^Run /init as init process'
    - '^ *with (?:arguments|environment):$'
  says: The kernel listed its boot parameters and passed those that it does not use to the init process.
  source: Linux, init/main.c
  samples: ['kernel: Kernel command line: BOOT_IMAGE=/boot/vmlinuz-6.8.12-4-pve root=/dev/mapper/pve-root ro quiet panic=10']

- id: routine.acpi-firmware-error
  program: kernel
  match:
    - '^ACPI (?:BIOS )?(?:Error|Warning|Exception)(?: \(bug\))?: .*'
    - '^ACPI: \S+: (?:failed to evaluate _DSM|Invalid passive threshold).*'
    - '^No (?:Local Variables|Arguments) are initialized for [Mm]ethod.*'
  says: The ACPI tables of the firmware contain a defect, such as a reference to a device or a BMC interface that is not available.
  when: It is harmless if the node boots and its devices work. A firmware update may remove the message.
  source: Linux, drivers/acpi
  samples: ['kernel: ACPI BIOS Error (bug): Could not resolve symbol [\_SB.PC00.XHCI.RHUB.HS11], AE_NOT_FOUND (20230628/dswload2-162)']

- id: routine.firmware-bug
  program: kernel
  match: '\[Firmware (?:Bug|Warn|Info)\]: .*'
  unless: 'GHES|APEI|[Ee]rror status|error record'
  says: The kernel found a defect in the firmware and worked around it or disabled the affected feature.
  when: It is harmless at boot if the node runs reliably. A firmware or microcode update may remove the message.
  source: Linux
  samples: ['kernel: [Firmware Bug]: TSC_DEADLINE disabled due to Errata; please update microcode to version: 0x52 (or later)']

- id: routine.cpu-vulnerable
  program: kernel
  match:
    - '^(?:kvm_intel: )?(?:MDS|TAA|L1TF|MMIO Stale Data|VMSCAPE) CPU bug present.*'
    - '^(?:Spectre V[12] |Speculative [\w ]+|MMIO Stale Data|RETBleed|SRBDS|Register File Data Sampling|Transient Scheduler Attacks|VMSCAPE): (?:Vulnerable|Unknown|WARNING|IBPB-extending).*'
    - '^(?:MDS|TAA|GDS|ITS): Vulnerable.*'
  says: The CPU has a known side-channel vulnerability that is not fully mitigated.
  when: Stability is not affected. It matters if the node runs untrusted guests, which requires current microcode and possibly disabling SMT.
  source: Linux, arch/x86/kernel/cpu/bugs.c
  samples: ['kernel: L1TF CPU bug present and SMT on, data leak possible. See CVE-2018-3646 for details.']

- id: routine.cpu-mitigation
  program: kernel
  match:
    - '^[\w /]+: Mitigation: '
    - '^Spectre V2 : (?:Spectre |Enabling |mitigation: |User space: )'
    - '^active return thunk: '
    - '^Kernel/User page tables isolation: enabled'
    - '^x86/split lock detection: #(?:AC|DB): (?:crashing the kernel on kernel split_locks and )?warning on user-space \w+'
  says: The kernel listed the protections that it enabled for this CPU. The line reports a setting and not an event.
  source: Linux, arch/x86/kernel/cpu
  samples: ['kernel: x86/split lock detection: #AC: crashing the kernel on kernel split_locks and warning on user-space split_locks', 'kernel: SRBDS: Mitigation: Microcode']

- id: routine.optional-hardware
  program: kernel
  match:
    - 'SGX (?:disabled by BIOS|disabled or unsupported by BIOS|is not supported)'
    - '^ima: No (?:TPM chip found|architecture policies found)'
    - '^i8042: (?:PNP: No PS/2 controller found|No controller found|Can''t read CTR while initializing|Warning: Keylock active|probe of i8042 failed)'
    - '^ipmi_si: Unable to find any System Interface'
    - '^intel_pstate: CPU model not supported'
    - '^intel_idle: does not run on '
    - '^amd_pstate: (?:the _CPC object is not present|driver load is disabled).*'
    - 'AMD IOMMUv2 functionality not available on this system.*'
    - '^AMD-Vi: Unable to (?:read/)?write to IOMMU perf counter'
    - 'ccp: unable to access the device: you might be running a broken BIOS'
    - '^EDAC \w+: (?:Failed to register device with error -19|Couldn''t find mci handler|No ECC support|ECC is disabled on imc)'
    - '^Performance Events: .*'
    - '^core: CPUID marked event: .* unavailable'
    - '^NMI watchdog: (?:Perf NMI watchdog permanently disabled|Enabled\. Permanently consumes|Perf event create on CPU \d+ failed)'
    - '^watchdog: (?:Delayed init of the lockup detector failed|Hard watchdog permanently disabled).*'
    - '^fail to initialize ptp_kvm'
    - '^(?:platform eisa\.\d+: |EISA: ).*'
    - '^lpc_ich(?: \S+)?: (?:Resource conflict\(s\) found affecting|I/O space for \w+ uninitialized|No MFD cells added)'
    - '^i2c i2c-\d+: (?:Memory type \w+ not supported yet|Systems with more than \d+ memory slots not supported yet)'
    - '^ipmi_si \S+: The BMC does not support (?:setting|clearing) the recv irq bit, compensating'
    - '\[drm\] Cannot find any crtc or sizes'
    - '^ACPI: _OSC evaluation for CPUs failed, trying _PDC'
    - '^GHES: HEST is not enabled'
    - '^ERST: Failed to get Error Log Address Range'
    - '^ENERGY_PERF_BIAS: '
    - 'WQ\w\w data block query control method not found'
    - '^power_meter \S+: (?:Ignoring unsafe software power cap|Found ACPI power meter|hwmon_device_register\(\) is deprecated)'
    - '^PM: +(?:Image not found|Hibernation image not present or could not be loaded)'
    - '^blacklist: Problem blacklisting hash'
    - '^device-mapper: core: CONFIG_IMA_DISABLE_HTABLE is disabled'
    - '^tsc: Fast TSC calibration failed'
    - '^Not activating Mandatory Access Control as /sbin/tomoyo-init does not exist'
    - '^No (?:NUMA configuration found|iBFT detected)'
  says: At boot, the kernel probed an optional feature that this hardware or firmware does not provide. Proxmox VE does not need it.
  source: Linux
  samples: ['kernel: x86/cpu: SGX disabled by BIOS.', 'kernel: EDAC sbridge: Failed to register device with error -19.', 'kernel: ERST: Failed to get Error Log Address Range.']
  not: ['kernel: x86/cpu: VMX (outside TXT) disabled by BIOS', 'kernel: EDAC MC0: 1 UE memory read error on DIMM_A1']

- id: routine.desktop-hardware
  program: kernel
  match:
    - '(?:Direct firmware load for|failed to load) regulatory\.db.*'
    - '^cfg80211: (?:Loading compiled-in|Loaded X\.509|loaded regulatory\.db is malformed).*'
    - '^Bluetooth: .*'
    - '^snd_hda_\w+ .*'
  says: The line concerns Wi-Fi, Bluetooth or sound hardware.
  when: It is harmless unless the node or a guest uses that device.
  source: Linux
  samples: ['kernel: platform regulatory.0: Direct firmware load for regulatory.db failed with error -2']

- id: routine.pci-power-control
  program: kernel
  match:
    - '^acpi PNP0A0[38]:\w+: (?:_OSC|fail to add MMCONFIG|FADT indicates ASPM is unsupported|\[Firmware Info\]).*'
    - 'can''t disable ASPM; OS doesn''t have ASPM control'
    - '^ACPI FADT declares the system doesn''t support PCIe ASPM'
    - 'disabling ASPM on pre-1\.1 PCIe device.*'
    - '^PCI: Using host bridge windows from ACPI.*'
  says: The kernel and the firmware agreed on which of them controls optional PCIe features, such as power saving.
  source: Linux, drivers/acpi/pci_root.c
  samples: ['kernel: r8169 0000:02:00.0: can''t disable ASPM; OS doesn''t have ASPM control']

- id: routine.pci-address-space
  program: kernel
  match: '^pci \S+: (?:VF BAR \d+|BAR \d+|ROM|bridge window).*(?:no space for|failed to assign|can''t assign|can''t claim).*'
  says: The kernel could not place an address range of a PCI device. It often succeeds in a later pass.
  when: It is harmless if the device works. Otherwise, enable "Above 4G Decoding" in the firmware.
  diagnose: [pci]
  source: Linux, drivers/pci/setup-res.c
  samples: ['kernel: pci 0000:05:00.0: BAR 7: failed to assign [mem size 0x00100000 64bit]']

- id: routine.acs-override
  program: kernel
  match: '^Warning: PCIe ACS overrides enabled.*'
  says: The boot parameter pcie_acs_override splits IOMMU groups although the hardware does not isolate these devices.
  when: It is harmless if you set the parameter for passthrough and trust the VMs that use the devices.
  source: Proxmox kernel, ACS override patch
  samples: ['kernel: Warning: PCIe ACS overrides enabled; This may allow non-IOMMU protected peer-to-peer DMA']

- id: routine.module-taint
  program: kernel
  match:
    - '^\w+: (?:loading out-of-tree module|module license(?: ''[^'']+'')?) taints kernel'
    - '^\w+: module verification failed: signature and/or required key missing - tainting kernel'
  says: The kernel loaded a driver that is not part of Linux and marked itself as tainted. ZFS causes this on every node.
  source: Linux, kernel/module
  samples: ['kernel: nvidia: module verification failed: signature and/or required key missing - tainting kernel']

- id: routine.lock-debugging
  program: kernel
  match: '^Disabling lock debugging due to kernel taint'
  says: The kernel turned off a debugging feature because it is tainted.
  when: It is harmless at boot, where the ZFS modules cause it. At any other time, read the preceding lines, because a kernel error also taints the kernel.
  diagnose: [kernel-log]
  source: Linux, kernel/panic.c
  samples: ['kernel: Disabling lock debugging due to kernel taint']

- id: routine.interrupt-latency
  program: kernel
  match:
    - '^perf:? interrupt took too long \(\d+ > \d+\), lowering kernel\.perf_event_max_sample_rate'
    - '^hrtimer: interrupt took \d+ ns'
    - '^workqueue: \w+(?: \[\w+\])? hogged CPU for >\d+us \d+ times'
    - '^INFO: NMI handler \(\w+\) took too long to run'
    - '^hpet\d*: [Ll]ost \d+ (?:RTC|rtc) interrupts'
  says: An interrupt or a kernel job took longer than usual. The kernel adapted to it.
  when: A few lines for each boot are normal. Frequent lines together with stalls indicate overload.
  diagnose: [load]
  source: Linux, kernel/events and kernel/time
  samples: ['kernel: perf: interrupt took too long (2514 > 2500), lowering kernel.perf_event_max_sample_rate to 79500']

- id: routine.deprecated-interface
  program: kernel
  match:
    - '^bridge: filtering via arp/ip/ip6tables is no longer available by default.*'
    - '^Bridge firewalling registered'
    - ': the hash_elasticity option has been deprecated'
    - 'memfd_create\(\) (?:called )?without MFD_EXEC'
    - '^process ''[^'']+'' started with executable stack'
    - '^capability: warning: `[^'']+'' uses (?:32-bit capabilities|deprecated v2 capabilities)'
    - '^nf_conntrack: default automatic helper assignment has been turned off.*'
    - '^bpfilter: Loaded bpfilter_umh'
    - '^Started bpfilter'
    - '^NOTICE: Automounting of tracing to debugfs is deprecated'
    - 'using deprecated autoloading|the capability attribute has been deprecated'
  says: The kernel noted a changed default or the use of an outdated interface. Nothing failed.
  source: Linux
  samples: ['kernel: bridge: filtering via arp/ip/ip6tables is no longer available by default. Update your scripts to load br_netfilter if you need this.']

- id: routine.drop-caches
  program: kernel
  match: '^\S+ \(\d+\): drop_caches: [1-4]$'
  says: A process asked the kernel to drop its caches. No data is lost, but disk access is slower for a while.
  source: Linux, fs/drop_caches.c
  samples: ['kernel: bash (7310): drop_caches: 3']

- id: routine.interface-setup
  program: kernel
  match:
    - ': entered (?:allmulticast|promiscuous) mode$'
    - '^device \S+ entered promiscuous mode$'
    - '^IPv6: ADDRCONF\(NETDEV_CHANGE\): \S+ link becomes ready'
    - '^8021q: (?:802\.1Q VLAN Support|adding VLAN 0 to HW filter)'
    - '^tun: Universal TUN/TAP'
    - '^(?:e1000e?|igb|igc|ixgbe|i40e|ice): (?:Intel\(R\) |Copyright\(c\) |Copyright \(c\) )'
    - ' eth\d+: (?:\(PCI|Intel\(R\) |MAC: |PBA No|RTL|jumbo features|Tigon3 |Broadcom )'
    - ': (?:added PHC on |registered PHC clock|Interrupt Throttling Rate|Using MSI-X interrupts|Multiqueue Enabled)'
  general: true
  says: The kernel set up a network interface, as it does at boot and when a bridge or VLAN is configured.
  source: Linux, net/core
  samples: ['kernel: igb 0000:04:00.0 eno1: entered promiscuous mode', 'kernel: 8021q: adding VLAN 0 to HW filter on device bond0']

- id: routine.usb-detected
  program: kernel
  match:
    - '^usb [\w.-]+: (?:New USB device (?:found|strings)|Product: |Manufacturer: |SerialNumber: |We don''t know the algorithms for LPM)'
    - '^hub [\d.:-]+: (?:USB hub found|\d+ ports? detected)'
    - '^input: .+ as /devices/'
    - '^hid-generic \S+: (?:input|hiddev|hidraw)'
    - '^usb-storage \S+: USB Mass Storage device detected'
  says: The kernel detected a USB or input device. The virtual keyboard and media of a BMC also appear this way.
  when: It is expected at boot and when a device is connected. A device that is detected again and again has a faulty cable or too little power.
  source: Linux, drivers/usb
  samples: ['kernel: usb 1-4: New USB device found, idVendor=0557, idProduct=2419, bcdDevice= 1.00']

- id: routine.ps2-device-absent
  program: kernel
  match: '^(?:atkbd|psmouse) serio\d+: .*'
  says: A PS/2 keyboard or mouse is absent or did not respond as expected. This affects only input at the local console.
  source: Linux, drivers/input
  samples: ['kernel: psmouse serio1: Failed to reset mouse on isa0060/serio1: -5']

- id: routine.boot-memory
  program: kernel
  match:
    - '^(?:BIOS-e820: |BIOS-provided physical RAM map|e820: |reserve setup_data: |extended physical RAM map|last_pfn = |RAMDISK: |Memory: \d+K/|BRK \[0x)'
    - '^(?:Zone ranges:|Movable zone start|Early memory node ranges|Initmem setup node|NODE_DATA\(|Faking a node at|Fallback order for Node|Policy zone: |NUMA: |SRAT: PXM|Base memory trampoline|Using GB pages for direct)'
    - '^ *(?:DMA32|Normal|Device|node +\d+:) +(?:\[mem 0x\S+\]|empty)$'
    - '^ *DMA +\[mem 0x'
    - '^On node \d+(?:, zone \w+: \d+ pages in unavailable ranges| totalpages)'
    - '^Built \d+ zonelists'
    - '^[\w -]+ hash table entries: \d+'
    - '^(?:Freeing (?:SMP alternatives|initrd|unused)|Write protecting the kernel|(?:Trying to unpack rootfs image as|Unpacking) initramfs\.\.\.$)'
    - '^(?:HugeTLB:? (?:registered|\d+ KiB)|DMA: preallocated |SLUB: HWalign|mem auto-init: |pcpu-alloc: |percpu: Embedded|setup_percpu: |workingset: |zswap: loaded|zbud: loaded|software IO TLB: (?:area|mapped)|mempolicy: )'
    - '^(?:MTRR (?:default|fixed|variable|map)|x86/PAT: Configuration|x86/mm: (?:Memory block size|Checked W\+X mappings: passed)|total RAM covered: )'
    - '^PM: (?:hibernation: )?Registered nosave memory'
    - '^\[mem \S+\] available for PCI devices'
    - '^Scanning (?:\d+ areas )?for low memory corruption'
    - '^node \d+ deferred pages initialised'
  general: true
  says: At boot, the kernel listed the memory layout and sized its tables.
  source: Linux, mm
  samples: ['kernel: On node 1, zone Normal: 512 pages in unavailable ranges', 'kernel: TCP bind hash table entries: 65536 (order: 9, 2097152 bytes, linear)']
  not: ['kernel: e820: probe failed']

- id: routine.boot-cpu
  program: kernel
  match:
    - '^(?:KERNEL supported cpus|NX \(Execute Disable\)|x86/fpu: (?:Supporting|Enabled|xstate_offset|x87 FPU)|x86/cpu: User Mode|x86: Booting SMP|CPU topo: |Last level [id]TLB|process: using |signal: max sigframe)'
    - '^ *(?:Intel GenuineIntel|AMD AuthenticAMD|Hygon HygonGenuine|Centaur CentaurHauls|zhaoxin +Shanghai)'
    - '^smp: (?:Bringing up|Brought up)'
    - '^smpboot: (?:Allowing|CPU0: |Max logical|Total of|x86: Booting)'
    - '^(?:Calibrating delay loop|Booting paravirtualized kernel|Hypervisor detected: |Dynamic Preempt: |pid_max: |NR_IRQS:|IPI shorthand|x2apic(?: enabled|: IRQ)|IOAPIC(?:\[\d+\])?: apic_id|APIC: (?:Switch|Static)|Switched APIC routing|\.\.TIMER: vector|found SMP MP-table|TSC deadline timer|Using ACPI \(MADT\))'
    - '^microcode: (?:Current revision|Updated early|Microcode Update Driver|sig=|microcode updated early|CPU\d+: patch_level|updated early)'
    - '^(?:cpuidle: using governor|intel_pstate: (?:Intel P-state|HWP enabled|Disabling energy)|intel_rapl_common: Found|RAPL PMU: |thermal_sys: Registered|mce: CPU supports|MCE: In-kernel MCE decoding enabled|CPU0: Thermal monitoring enabled)'
    - '^\.\.\. (?:version|bit width|generic (?:registers|counters)|value mask|max period|fixed-purpose (?:events|counters)|event mask): '
    - '^(?:kvm(?:_amd)?|SVM): (?:Nested (?:Virtualization|Paging) enabled|TSC scaling supported|LBR virtualization supported|Virtual (?:VMLOAD|GIF))'
    - '^rcu: (?:Hierarchical|Preemptible hierarchical|RCU calculated|Adjusting geometry|srcu_init|\s*RCU restricting|\s*Max phase)'
    - '^\s*(?:Trampoline|Rude|Tracing) variant of Tasks RCU enabled'
    - '^(?:RCU Tasks(?: Rude| Trace)?|cblist_init_generic): Setting '
    - '^(?:tsc: (?:Detected |Fast TSC calibration using|Refined TSC)|clocksource: [\w-]+: mask: |clocksource: Switched to clocksource (?:tsc|kvm-clock)|sched_clock: Marking stable|kvm-clock: [Uu]sing |hpet0: (?:at MMIO|\d+ comparators))'
    - '^rtc_cmos \S+: (?:RTC can wake|alarms up to|registered as|setting system clock)'
  general: true
  says: At boot, the kernel set up the CPUs, their timers and their interrupts.
  source: Linux, arch/x86
  samples: ['kernel: smp: Brought up 2 nodes, 64 CPUs', 'kernel: tsc: Refined TSC clocksource calibration: 2994.375 MHz']
  not: ['kernel: smpboot: CPU 3 is now offline', 'kernel: rcu: INFO: rcu_preempt self-detected stall on CPU']

- id: routine.boot-firmware
  program: kernel
  match:
    - '^ACPI: (?:[A-Z0-9!]{4} 0x0|Reserving \w+ table|Added _OSI|Core revision|Early table checksum|Interpreter enabled|Using (?:IOAPIC|ACPI)|Enabled \d+ GPEs|\d+ ACPI AML tables|bus type |Dynamic OEM Table Load|HPET id|PM-Timer|Local APIC|SRAT: |IRQ\d+ used by)'
    - '^ACPI: (?:INT_SRC_OVR|LAPIC_NMI|X2APIC_NMI|PCI Root Bridge|PCI:? Interrupt [Ll]ink|(?:PM: )?\(supports S0|(?:button: )?(?:Power|Sleep) Button|EC: (?:EC |interrupt |event |0 stale|GPE=|Boot )|thermal: Thermal Zone|video: Video Device|\\_\S+: (?:New power resource|Enabled at IRQ|Found \d+ idle states))'
    - '^(?:SMBIOS [\d.]+ present|DMI: |efi: (?:EFI v|ACPI|Remove mem|Not removing mem|SMBIOS)|efivars: Registered|esrt: Reserving|secureboot: Secure boot (?:dis|en)abled|Secure boot (?:dis|en)abled|acpiphp: |pnp: PnP ACPI|HEST: Table parsing|GHES: APEI firmware first|ERST: Error Record Serialization Table \(ERST\) support is initialized|pstore: (?:Registered|Using crash dump compression))'
    - '^system 00:\w+: \[(?:io|mem) [^\]]+\] (?:has been|could not be) reserved'
    - '^pnp 00:\w+: (?:Plug and Play|\[dma )'
    - '^ipmi_si[\w .:-]*: (?:IPMI |Adding |Trying |ipmi_platform: |Found new BMC|Using irq|dmi-ipmi)'
    - '^(?:IPMI message handler: version|ipmi device interface|ipmi_ssif: IPMI SSIF)'
  general: true
  says: At boot, the kernel read the tables and the interfaces of the firmware.
  source: Linux, drivers/acpi and drivers/firmware
  samples: ['kernel: ACPI: SSDT 0x000000006F7A1000 0004D2 (v02 VENDOR CpuSsdt 00003000 INTL 20200717)', 'kernel: system 00:02: [mem 0xfed40000-0xfed44fff] could not be reserved']
  not: ['kernel: ACPI: thermal: Critical temperature reached']

- id: routine.boot-pci
  program: kernel
  match:
    - '^pci \S+: (?:\[[0-9a-f]{4}:[0-9a-f]{4}\] type |reg 0x|(?:VF )?BAR \d+:? (?:assigned )?\[|VF\(n\) BAR|ROM \[|PME# supported|supports D[12]|PCI bridge to| *bridge window \[|enabling Extended Tags|Adding to iommu group|vgaarb: |Video device with|quirk: |legacy IDE quirk|PTM enabled)'
    - '^pci_bus \S+: (?:root bus resource|resource \d+ |on NUMA node|busn_res: \[|extended config space not accessible)'
    - '^pcieport \S+: (?:PME: Signaling|AER: enabled|DPC: enabled|DPC: error containment capabilities|pciehp: Slot #)'
    - '^PCI(?: host bridge to bus|: (?:Using |CLS |MMCONFIG |ECAM |pci_cache_line_size|Ignoring E820|not using (?:MMCONFIG|ECAM))|-DMA: (?:Using software bounce|Intel\(R\)))'
    - '^iommu: (?:Default domain type|DMA domain TLB invalidation policy)'
    - '^DMAR(?:-IR)?: (?:Host address width|DRHD base|RMRR base|ATSR flags|RHSA base|dmar\d+: (?:reg_base_addr|Using)|IOAPIC id|HPET id|Queued invalidation|Enabled IRQ remapping|IOMMU enabled|Intel\(R\) Virt|No (?:ATSR|SATC|RMRR) found|IOMMU feature \w+ inconsistent)'
    - '^AMD-Vi: (?:Using global|Extended features|Interrupt remapping enabled|Virtual APIC enabled|X2APIC enabled)'
    - ': enabling device \(\d{4} -> \d{4}\)$'
    - '^(?:[xeuo]hci[_-](?:hcd|pci)) \S+: (?:\w+ Host Controller|new USB bus registered|hcc params|Host supports USB|irq \d+, io|USB 2\.0 started|debug port|detected \d+ ports)'
  general: true
  says: At boot, the kernel listed the PCI devices and assigned their resources.
  source: Linux, drivers/pci
  samples: ['kernel: pci 0000:17:00.1: Adding to iommu group 21', 'kernel: pcieport 0000:00:1c.0: AER: enabled with IRQ 122']
  not: ['kernel: DMAR: DRHD: handling fault status reg 2', 'kernel: pcieport 0000:00:1c.0: AER: device recovery failed']

- id: routine.boot-subsystems
  program: kernel
  match:
    - '^(?:NET: Registered |Key type \S+ registered|Asymmetric key parser|Initialise system trusted|Load(?:ed|ing compiled-in(?: \w+)?) X\.509 cert|integrity: (?:Load(?:ed|ing) X\.509|\w+ [Kk]eyring initialized)|blacklist: Loading|io scheduler \S+ registered|usbcore: registered|NetLabel: |(?:TCP|sctp): Hash tables|Process accounting resumed|Segment Routing with|In-situ OAM|PPP generic driver|Initializing XFRM|drop_monitor: Initializing)'
    - '^(?:AppArmor: AppArmor |LSM(?: support for|: )|landlock: Up and running|Yama: |evm: (?:security\.|HMAC attrs|Initialising)|ima: Allocated hash|audit: initializing netlink|random: crng init done|kprobes: kprobe jump|ftrace: allocat|registered taskstats|devtmpfs: initialized|pinctrl core: |clk: Disabling unused|PM: genpd: Disabling unused|PM: RTC time|PM: +Magic number)'
    - '^(?:SCSI subsystem initialized|libata version|Block layer SCSI generic|device-mapper: (?:uevent: version|ioctl: \S+ \(\S+\) initialised)|ZFS: Loaded module v|loop: module loaded|fuse: init |squashfs: version|VFS: (?:Disk quotas|Dquot-cache)|Btrfs loaded|SGI XFS with|raid6: (?:\w+ +(?:gen|xor)\(\)|using |skipped pq|\.\.\.\. xor)|xor: (?:automatically|measuring|using)|async_tx: api|cryptd: max_cpu_qlen)'
    - '^(?:Console: (?:colour|switching)|printk: (?:legacy )?console \[|Serial: 8250|serio: i8042 |i8042: PNP: PS/2|mousedev: PS/2|Linux agpgart|vgaarb: loaded|fbcon: |\[drm\] Initialized |hid: raw HID|usbhid: USB HID|i2c_dev: i2c|shpchp: Standard|ledtrig-cpu: |pps_core: |PTP clock support|EDAC MC: Ver|RAS: Correctable Errors collector initialized|dca service started)'
    - '^(?:alg: (?:No test for|self-tests for .* passed)|random: (?:\S+ uninitialized urandom read|\d+ urandom warning)|(?:efifb|vesafb): |i801_smbus \S+: (?:SMBus using|SPD Write Disable)|piix4_smbus \S+: SMBus Host)'
    - '^audit: type=2000 audit\(\S+ state=initialized'
    - '^\S+: ttyS\d+ at (?:I/O|MMIO)'
    - '^\w+: device handler registered$'
    - '^(?:AES CTR mode by8|AVX2? version of gcm|SSE version of gcm)'
    - '^softdog: +(?:initialized\. )?soft_\w+=.*'
  general: true
  says: At boot, the kernel initialized one of its subsystems or drivers.
  source: Linux
  samples: ['kernel: NET: Registered PF_VSOCK protocol family', 'kernel: RAS: Correctable Errors collector initialized.']
  not: ['kernel: integrity: Problem loading X.509 certificate -65']
