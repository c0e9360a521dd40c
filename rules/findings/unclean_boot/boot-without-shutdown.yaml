id: boot-without-shutdown
class: unclean_boot
title: "{node} went down {end.fields.cut}"
summary: "{node} went down {end.fields.cut}.[[ Its last record before that is from {end.start}.]][[ The kernel had logged a warning at {warning.at}: “{warning.quote}”.]][[ Corosync reported it missing at {departed.end}.]][[ Its metrics show that it was still running at {sampled.end}.]][[ Its last status update is from {word.start}.]][[ The node booted again at about {end.end}.]][[ {end.fields.booted_with} booted within seconds of it.]][[ Its memory usage had risen from {burden.fields.before} to {burden.fields.memory} percent since {burden.start}.]][[ Its swap was {burden.fields.swap} percent full.]][[ Its BMC recorded this event at {bmc.start}: {bmc.fields.record}.]][[ HA had been disarmed since {disarmed.start} and does not recover guests in that state.]]"
headline:
  says: "went down {end.fields.cut}"
  reason: "the node[[ {elsewhere}]] went down {end.fields.cut}"
  lead: "[[The error record of the firmware names PCIe device {part.fields.device}.]][[The error record of the firmware names memory module {part.fields.part2}.]][[The error record of the firmware names component {part.fields.part}.]][[ The kernel had logged a warning at {warning.at}.]][[ {clock.node} booted with a clock that had lost its time, which suggests that it had been without power.]]"
  consequence: "[[{end.fields.booted_with} booted again within seconds of it.]][[ The task list shows that {listed.node} booted again.]]"
phrases:
  end.fields.cut: {"": "unexpectedly (unclean shutdown)", "yes": "in the middle of a shutdown"}
course: event
criticality: high
severity_reason: "a node stopped without a clean shutdown, which can lose unwritten data"
check: "Unclean shutdown"
per: node
find:
  - {as: end, verdict: boot-end, is: [power-loss, kernel-panic, hardware, thermal, reset, hypervisor-reset, starved-host, out-of-memory, unknown]}
  - {as: normal, absence: {event: [boot.rescue_mode, boot.emergency_mode], on: same, between: [end.start - 5m, end.start]}, coverage: best_effort}
  - {as: booted, absence: {state: node.emergency, on: same, between: [end.start, end.start]}, coverage: best_effort}
  - {as: unexplained, absence: {event: forced_reboot_typed, on: same, between: [end.start - 1m, end.end]}, coverage: best_effort}
  - {as: unheard, absence: {state: node.unreachable, where: {manner: clean}, on: same, between: [end.start + 30s, end.end]}, coverage: best_effort}
  - {as: marker, event: [journal_unclean, filesystem_recovery, syslog_nul_bytes, pstore_record, hardware_error_previous_boot, previous_reset_reason], on: same, between: [end.start, end.end + 10m], optional: true}
  - {as: firmware, event: hardware_error_previous_boot, on: same, between: [end.end - 5s, end.end + 1m], optional: true}
  - {as: part, state: node.failed_part, where: {severity: {not: [corrected, info]}}, on: same, between: [firmware.start, firmware.start + 2s], optional: true}
  - {as: warning, event: kernel_warning, on: same, between: [end.start - 10m, end.start], pick: last, optional: true}
  - {as: word, state: node.last_word, on: same, between: [end.start - 1m, end.end], pick: last, optional: true}
  - {as: bmc, state: node.bmc_record, where: {what: {not: fan}}, on: same, between: [end.start - 10m, end.end + 10m], optional: true}
  - {as: burden, state: node.burdened, where: {how: memory}, on: same, between: [end.start - 30m, end.end], optional: true}
  - {as: disarmed, state: ha.disarmed, on: any, between: [end.start, end.start], optional: true}
  - {as: member, state: node.outlived_log, on: same, between: [end.start, end.start], optional: true}
  - {as: departed, state: node.outlived_log, where: {basis: peers}, on: same, between: [end.start, end.start], optional: true}
  - {as: sampled, state: node.outlived_log, where: {basis: samples}, on: same, between: [end.start, end.start], optional: true}
  - {as: listed, state: node.ended, where: {unclean_markers: tasks_crash}, on: same, between: [end.start, end.start], optional: true}
  - as: clock
    any:
      - {event: [clock_stepped, clock_wrong], where: {seconds: {above: 86400}}, on: same, between: [end.end, end.end + 10m]}
      - {event: time.lost_at_boot, on: same, between: [end.end - 1m, end.end + 10m]}
    optional: true
