# systemd, boot and shutdown: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [service.exited]
  where: {code: exited, status: "0"}
  means: A process of a service exited successfully.
  verdict: harmless
- kinds: [service.exited]
  where: {status: ["15", "143"]}
  means: A process of a service was terminated by SIGTERM.
  verdict: depends
  when: It is expected if the service was being stopped. Otherwise, another process terminated it.
  diagnose: [failed-units]
- kinds: [service.kill_requested]
  verdict: depends
  when: It is expected if an administrator or a script ended the service on purpose. The service gets no time to clean up.
  diagnose: [failed-units, journal]
- kinds: [service_failed]
  verdict: trouble
  diagnose: [cluster-services, corosync-log]
  rules: [daemon-crashed]
- kinds: [service.exited, service.ordering_cycle]
  verdict: trouble
  diagnose: [failed-units, journal]
- kinds: [service.failed, service.start_failed, service.dependency_failed, service.timeout]
  verdict: trouble
  diagnose: [failed-units, journal]
  rules: [daemon-crashed, base-service-failed]
- kinds: [service.restart_gave_up]
  verdict: trouble
  diagnose: [failed-units, journal]
  rules: [daemon-start-limit]
- kinds: [service.restart_scheduled, service.restarted]
  verdict: depends
  when: >-
    It is normal for a unit that is designed to exit and restart, such as a login prompt. Otherwise, the service had
    failed.
  diagnose: [failed-units, journal]
- kinds: [service.unit_stuck]
  verdict: trouble
  diagnose: [blocked, failed-units]
- kinds: [boot.root_missing, boot.emergency_mode]
  verdict: trouble
  diagnose: [failed-units, disks]
- kinds: [boot.loader_failed]
  verdict: trouble
  diagnose: [boot-loader, disks]
- kinds: [boot.rescue_mode, power_button_pressed]
  verdict: depends
  when: It is harmless if an administrator intended it. The guests of the node do not keep running.
  diagnose: [boots]
- kinds: [clock_set_typed]
  verdict: depends
  when: It is harmless if the correction was small. A large step can disturb HA, Ceph and replication.
  diagnose: [time]
  rules: [clock-stepped]
- kinds: [journal_unclean]
  verdict: trouble
  diagnose: [boots]
  rules: [boot-without-shutdown]
- kinds: [logloss.rate_limited, log_rate_limited, log_lost]
  verdict: depends
  when: >-
    It does not affect the node, but the log is incomplete at this point. A flood of messages can itself indicate a
    fault.
  diagnose: [dropped]
- kinds:
    - boot_started
    - boot_cmdline
    - journal_started
    - kernel_restart
    - kexec_boot
    - web.node_command
    - rsyslog_stopped
    - rsyslog_hup
    - rsyslog_started
    - clean_shutdown_target
    - clean_reboot_target
    - clean_poweroff_target
    - clean_target_stopped
    - clean_shutdown_exec
    - clean_shutdown_sync
    - clean_shutdown_kill
    - host_named
    - boot_systemd_started
    - boot.basic_target
    - boot_target_multiuser
    - boot_finished
    - clean_reboot_requested
    - clean_poweroff_requested
    - clean_kexec_requested
    - clean_shutdown_announced
    - journald_stopping
    - journal_stopped
    - service.starting
    - service.started
    - service.stopped
    - noise.unit_done
    - noise.unit_skipped
    - shutdown_typed
    - shutdown_by_cron
    - shutdown_scheduled
  verdict: harmless
- kinds: [udev.queue_timeout, udev.slow_program]
  verdict: trouble
  rules: [base-service-failed]
  diagnose: [failed-units, journal]
