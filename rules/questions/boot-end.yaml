# A boot ended without a shutdown: what ended it? Weights are log-odds; each says why it speaks for or against.
# Sources of the markers: pve-ha-manager:src/watchdog-mux.c, linux:drivers/watchdog, linux:arch/x86/kernel/cpu/amd.c
# (bits of the reset reason; softdog, sysrq-b and an ordinary reboot all give `0x6 to 0xCF9` and weigh nothing), systemd, ipmitool.
# What a log does not say weighs only where it would have been said: `absence` needs a whole log of that time.
id: boot-end
about: {as: end, state: node.ended, where: {manner: [unclean]}}
hypotheses:
  - name: watchdog
    cause: fencing
    prior: -2.0
    for:
      - {weight: 6.0, stated: true, because: "watchdog-mux lost a client and stopped updating the watchdog", event: [watchdog_expired, watchdog_client_died], on: same, between: [end.start - 2m, end.end]}
      - {weight: 7.0, stated: true, because: "the watchdog driver reported a timeout", event: [softdog_reboot, kernel_watchdog_pretimeout], on: same, between: [end.start - 2m, end.end]}
      - {weight: 2.5, because: "watchdog-mux exited with clients still connected", event: watchdog_mux_exit_active, on: same, between: [end.start - 2m, end.end]}
      - {weight: 2.5, because: "the watchdog was about to expire, and no later update was detected", state: node.watchdog_expiring, where: {outcome: [expired, unknown]}, on: same, between: [end.start - 2m, end.end]}
      - {weight: 4.0, because: "the LRM had lost its lock while it was armed", state: ha.lost_agent_lock, on: same, between: [end.start - 90s, end.start + 30s]}
      - {weight: 1.0, because: "HA was armed on the node", state: ha.armed, on: same, between: [end.start - 2m, end.end]}
      # The wait for quorum after a start is normal, unless it never ended.
      - {weight: 1.5, because: "the node had no quorum at the end of its log", any: [{state: node.inquorate, where: {opened_by: {not: start}}, on: same, between: [end.start - 90s, end.start]}, {state: node.inquorate, where: {closed_by: {not: gained}}, on: same, between: [end.start - 90s, end.start]}]}
      # A reset loses up to a minute of the journal, and with it the loss of quorum that follows the loss of the links.
      - {weight: 1.5, because: "the node had lost its corosync links at the end of its log", state: node.lock_renewal, where: {mechanism: no_links}, on: same, between: [end.start, end.start]}
      - weight: 3.0
        because: "HA was armed when the node lost its links, and the node booted again as soon as it would after a reset"
        all:
          - {state: node.lock_renewal, where: {lacks_last_lines: "yes"}, on: same, between: [end.start, end.start]}
          - {any: [{state: ha.armed, on: same, between: [end.start - 1s, end.start]}, {state: node.fence_claimed, where: {acknowledged: "yes", planned: "no"}, on: same, between: [end.start, end.end]}]}
          - {state: node.ended, where: {gap_s: {below: 900}}, on: same, between: [end.start, end.start]}
      - {weight: 4.0, because: "the node kept running without quorum for the length of the watchdog timeout after its log ended", state: node.cut_off_alive, on: same, between: [end.start, end.end]}
      - {weight: 2.0, because: "the HA manager fenced the node and acquired its lock", state: node.fence_claimed, where: {acknowledged: "yes"}, on: same, between: [end.start - 3m, end.end + 5m]}
      - {weight: 1.0, because: "the kernel reported that the watchdog was left running", event: kernel_watchdog_not_stopped, on: same, between: [end.start - 30s, end.end]}
      - {weight: 2.0, because: "the HA services could not write to pmxcfs or were stalled in the last minutes, which prevents lock renewal", event: [lrm_status_write_failed, ha_cluster_fs_unavailable, ha_loop_too_long], on: same, between: [end.start - 3m, end.end]}
      - {weight: 1.5, because: "the next boot reported a hardware watchdog as the reason for the reset", event: previous_reset_reason, where: {value: {bit: [25]}}, on: same, between: [end.end - 10s, end.end + 15m]}
      - {weight: 1.5, because: "the boot status of the watchdog shows that it reset the machine", snapshot: watchdog_bootstatus, on: same, between: [end.end - 5m, end.end + 10s]}
      - {weight: 1.5, because: "the BMC recorded a watchdog event", event: bmc_event, where: {event: {contains: [watchdog]}}, on: same, between: [end.start - 10m, end.end + 10m]}
      - {weight: 1.5, because: "the BMC's event log shows that a watchdog reset the machine", state: node.bmc_record, where: {what: watchdog}, on: same, between: [end.start - 10m, end.end + 10m]}
    against:
      - {weight: 4.0, because: "the log of the HA services shows that the watchdog was not armed", state: node.ended_unarmed, on: same, between: [end.start, end.start]}
      - {weight: 1.5, because: "no sign was detected that HA was armed on the node", absence: {any: [{state: ha.armed, on: same, between: [end.start - 20m, end.end]}, {state: node.fence_claimed, where: {acknowledged: "yes", planned: "no"}, on: same, between: [end.start - 3m, end.end + 5m]}]}, coverage: best_effort}
      - {weight: 2.5, because: "no loss of quorum or of the HA lock was detected on the node in its last minutes", all: [{absence: {any: [{state: node.inquorate, where: {opened_by: {not: start}}, on: same, between: [end.start - 3m, end.start]}, {state: node.inquorate, where: {closed_by: {not: gained}}, on: same, between: [end.start - 3m, end.start]}, {state: ha.lost_agent_lock, on: same, between: [end.start - 3m, end.start]}, {state: node.watchdog_expiring, on: same, between: [end.start - 3m, end.start]}, {event: [watchdog_expired, watchdog_client_died, watchdog_mux_exit_active, lrm_status_write_failed, ha_loop_too_long], on: same, between: [end.start - 3m, end.start]}]}, coverage: best_effort}, {absence: {event: watchdog_expired, on: same, between: [end.start - 1m, end.start]}, coverage: required}, {absence: {any: [{state: node.cut_off_alive, on: same, between: [end.start, end.end]}, {state: node.lock_renewal, where: {mechanism: no_links}, on: same, between: [end.start, end.start]}]}, coverage: best_effort}]}
      - {weight: 1.5, disproves: false, because: "no line shows the reset, and the HA manager also fences a node that has lost power", all: [{state: node.lock_renewal, where: {lacks_last_lines: "yes"}, on: same, between: [end.start, end.start]}, {state: node.fence_claimed, where: {acknowledged: "yes"}, on: same, between: [end.start - 3m, end.end + 5m]}]}
      - {weight: 4.0, because: "the kernel panicked", event: kernel_panic, on: same, between: [end.start - 2m, end.end]}
      - {weight: 2.5, because: "the BMC recorded a power loss, a power cycle, a reset or a press of the power button", state: node.bmc_record, where: {what: [power_lost, power_cycled, reset, power_button]}, on: same, between: [end.start - 2m, end.end]}
      - {weight: 2.5, because: "the CPU reports a hardware error or its thermal limit as the reason for the reset", event: previous_reset_reason, where: {value: {bit: [0, 9, 23, 24, 27, 29, 30, 31]}}, on: same, between: [end.end - 10s, end.end + 15m]}
    asks_for: node_log
    decided_by: "the last minute of the node's previous boot (`journalctl -b -1`)"
  - name: kernel-panic
    cause: kernel_panic
    prior: 0.0
    for:
      - {weight: 7.0, stated: true, because: "the kernel panicked", event: kernel_panic, on: same, between: [end.start - 2m, end.end]}
      - {weight: 9.0, stated: true, because: "a console capture shows a kernel panic on the node", state: node.ended, where: {unclean_markers: {has: crash_record}}, on: same, between: [end.start, end.start]}
      - {weight: 4.0, because: "an undated console capture shows a kernel panic on the node", state: node.ended, where: {unclean_markers: {has: undated_crash_record}}, on: same, between: [end.start, end.start]}
      - {weight: 4.0, stated: true, because: "the next boot found a crash record (pstore)", event: pstore_record, on: same, between: [end.end - 10s, end.end + 10m]}
      - {weight: 2.5, because: "the kernel reported an oops, a hard lockup or a ZFS panic shortly before", event: [kernel_oops, hard_lockup, zfs_panic], on: same, between: [end.start - 5m, end.end]}
      - {weight: 4.0, because: "the kernel reported an oops or a ZFS panic in the last hour, and the node then had hung tasks or lockups", all: [{event: [kernel_oops, zfs_panic], on: same, between: [end.start - 1h, end.start - 5m]}, {absence: {event: boot_started, on: same, between: [end.start - 1h, end.start - 5m]}, coverage: best_effort}, {event: [hung_task, soft_lockup, rcu_stall], on: same, between: [end.start - 20m, end.start]}]}
      - {weight: 3.0, because: "the BMC recorded that the operating system stopped", event: bmc_event, where: {event: {contains: ["os stop", "os critical stop"]}}, on: same, between: [end.start - 10m, end.end + 10m]}
      - {weight: 3.0, because: "the BMC's event log shows that the operating system stopped", state: node.bmc_record, where: {what: os_stop}, on: same, between: [end.start - 10m, end.end + 10m]}
    against:
      - {weight: 1.0, because: "no panic, oops or lockup message is dated within the node's last minutes, although these messages often do not reach the disk", absence: {event: [kernel_panic, kernel_oops, hard_lockup, soft_lockup], on: same, between: [end.start - 5m, end.end]}, coverage: best_effort}
      - {weight: 2.5, because: "the BMC recorded a power loss, a power cycle, a reset or a press of the power button", state: node.bmc_record, where: {what: [power_lost, power_cycled, reset, power_button]}, on: same, between: [end.start - 2m, end.end]}
    decided_by: "/sys/fs/pstore, /var/lib/systemd/pstore, /var/crash and any serial or netconsole log"
  - name: hardware
    cause: hardware
    prior: -1.0
    for:
      - {weight: 6.0, stated: true, because: "the firmware of the next boot reported a hardware error from the previous boot", event: hardware_error_previous_boot, on: same, between: [end.end - 10s, end.end + 15m]}
      - {weight: 4.0, because: "the CPU still held an uncorrected error at the next boot", event: hardware_error, where: {status: {bit: [61]}}, on: same, between: [end.end - 10s, end.end + 2m]}
      - {weight: 5.0, stated: true, because: "the CPU reports a hardware error as the reason for its last reset", event: previous_reset_reason, where: {value: {bit: [23, 24, 27, 29, 30, 31]}}, on: same, between: [end.end - 10s, end.end + 15m]}
      - {weight: 3.5, because: "the hardware reported errors around the time that the node went down", event: [hardware_error, memory_error, hardware.machine_check], on: same, between: [end.start - 30m, end.end + 2m]}
      - {weight: 3.0, because: "the BMC recorded a critical interrupt", event: bmc_event, where: {event: {contains: [critical interrupt]}}, on: same, between: [end.start - 10m, end.end + 10m]}
      - {weight: 3.5, because: "the BMC's event log shows a hardware fault", state: node.bmc_record, where: {what: hardware}, on: same, between: [end.start - 10m, end.end + 10m]}
      - {weight: 2.0, stated: true, because: "the BMC recorded a fatal CPU, bus or memory error", state: node.bmc_record, where: {record: {contains: ["ierr", "uncorrectable", "fatal", "multi-bit"]}}, on: same, between: [end.start - 2m, end.end + 2m]}
    against:
      - {weight: 0.5, because: "no hardware error was detected in the kernel log at that time", absence: {event: [hardware_error, memory_error, hardware_error_previous_boot], on: same, between: [end.start - 30m, end.end]}, coverage: best_effort}
      - {weight: 2.5, because: "the kernel panicked, and no hardware error was detected", all: [{event: kernel_panic, on: same, between: [end.start - 2m, end.end]}, {absence: {event: [hardware_error, memory_error, hardware_error_previous_boot, hardware.machine_check], on: same, between: [end.start - 30m, end.end + 5m]}, coverage: best_effort}]}
    asks_for: bmc_log
    decided_by: "the BMC's event log (`ipmitool sel elist`) and the output of `ras-mc-ctl --errors`"
  - name: thermal
    cause: thermal
    prior: -2.5
    for:
      - {weight: 6.0, stated: true, because: "the kernel reported a critical temperature", event: thermal_shutdown, on: same, between: [end.start - 10m, end.end]}
      - {weight: 6.0, stated: true, because: "the CPU reports its thermal limit as the reason for its last reset", event: previous_reset_reason, where: {value: {bit: [0, 9]}}, on: same, between: [end.end - 10s, end.end + 15m]}
      - {weight: 1.5, because: "the CPU was thermally throttled", event: thermal_throttle, on: same, between: [end.start - 30m, end.end]}
      - {weight: 4.0, because: "the BMC's event log shows a critical temperature", state: node.bmc_record, where: {what: thermal}, on: same, between: [end.start - 10m, end.end + 2m]}
      - {weight: 5.0, stated: true, because: "the BMC's event log shows that the hardware reached its thermal limit", state: node.bmc_record, where: {record: {contains: ["thermal trip", "upper non-recoverable", "over-temperature", "overheat", "critical temperature"]}}, on: same, between: [end.start - 10m, end.end + 2m]}
    against:
      - {weight: 1.5, because: "the kernel logged no temperature warning in the node's last 30 minutes", absence: {event: [thermal_shutdown, thermal_throttle], on: same, between: [end.start - 30m, end.start]}, coverage: required}
    asks_for: bmc_log
    decided_by: "the BMC's event log and the room temperature"
  - name: power-loss
    cause: power_loss
    prior: 0.0
    for:
      - {weight: 5.0, because: "a UPS reported a power failure", event: ups_power_failure, on: any, between: [end.start - 30m, end.end]}
      - {weight: 5.0, because: "the BMC recorded a loss of power or a failed power supply", any: [{event: bmc_event, where: {event: {contains: ["ac lost", "input lost"]}}, on: same, between: [end.start - 10m, end.end + 10m]}, {all: [{event: bmc_event, where: {event: {contains: "power supply"}}, on: same, between: [end.start - 10m, end.end + 10m]}, {event: bmc_event, where: {event: {contains: "failure detected"}}, on: same, between: [end.start - 10m, end.end + 10m]}]}]}
      - {weight: 5.5, stated: true, because: "the BMC's event log shows that the power was lost", state: node.bmc_record, where: {what: power_lost}, on: same, between: [end.start - 10m, end.end + 10m]}
      - {weight: 2.0, because: "the CPU reports a power state transition as the reason for its last reset", event: previous_reset_reason, where: {value: {bit: [21]}}, on: same, between: [end.end - 10s, end.end + 15m]}
      - {weight: 1.5, because: "another node went down unexpectedly within seconds of this one", state: node.ended, on: other, where: {manner: unclean}, between: [end.start - 5s, end.start + 5s]}
      - {weight: 2.0, because: "the node logged nothing for more than ten minutes and then booted within seconds of {end.fields.booted_with}, as happens when power returns", all: [{state: node.ended, where: {booted_with: {not: ""}, gap_s: {above: 600}}, on: same, between: [end.start, end.start]}, {absence: {state: [node.inquorate, ha.lost_agent_lock], on: same, between: [end.start - 3m, end.start]}, coverage: best_effort}]}
      - {weight: 0.7, because: "no warning sign, such as a kernel oops, panic or watchdog expiry, was detected on the node in its last minutes", absence: {any: [{state: node.inquorate, on: same, between: [end.start - 3m, end.start]}, {state: node.lock_renewal, where: {mechanism: no_links}, on: same, between: [end.start, end.start]}, {event: [kernel_oops, kernel_panic, soft_lockup, hung_task, watchdog_about_to_expire, watchdog_expired, ha_lock_lost], on: same, between: [end.start - 5m, end.start]}]}, coverage: best_effort}
    against:
      - {weight: 1.5, because: "the node booted again within 25 seconds of its last log line, which is faster than a typical power-on self-test", state: node.ended, where: {gap_s: {below: 25}}, on: same, between: [end.start, end.start]}
      - {weight: 3.0, because: "the CPU reports another reason for its last reset", event: previous_reset_reason, where: {value: {bit: [0, 1, 9, 16, 23, 25, 26, 27, 30, 31]}}, on: same, between: [end.end - 10s, end.end + 15m]}
    excluded_by:
      - {because: "the kernel panicked at the end of its log", event: kernel_panic, on: same, between: [end.start - 1m, end.end]}
      - {because: "the firmware kept the record of the kernel's crash", event: pstore_record, on: same, between: [end.end - 10s, end.end + 10m]}
    asks_for: bmc_log
    decided_by: "the BMC's event log (`ipmitool sel elist`) and the log of the UPS or PDU"
  - name: reset
    cause: reset_button_or_bmc
    prior: -0.3
    for:
      - {weight: 3.5, because: "the BMC recorded a power-off or a power cycle", event: bmc_event, where: {event: {contains: ["power off", "power cycle"]}}, on: same, between: [end.start - 10m, end.end + 10m]}
      - {weight: 4.5, stated: true, because: "the BMC's event log shows that the machine was reset, powered off or power-cycled", state: node.bmc_record, where: {what: [power_cycled, reset, power_button]}, on: same, between: [end.start - 10m, end.end + 10m]}
      - {weight: 5.0, stated: true, because: "the CPU reports a button, a reset pin or a remote command as the reason for its last reset", event: previous_reset_reason, where: {value: {bit: [1, 4, 16, 17, 26]}}, on: same, between: [end.end - 10s, end.end + 15m]}
      - {weight: 7.0, stated: true, because: "a forced reboot command was run", event: forced_reboot_typed, on: same, between: [end.start - 1m, end.end]}
      - {weight: 5.0, stated: true, because: "a reset was triggered through SysRq", event: sysrq_reboot, on: same, between: [end.start - 1m, end.end]}
      - {weight: 1.5, because: "a power button event was logged just before", event: power_button_pressed, on: same, between: [end.start - 1m, end.end]}
    against:
      - {weight: 3.0, because: "the kernel panicked at the end of its log", event: kernel_panic, on: same, between: [end.start - 1m, end.end]}
    asks_for: bmc_log
    decided_by: "the BMC's event log and audit log"
  - name: hypervisor-reset
    cause: hypervisor_reset
    prior: -3.0
    for:
      - {weight: 3.5, because: "the node is itself a virtual machine", event: host_is_virtual_machine, on: same, between: [end.start - 30d, end.end + 15m]}
    against:
      - {weight: 3.0, because: "no hypervisor was detected in the kernel's boot messages", all: [{event: boot_started, on: same, between: [end.end - 10s, end.end + 1m]}, {absence: {event: host_is_virtual_machine, on: same, between: [end.end, end.end + 1m]}, coverage: required}, {absence: {event: host_is_virtual_machine, on: same}, coverage: best_effort}]}
    decided_by: "the log of the hypervisor that runs this node"
  - name: starved-host
    cause: starved_host
    prior: -1.0
    for:
      - {weight: 2.5, because: "lockups, stalls or hung tasks were logged before the node went down", event: [soft_lockup, rcu_stall, hung_task, kernel.hung_task], on: same, between: [end.start - 10m, end.end]}
      - {weight: 1.5, because: "the lockups, stalls or hung tasks continued into the last minute", event: [soft_lockup, rcu_stall, hung_task, kernel.hung_task], on: same, between: [end.start - 1m, end.end]}
      - {weight: 1.5, because: "corosync was not scheduled for a time", state: node.paused, on: same, between: [end.start - 5m, end.end]}
      - {weight: 3.0, because: "the node's metrics show an overload at that time", all: [{state: node.burdened, where: {how: [io, cpu]}, on: same, between: [end.start - 2m, end.start]}, {absence: {state: [ha.lost_agent_lock, node.watchdog_expiring, node.inquorate], on: same, between: [end.start - 3m, end.start]}, coverage: best_effort}]}
      - {weight: 1.5, because: "the OOM killer had been invoked", event: [oom_kill, host.oom_invoked, service.oom_killed], where: {}, on: same, between: [end.start - 10m, end.end]}
      - {weight: 3.5, because: "the next boot reported a hardware watchdog as the reason for the reset, which a stalled node triggers even without HA", event: previous_reset_reason, where: {value: {bit: [25]}}, on: same, between: [end.end - 10s, end.end + 15m]}
      - {weight: 3.0, because: "the BMC's event log shows that a watchdog reset the machine, which a stalled node triggers even without HA", state: node.bmc_record, where: {what: watchdog}, on: same, between: [end.start - 10m, end.end + 10m]}
      - {weight: 3.5, because: "the boot status of the watchdog shows that it reset the machine, which a stalled node triggers even without HA", snapshot: watchdog_bootstatus, on: same, between: [end.end - 5m, end.end + 10s]}
      - {weight: 3.0, because: "the BMC recorded a watchdog event, which a stalled node triggers even without HA", event: bmc_event, where: {event: {contains: [watchdog]}}, on: same, between: [end.start - 10m, end.end + 10m]}
    against:
      - {weight: 1.0, because: "no lockup, stall, hung task, pause or OOM kill was detected on the node in its last ten minutes", absence: {any: [{event: [soft_lockup, rcu_stall, hung_task, kernel.hung_task, oom_kill], on: same, between: [end.start - 10m, end.start]}, {state: node.paused, on: same, between: [end.start - 10m, end.start]}]}, coverage: required}
      - {weight: 3.0, because: "the kernel panicked, and the panic message mentions no lockup or memory shortage", all: [{event: kernel_panic, on: same, between: [end.start - 1m, end.end]}, {absence: {event: kernel_panic, where: {reason: {contains: [memory, lockup, hung_task, stall]}}, on: same, between: [end.start - 1m, end.end]}, coverage: best_effort}]}
    decided_by: "the node's load and memory graphs for the preceding minutes"
  - name: out-of-memory
    cause: out_of_memory
    prior: -3.0
    for:
      - {weight: 8.5, because: "the node's metrics show that its memory was nearly exhausted beforehand", state: node.burdened, where: {how: memory}, on: same, between: [end.start - 30m, end.end]}
    against:
      - {weight: 3.0, because: "the kernel panicked, and the panic message mentions no memory shortage", all: [{event: kernel_panic, on: same, between: [end.start - 1m, end.end]}, {absence: {event: kernel_panic, where: {reason: {contains: memory}}, on: same, between: [end.start - 1m, end.end]}, coverage: best_effort}]}
    decided_by: "the node's console (serial, netconsole or BMC) for OOM killer messages that did not reach the disk"
  - name: planned
    cause: planned
    prior: -6.0
    excluded_by:
      - {because: "the boot ended without a completed shutdown", state: node.ended, where: {manner: unclean}, on: same, between: [end.start, end.start]}
  - name: unknown
    cause: unknown
    prior: 1.5
    asks_for: bmc_log
    decided_by: "the BMC's event log (`ipmitool sel elist`) and any serial or netconsole log"