start: member.end
proof: [end, bmc]
causes: boot-end
diagnose:
  - text: "[[Check which processes use the memory of {node}, where usage began to rise at about {burden.start}]]"
    on: "{node}"
    command: "grep -e Mem -e Swap /proc/meminfo; ps -eo rss,pid,comm --sort=-rss | head -n 15"
    expect: "`MemAvailable` is several GiB while all guests are running."
  - text: "Review the journal of {node} just before the outage"
    on: "{node}"
    command: "journalctl --until {end.start} -r -n 200 | tac"
    where: {listed.fields.manner: "", end.fields.boot_to_select: ""}
  - text: "Review the last journal entries of that boot of {node}"
    on: "{node}"
    command: "journalctl -b {end.fields.boot_to_select} -n 200 --no-pager"
    where: {end.fields.boot_to_select: {not: ""}}
  - text: "[[Review the journal of {listed.node} just before it booted again]]"  # The last task can be hours older.
    on: "{node}"
    command: "journalctl --until {end.end} -r -n 200 | tac"
  - text: "If {node} has a BMC, save its event log and check it for power, temperature, hardware and reset events"
  - text: "Check for a kernel crash record on {node}"
    on: "{node}"
    command: "ls -l /sys/fs/pstore /var/lib/systemd/pstore"
    expect: "files named `dmesg-...` if a crash was recorded. Add them to the bundle."
    where: {end.fields.collected: ""}  # `collect` has already read pstore.
avoid: []
fix:
  - text: "[[Reduce the memory assigned to the guests of {node}. Its memory usage began to rise at about {burden.start}]]"
    aim: prevent
    urgency: again
  - text: "If the nodes that went down together share a UPS, PDU or circuit breaker, give them separate power feeds"
    where: {end.fields.booted_with: {not: ""}}
    aim: prevent
    goal: "shared power supply"
    urgency: cause
prevent:
  - text: "[[Check the power supply and the CMOS battery of {clock.node}]]"
why: |
  An unclean shutdown stops all guests of a node at once and can leave file systems and replicas inconsistent. If the
  node logged nothing, the BMC, the UPS or a serial console may show the cause.
