# Hardware and power: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [hardware.pcie_corrected, hardware.controller_complaint, hardware.error_corrected]
  verdict: depends
  when: An isolated message usually has no effect. Recurring ones indicate a hardware problem.
  diagnose: [hardware, kernel-log]
- kinds: [memory_error]
  where: {kind: CE}
  means: The memory controller corrected a memory error (CE).
  verdict: depends
  when: >-
    An isolated corrected error has no effect. Recurring errors on the same memory module indicate that it is failing.
  diagnose: [hardware, bmc]
- kinds: [memory_error]
  means: The memory controller reported a memory error that it could not correct.
  verdict: trouble
  diagnose: [hardware, bmc]
- kinds: [hardware.error_part, hardware.error_section]
  signatures: [mce, kernel.ghes]
  verdict: depends
  when: >-
    The adjacent lines show whether the error was corrected. An isolated corrected error has no effect, but an
    uncorrected or recurring one indicates a hardware fault.
  diagnose: [hardware, bmc]
- kinds: [hardware.machine_check, hardware_error, hardware_error_previous_boot, hardware.memory_failure, nmi_unknown]
  verdict: trouble
  diagnose: [hardware, bmc]
- kinds: [hardware.pcie_error]
  verdict: trouble
  diagnose: [kernel-log, pci]
  rules: [pcie-errors]
- kinds: [hardware.irq_disabled]
  verdict: trouble
  diagnose: [kernel-log, pci]
  rules: [interrupt-switched-off]
- signatures: [hba-probe-failed]
  verdict: trouble
  diagnose: [kernel-log, pci]
  rules: [device-refused, pool-missing]
- kinds: [hardware.device_stuck, hardware.driver_refused]
  verdict: trouble
  diagnose: [kernel-log, pci]
- kinds: [hardware.iommu_fault]
  verdict: trouble
  diagnose: [kernel-log, pci]
  rules: [device-reads-foreign-memory]
- kinds: [previous_reset_reason]
  verdict: depends
  when: >-
    It is harmless after a requested reboot or power-on. A watchdog, thermal or hardware error as the reason explains an
    unexpected reset.
  diagnose: [boots, bmc]
- kinds: [thermal_shutdown]
  verdict: trouble
  diagnose: [temperature, bmc]
- kinds: [thermal_throttle]
  verdict: depends
  when: Brief throttling can occur under full load. From about 20 messages an hour, it indicates a cooling problem.
  diagnose: [temperature]
- kinds: [ups_power_failure, ups_shutdown_started, ups_contact_lost, ups.shutdown_forced]
  verdict: trouble
  diagnose: [ups]
- kinds: [ups.contact_back, ups.power_back, hardware.nvme_controller, hardware.device_passed]
  verdict: harmless
- kinds: [ups.shutdown_requested]
  verdict: depends
  when: It is expected in a test, and from a script that shuts the node down after some time on battery.
  diagnose: [ups]
- kinds: [ups_timer_ended]
  verdict: depends
  when: It depends on the script of the timer, which often shuts down the node after a power failure.
  diagnose: [ups]
- kinds: [bmc_event]
  where: {event: {contains: [Power off, Power cycle, Graceful]}}
  verdict: depends
  when: It is expected if the node was powered off or restarted intentionally.
  diagnose: [bmc, boots]
- kinds: [bmc_event]
  verdict: trouble
  diagnose: [bmc]
  rules: [bmc-names-hardware]
- kinds: [hardware.usb_gone]
  verdict: depends
  when: >-
    It is harmless if the device was unplugged intentionally. It matters if a disk, a NIC or a guest depends on the
    device.
  diagnose: [kernel-log]
- kinds: [host.no_virtualization]
  verdict: depends
  when: It is harmless if the node runs only containers. VMs cannot use KVM on this node.
  diagnose: [cpu]
- kinds:
    - kernel_firmware
    - nic_firmware_version
    - hardware.sata_controller
    - hardware.scsi_host
    - hardware.sata_port
    - hardware.usb_back
    - bmc_event_over
    - host_is_virtual_machine
  verdict: harmless
