# Watchdog: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [kernel_watchdog_not_stopped]
  verdict: depends
  when: It is expected at the end of a clean shutdown or reboot. At any other time, the node is about to be reset.
  diagnose: [boots, ha-log]
  rules: [self-fence]
- kinds: [watchdog_expired, watchdog_client_died, watchdog_mux_exit_active, softdog_reboot, kernel_watchdog_pretimeout]
  verdict: trouble
  diagnose: [boots, ha-log, links]
  rules: [self-fence]
- kinds: [watchdog_about_to_expire]
  verdict: trouble
  diagnose: [quorum, ha-log]
  rules: [watchdog-running-out]
- kinds: [watchdog_fence_averted]
  means: >-
    An HA service updated its watchdog only seconds before it would have expired. The node narrowly avoided being
    fenced.
  verdict: trouble
  diagnose: [ha-log, links]
  rules: [watchdog-averted]
- kinds: [watchdog_mux_start_refused]
  verdict: trouble
  diagnose: [watchdog, ha-log]
  rules: [watchdog-not-available]
- kinds: [watchdog_open_failed, ha_watchdog_error]
  verdict: trouble
  diagnose: [watchdog, ha-log]
- kinds: [hardware_watchdog_initialized]
  where: {problem: {not: ""}}
  means: The Intel chipset watchdog (iTCO_wdt) is disabled by the hardware or the BIOS.
  verdict: depends
  when: It matters only if HA is configured to use this watchdog instead of the default softdog.
  diagnose: [watchdog]
- kinds: [hardware_watchdog_initialized]
  means: The Intel chipset watchdog (iTCO_wdt) was initialized.
  verdict: harmless
- kinds: [service_state]
  verdict: depends
  when: It is expected during a shutdown. If the service stops while HA is active on the node, the node is reset.
  diagnose: [watchdog, ha-log]
- kinds:
    - softdog_initialized
    - watchdog_driver
    - watchdog_module_loading
    - watchdog_client_added
    - watchdog_client_removed
    - watchdog_all_clients_closed
    - watchdog_mux_exit_clean
    - watchdog_mux_terminating
    - ha_watchdog_armed
    - ha_watchdog_disarmed
  verdict: harmless
- kinds: [watchdog_mux_failed]
  verdict: trouble
  diagnose: [watchdog, boots]
  rules: [watchdog-not-available]
- kinds: [watchdog_client_pid_unknown]
  verdict: harmless