not_to_confuse:
  - "A reset by the HA watchdog, which is usually preceded by a loss of links, quorum or the HA lock."
  - "A planned reboot whose shutdown lines were filtered out (`journalctl -p warning`)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: the log stops in ordinary traffic and a boot follows
    lines:
      alpha: |
        Mar 14 01:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:00:20 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 01:00:30 alpha pvestatd[1820]: starting server
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha CRON[2203]: (root) CMD (true)
        Mar 14 02:21:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:21:31 alpha kernel: [    3.100000] EXT4-fs (dm-1): recovery complete
        Mar 14 02:21:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha]}}
  - name: the log of the file system checks alone, with a boot of which no other line is known
    lines:
      alpha: |
        Mar 13 19:04:30 alpha systemd[1]: Stopped systemd-fsck@dev-disk-by\x2duuid-AB12\x2d34CD.service - File System Check on /dev/disk/by-uuid/AB12-34CD.
        -- Boot 5f0d3c9e8b1a4f7e9c2d6b8a1e4f7c3d --
        Mar 13 19:05:05 alpha systemd[1]: Starting systemd-fsck@dev-disk-by\x2duuid-AB12\x2d34CD.service - File System Check on /dev/disk/by-uuid/AB12-34CD...
        Mar 13 19:05:05 alpha systemd-fsck[638]: /dev/sda2: 5 files, 86/261628 clusters
        -- Boot 6a0d3c9e8b1a4f7e9c2d6b8a1e4f7c3d --
        Mar 14 02:16:46 alpha systemd[1]: Starting systemd-fsck@dev-disk-by\x2duuid-AB12\x2d34CD.service - File System Check on /dev/disk/by-uuid/AB12-34CD...
        Mar 14 02:16:46 alpha systemd-fsck[643]: Dirty bit is set. Fs was not properly unmounted and some data may be corrupt.
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the processor holds a fatal error of the boot before
    lines:
      alpha: |
        Mar 14 01:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 01:00:20 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 01:00:30 alpha pvestatd[1820]: starting server
        Mar 14 02:12:00 alpha CRON[2203]: (root) CMD (true)
        Mar 14 02:15:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:15:31 alpha kernel: [    1.200000] mce: [Hardware Error]: CPU 4: Machine Check: 0 Bank 5: bea0000000000108
        Mar 14 02:15:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha], cause: hardware}}
  - name: an ordered reboot
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
        Mar 14 02:12:10 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:12:10 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
  - name: a shutdown began, and the next boot finds what it left open
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha systemd-logind[702]: System is powering down.
        Mar 14 02:12:01 alpha systemd[1]: Stopping cron.service - Regular background program processing daemon...
        Mar 14 02:44:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:44:31 alpha kernel: [    3.100000] EXT4-fs (dm-1): recovery complete
        Mar 14 02:44:32 alpha systemd-journald[311]: File /var/log/journal/6204cbff/system.journal corrupted or uncleanly shut down, renaming and replacing.
        Mar 14 02:44:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha]}}
  - name: the battery is empty before the last guest has stopped
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:02:00 alpha nut-monitor[940]: UPS eaton@localhost on battery
        Mar 14 02:12:00 alpha nut-monitor[940]: Executing automatic power-fail shutdown
        Mar 14 02:12:05 alpha systemd-logind[702]: System is powering down.
        Mar 14 02:12:06 alpha rsyslogd[771]: [origin software="rsyslogd" swVersion="8.2302.0" x-pid="771" x-info="https://www.rsyslog.com"] exiting on signal 15.
        Mar 14 02:12:50 alpha qmeventd[2347]: Finished cleanup for 320
        Mar 14 03:21:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 03:21:34 alpha kernel: [    4.300000] EXT4-fs (dm-1): recovery complete
        Mar 14 03:21:35 alpha systemd-journald[301]: File /var/log/journal/8649576b9c2585a7c567c21197d3ac35/system.journal corrupted or uncleanly shut down, renaming and replacing.
        Mar 14 03:21:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: {nodes: [alpha], cause: power_loss}}
  - name: a shutdown came to its end, and a journal was found open all the same
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha systemd-logind[702]: System is powering down.
        Mar 14 02:12:09 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:44:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:44:31 alpha kernel: [    3.100000] EXT4-fs (dm-1): recovery complete
        Mar 14 02:44:32 alpha systemd-journald[311]: File /var/log/journal/6204cbff/system.journal corrupted or uncleanly shut down, renaming and replacing.
        Mar 14 02:44:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
  - name: a daemon was being stopped as the log ends, which decides nothing
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha zed[1020]: Exiting
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
  - name: only the new boot is in the log
    lines:
      alpha: |
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {could_not_check: true}
  - name: the login records alone hold two boots and no shutdown between them
    files:
      alpha/last-x.txt: |
        reboot   system boot  6.8.12-4-pve     Sat Mar 14 04:40:11 2026   still running
        runlevel (to lvl 5)   6.8.12-4-pve     Mon Mar  9 18:02:40 2026 - Sat Mar 14 04:40:38 2026 (4+10:37)
        reboot   system boot  6.8.12-4-pve     Mon Mar  9 18:02:13 2026   still running
        shutdown system down  6.8.12-4-pve     Mon Mar  9 18:01:02 2026 - Mon Mar  9 18:02:13 2026  (00:01)

        wtmp begins Mon Mar  9 18:01:02 2026
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: plain last lends the boot that crashed the end of a later one
    files:
      alpha/last.txt: |
        reboot   system boot  6.8.12-4-pve     Sat Mar 14 04:40   still running
        reboot   system boot  6.8.12-4-pve     Fri Mar 13 21:10 - 04:38  (07:28)
        reboot   system boot  6.8.12-4-pve     Thu Mar 12 08:00 - 04:38 (1+20:38)

        wtmp begins Thu Mar 12 08:00:09 2026
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the power button triggers a clean shutdown
    lines:
      alpha: |
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:00 alpha systemd-logind[702]: Power key pressed.
        Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:14:45 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
    expect: {fires: false}
  - name: the LRM's own log shows how it was stopped before another boot, and not before this one
    files:
      alpha/lrm.txt: |
        Mar 14 01:00:22 alpha systemd[1]: Starting pve-ha-lrm.service - PVE Local HA Resource Manager Daemon...
        Mar 14 01:00:23 alpha pve-ha-lrm[1209]: starting server
        Mar 14 01:00:23 alpha pve-ha-lrm[1209]: status change startup => wait_for_agent_lock
        Mar 14 01:30:33 alpha pve-ha-lrm[1209]: received signal TERM
        Mar 14 01:30:33 alpha pve-ha-lrm[1209]: got shutdown request with shutdown policy 'conditional'
        Mar 14 01:30:33 alpha pve-ha-lrm[1209]: shutdown LRM, stop all services
        Mar 14 01:30:33 alpha pve-ha-lrm[1209]: server stopped
        -- Boot 5f0d3c9e8b1a4f7e9c2d6b8a1e4f7c3d --
        Mar 14 02:00:22 alpha systemd[1]: Starting pve-ha-lrm.service - PVE Local HA Resource Manager Daemon...
        Mar 14 02:00:23 alpha pve-ha-lrm[1184]: starting server
        Mar 14 02:00:23 alpha pve-ha-lrm[1184]: status change startup => wait_for_agent_lock
        -- Boot 6a0d3c9e8b1a4f7e9c2d6b8a1e4f7c3d --
        Mar 14 03:00:22 alpha systemd[1]: Starting pve-ha-lrm.service - PVE Local HA Resource Manager Daemon...
        Mar 14 03:00:23 alpha pve-ha-lrm[1172]: starting server
        Mar 14 03:00:23 alpha pve-ha-lrm[1172]: status change startup => wait_for_agent_lock
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the LRM's own log shows no stop at all
    files:
      alpha/lrm.txt: |
        Mar 14 02:00:22 alpha systemd[1]: Starting pve-ha-lrm.service - PVE Local HA Resource Manager Daemon...
        Mar 14 02:00:23 alpha pve-ha-lrm[1184]: starting server
        Mar 14 02:00:23 alpha pve-ha-lrm[1184]: status change startup => wait_for_agent_lock
        -- Boot 6a0d3c9e8b1a4f7e9c2d6b8a1e4f7c3d --
        Mar 14 03:00:22 alpha systemd[1]: Starting pve-ha-lrm.service - PVE Local HA Resource Manager Daemon...
        Mar 14 03:00:23 alpha pve-ha-lrm[1172]: starting server
        Mar 14 03:00:23 alpha pve-ha-lrm[1172]: status change startup => wait_for_agent_lock
    expect: {could_not_check: true}
  - name: the LRM was stopped by hand long before the node went down
    files:
      alpha/lrm.txt: |
        Mar 14 01:00:23 alpha pve-ha-lrm[1209]: starting server
        Mar 14 01:00:23 alpha pve-ha-lrm[1209]: status change startup => wait_for_agent_lock
        Mar 14 01:30:33 alpha pve-ha-lrm[1209]: received signal TERM
        Mar 14 01:30:33 alpha pve-ha-lrm[1209]: server stopped
        -- Boot 5f0d3c9e8b1a4f7e9c2d6b8a1e4f7c3d --
        Mar 14 02:00:23 alpha pve-ha-lrm[1184]: starting server
        Mar 14 02:00:23 alpha pve-ha-lrm[1184]: status change startup => wait_for_agent_lock
        Mar 14 02:10:33 alpha pve-ha-lrm[1184]: received signal TERM
        Mar 14 02:10:33 alpha pve-ha-lrm[1184]: server stopped
        Mar 14 02:40:33 alpha pve-ha-lrm[1184]: ipcc_send_rec[1] failed: Connection refused
        -- Boot 6a0d3c9e8b1a4f7e9c2d6b8a1e4f7c3d --
        Mar 14 03:00:23 alpha pve-ha-lrm[1172]: starting server
        Mar 14 03:00:23 alpha pve-ha-lrm[1172]: status change startup => wait_for_agent_lock
    expect: {could_not_check: true}
