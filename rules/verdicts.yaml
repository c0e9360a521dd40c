# Whether a message is harmless, and what to check. `pveforensics explain` prints these entries, and an analysis does
# not pass the checks of an entry's `rules` next to an error.
# The first entry that fits a line counts, so an entry with `where` comes before the general one for its kind.
# docs/events-format.md describes the keys.

# Time

- kinds: [clock_stepped, clock_wrong]
  verdict: depends
  when: >-
    A correction of about one second or less, or one right after boot, is normal. A larger one on a running node can
    disturb HA, Ceph and replication.
  look: [time, time-sources]
  rules: [clock-stepped]
- kinds: [time.jump_detected, time.stepped]
  verdict: trouble
  look: [time, time-sources]
  rules: [clock-stepped]
- kinds: [time.unsynchronised]
  verdict: depends
  when: It is harmless at boot or if a time source is selected soon afterward. Otherwise, the clock of the node drifts.
  look: [time, time-sources]
- kinds: [time.source]
  where: {"false": {not: ""}}
  means: The chrony service ignores a time source because its time differs from that of the other sources.
  verdict: depends
  when: It is harmless if the remaining time sources agree with each other.
  look: [time-sources]
- kinds: [time.source]
  where: {state: offline}
  means: The chrony service marked a time source as offline.
  verdict: depends
  when: It is expected while the network is down or restarting. The node needs at least one reachable time source.
  look: [time-sources]
- kinds: [time.changed, clock_jump, clock_jump_symptom]
  verdict: depends
  when: >-
    It is harmless after a small correction, at boot or after a planned change. If it recurs, the clocks are not
    synchronized.
  look: [time]
  rules: [clock-stepped]
- kinds: [clock_synchronized, time.source, time.rtc_read]
  verdict: harmless

# Corosync

- kinds: [totem_retransmit]
  verdict: depends
  when: >-
    Single retransmits are normal. They indicate a problem from about 5 a minute or 20 in ten minutes, or together with
    a late token.
  look: [links, nic-errors]
  rules: [retransmit-storm]
- kinds: [totem_token_warning, totem_token_lost, totem_failed_to_receive]
  verdict: trouble
  look: [links, nic-errors, load]
  rules: [token-late]
- kinds: [totem_process_pause, corosync_sched_miss]
  verdict: trouble
  look: [load]
  rules: [corosync-paused]
- kinds: [totem_membership_changed]
  where: {left: {not: ""}}
  means: Corosync formed a new membership without the nodes that are listed as left.
  verdict: depends
  when: >-
    It is expected if the nodes that left were shut down or restarted corosync. Otherwise, they crashed or lost their
    connection.
  look: [quorum, corosync-log]
  rules: [node-cut-off]
- kinds: [totem_membership_changed]
  where: {joined: ""}
  means: Corosync formed a new membership with the same nodes as before.
  verdict: depends
  when: A single one is harmless. Repeated memberships without a joining or leaving node indicate packet loss or delays.
  look: [links, corosync-log]
  rules: [token-late]
- kinds: [totem_membership_changed]
  means: Corosync formed a new membership that includes the nodes that are listed as joined.
  verdict: harmless
- kinds: [corosync_sync_left]
  verdict: depends
  when: >-
    It is expected if these nodes were shut down or restarted corosync. Otherwise, they crashed or lost their
    connection.
  look: [quorum, corosync-log]
  rules: [node-cut-off]
- kinds: [totem_leave_not_received]
  verdict: trouble
  look: [quorum, links]
  rules: [node-cut-off]
- kinds: [totem_flush_discard, knet_source_not_reachable]
  verdict: depends
  when: It is harmless while a node joins or leaves. If it continues, the links or the membership are unstable.
  look: [links]
- kinds: [totem_cannot_form_cluster, net.firewall_drops_corosync]
  verdict: trouble
  look: [links, firewall]
- kinds: [totem_message_malformed]
  verdict: trouble
  look: [links, nic-errors]
  rules: [damaged-packets]
- kinds: [corosync_auth_failure]
  verdict: trouble
  look: [corosync-key, links]
  rules: [corosync-key-differs]
- kinds: [network_interface_down, ring_faulty]
  verdict: trouble
  look: [addresses, interfaces]
  rules: [link-disconnected, flapping-link]
- kinds: [knet_link_down]
  verdict: depends
  when: >-
    It is expected if the peer was shut down or restarted corosync at that time. Otherwise, the link or the peer failed.
  look: [links, nic-errors]
  rules: [flapping-link]
- kinds: [knet_no_active_links]
  verdict: depends
  when: >-
    It is expected right after corosync starts and after the peer was shut down. Otherwise, this node lost all
    connectivity to the peer.
  look: [links, quorum]
  rules: [node-cut-off]
- kinds: [knet_active_links]
  verdict: depends
  when: >-
    It is harmless if the number equals the number of configured links. A lower number means that a link is down or not
    up yet.
  look: [links]
- kinds: [knet_pmtud_link_change]
  verdict: depends
  when: >-
    It is normal when a link comes up, where the MTU rises from a minimal value. A falling or frequently changing MTU
    indicates a network problem.
  look: [nic-errors]
  rules: [path-mtu]
- kinds: [knet_mtu_changed]
  verdict: depends
  when: >-
    It is normal after corosync starts or a link comes up. A falling or frequently changing MTU indicates a network
    problem.
  look: [nic-errors]
  rules: [path-mtu]
- kinds: [knet_mtu_misconfigured, knet_pmtud_aborted]
  verdict: trouble
  look: [nic-errors, links]
  rules: [path-mtu]
- kinds: [knet_packet_rejected]
  verdict: depends
  when: >-
    It is harmless if the sender was removed from the cluster. If the sender is a member, it uses an address that
    corosync.conf does not list.
  look: [corosync-conf]
- kinds: [knet_other_interface]
  verdict: depends
  when: >-
    It is normal in a full mesh network. In other networks, it indicates asymmetric routing or two interfaces in one
    subnet.
  look: [links, addresses]
- kinds: [corosync_quorum_lost]
  verdict: trouble
  look: [quorum, links]
  rules: [lost-quorum]
- kinds: [quorum_wait_for_all]
  verdict: depends
  when: It is expected while the nodes are starting. If a node stays offline, the cluster does not become quorate.
  look: [quorum]
- kinds: [qdevice_waiting]
  verdict: depends
  when: It is normal during a membership change if the QDevice responds soon afterward.
  look: [qdevice]
- kinds: [corosync_address_kept, corosync_config_error]
  verdict: trouble
  look: [corosync-conf, corosync-log]
- kinds: [corosync_config_warning]
  verdict: trouble
  look: [corosync-conf, corosync-log]
  no_rule_because: No check covers settings that wait for a restart of corosync.
- kinds: [corosync_config_version_mismatch, pmxcfs_corosync_conf_conflict, pmxcfs_corosync_reload_failed]
  verdict: trouble
  look: [corosync-version, corosync-log]
- kinds: [qdevice_lost, qdevice_server_timeout, qdevice_connect_failed, qdevice_disconnected, qdevice_tls_failure]
  verdict: trouble
  look: [qdevice, quorum]
  rules: [qdevice-lost]
- kinds: [qdevice_corosync_lost]
  verdict: depends
  when: It is expected when corosync is stopped or restarted. Otherwise, corosync failed.
  look: [cluster-services, qdevice]
- kinds: [qnetd_client_timeout]
  verdict: depends
  when: It is expected if that node was shut down. Otherwise, the node or its connection to the QDevice server failed.
  look: [qnetd, qdevice]
- kinds: [qnetd_not_running]
  verdict: depends
  when: It is expected on a cluster node. On the QDevice server, it means that the service is down.
  look: [qnetd]
- kinds: [corosync_killed_by_peer]
  verdict: depends
  when: >-
    It is expected if this node was removed from the cluster. Otherwise, the node is outside the cluster until corosync
    starts again.
  look: [quorum, corosync-log]
- kinds: [corosync_already_running]
  verdict: depends
  when: It is harmless if the first instance is working, because the second one exits without affecting it.
  look: [cluster-services]
  no_rule_because: The running instance of corosync is not affected.
- kinds: [corosync_fatal_exit, corosync_watchdog_stopped]
  verdict: trouble
  look: [cluster-services, corosync-log]
  rules: [corosync-crashed]
- kinds: [corosync_storage_failure, host.disk_full, packages.no_space]
  verdict: trouble
  look: [space]
  rules: [file-system-full]
- kinds: [corosync_realtime_unavailable]
  verdict: depends
  when: It has no effect while the node has spare CPU time and memory. Under high load, corosync can miss its token.
  look: [load]
- kinds: [corosync_ipc_denied, pmxcfs_ipc_rejected]
  verdict: depends
  when: >-
    It does not affect the cluster. It matters only if the rejected program, such as a monitoring agent, needs this
    access.
  look: [corosync-log]
  rules: [pmxcfs-rejected-client]
- kinds: [pacemaker_peer_state]
  where: {state: lost}
  verdict: depends
  when: It is expected if that node was shut down. Otherwise, the node crashed or lost its connection.
  look: [links]
- kinds:
    - corosync_transport_initialized
    - knet_link_configured
    - network_interface_up
    - ring_recovered
    - knet_link_up
    - knet_best_link
    - knet_mtu_reset
    - corosync_quorum_gained
    - corosync_members
    - corosync_sync_members
    - corosync_sync_joined
    - corosync_quorum_provider
    - corosync_started
    - corosync_features
    - corosync_sync_completed
    - corosync_shutdown
    - corosync_node_shutdown_announced
    - corosync_config_reload
    - corosync_stopped
    - corosync_service_loaded
    - corosync_stopping
    - corosync_service_unloaded
    - corosync_cpg_downlist
    - corosync_watchdog_disabled
    - pacemaker_peer_named
    - pacemaker_peer_state
  verdict: harmless

# pmxcfs (/etc/pve)

- kinds: [pmxcfs_quorum_lost]
  verdict: depends
  when: >-
    It is expected only while the node shuts down or corosync restarts. Otherwise, the node is cut off from the
    majority, and it will be fenced if HA is active on it.
  look: [quorum, links]
  rules: [lost-quorum]
- kinds: [pmxcfs_left_group, pmxcfs_write_not_quorate]
  verdict: depends
  when: >-
    It is a normal consequence of a corosync restart or a loss of quorum. It matters if pmxcfs does not log "all data is
    up to date" afterward.
  look: [quorum, corosync-log]
  rules: [pmxcfs-blocked, etc-pve-read-only]
- kinds: [pmxcfs_cpg_retry, pmxcfs_cpg_retried]
  verdict: depends
  when: >-
    A few retries are normal while nodes join or leave. If they continue, corosync is not delivering messages and writes
    to /etc/pve hang.
  look: [links, corosync-log]
  rules: [pmxcfs-blocked]
- kinds: [pmxcfs_cpg_failed, pmxcfs_corosync_disconnected]
  verdict: depends
  when: >-
    It is expected while corosync is stopped or restarted, as during an upgrade or a shutdown. Otherwise, corosync
    failed or is blocked.
  look: [cluster-services, corosync-log]
  rules: [pmxcfs-without-corosync]
- kinds: [pmxcfs_corosync_unreachable, pmxcfs_service_init_failed]
  verdict: depends
  when: >-
    It is normal for a few seconds at boot and while corosync restarts. If it continues, the node cannot join the
    cluster.
  look: [cluster-services, corosync-log]
- kinds: [pmxcfs_internal_error, pmxcfs_data_divergence]
  verdict: trouble
  look: [cluster-services, corosync-log]
  rules: [pmxcfs-blocked]
- kinds: [pmxcfs_version_error]
  verdict: trouble
  look: [versions]
  rules: [pmxcfs-blocked, versions-differ]
- signatures: [pmxcfs.lock]
  verdict: depends
  when: >-
    It is harmless if pmxcfs was started a second time while the first instance is working. Otherwise, /etc/pve is
    unavailable.
  look: [cluster-services]
  rules: [pmxcfs-not-running]
- kinds: [node.name_unresolved]
  signatures: [pmxcfs.resolve_failed]
  verdict: trouble
  look: [hosts, addresses]
  rules: [node-name-unresolved]
- kinds: [pmxcfs_start_failed, pmxcfs_not_mounted, etc_pve_transport_endpoint]
  verdict: trouble
  look: [cluster-services, corosync-log]
  rules: [pmxcfs-not-running]
- kinds: [pmxcfs_db_error]
  verdict: trouble
  look: [space, cluster-services]
- kinds: [pmxcfs_stopped]
  where: {rc: {not: ["0", ""]}}
  means: The pmxcfs service exited with an error, so /etc/pve is unavailable.
  verdict: trouble
  look: [cluster-services, corosync-log]
  rules: [pmxcfs-not-running]
- kinds: [pmxcfs_duplicate_vmid]
  verdict: trouble
  look: [guest-configs]
- kinds: [rrd_file_unreadable, rrd_update_error]
  verdict: depends
  when: >-
    It affects only the graphs in the web interface. If it recurs, the statistics file is damaged or a clock is wrong.
  look: [time, space]
- kinds: [pmxcfs_local_mode]
  verdict: depends
  when: >-
    It is acceptable only during a planned repair. Changes to /etc/pve in this mode can conflict with those of the
    cluster.
  look: [quorum]
- kinds: [cluster_not_ready_error, quorum_wait_at_boot, guests_waiting_for_quorum]
  verdict: depends
  when: >-
    It is expected in the first minutes after a boot, until the node has joined the cluster. Later, it means that the
    node has no quorum.
  look: [quorum, links]
  rules: [start-without-quorum]
- kinds: [cfs_lock_error, etc_pve_read_only]
  verdict: trouble
  look: [quorum, corosync-log]
- kinds: [pmxcfs_ipc_failed]
  verdict: depends
  when: >-
    It is expected for a few seconds while pve-cluster restarts, or if the command was not run as root. Otherwise,
    pmxcfs is down or hung.
  look: [cluster-services]
  rules: [pmxcfs-not-running]
- kinds:
    - pmxcfs_quorum_gained
    - pmxcfs_members
    - pmxcfs_cluster_connect
    - pmxcfs_sync_start
    - pmxcfs_sync_request
    - pmxcfs_sync_states_received
    - pmxcfs_sync_leader
    - pmxcfs_sync_members
    - pmxcfs_sync_waiting
    - pmxcfs_sync_sending
    - pmxcfs_sync_commit
    - pmxcfs_sync_done
    - pmxcfs_data_verified
    - pmxcfs_queue_replay
    - pmxcfs_cluster_info
    - pmxcfs_corosync_conf_written
    - pmxcfs_started
    - pmxcfs_stopping
    - pmxcfs_stopped
    - pmxcfs_started_by_hand
    - guests_got_quorum
  verdict: harmless

# Watchdog

- kinds: [kernel_watchdog_not_stopped]
  verdict: depends
  when: It is expected at the end of a clean shutdown or reboot. At any other time, the node is about to be reset.
  look: [boots, ha-log]
  rules: [self-fence]
- kinds: [watchdog_expired, watchdog_client_died, watchdog_mux_exit_active, softdog_reboot, kernel_watchdog_pretimeout]
  verdict: trouble
  look: [boots, ha-log, links]
  rules: [self-fence]
- kinds: [watchdog_about_to_expire]
  verdict: trouble
  look: [quorum, ha-log]
  rules: [watchdog-running-out]
- kinds: [watchdog_fence_averted]
  means: >-
    An HA service updated its watchdog only seconds before it would have expired. The node narrowly avoided being
    fenced.
  verdict: trouble
  look: [ha-log, links]
  rules: [watchdog-averted]
- kinds: [watchdog_mux_start_refused]
  verdict: trouble
  look: [watchdog, ha-log]
  rules: [watchdog-not-available]
- kinds: [watchdog_open_failed, ha_watchdog_error]
  verdict: trouble
  look: [watchdog, ha-log]
- kinds: [hardware_watchdog_initialized]
  where: {problem: {not: ""}}
  means: The Intel chipset watchdog (iTCO_wdt) is disabled by the hardware or the BIOS.
  verdict: depends
  when: It matters only if HA is configured to use this watchdog instead of the default softdog.
  look: [watchdog]
- kinds: [hardware_watchdog_initialized]
  means: The Intel chipset watchdog (iTCO_wdt) was initialized.
  verdict: harmless
- kinds: [service_state]
  verdict: depends
  when: It is expected during a shutdown. If the service stops while HA is active on the node, the node is reset.
  look: [watchdog, ha-log]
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

# High availability

- kinds: [ha_group_migration_ended]
  where: {result: successful}
  verdict: harmless
- kinds: [ha_group_migration_aborted, ha_group_migration_ended]
  verdict: depends
  when: It is expected until all nodes run Proxmox VE 9, are online and have left maintenance mode.
  look: [ha, versions]
  rules: [ha-groups-not-converted]
- kinds: [ha_scheduler_fallback]
  verdict: depends
  when: It is harmless as an isolated message after a node has started. If it recurs, HA does not place guests by their load.
  look: [ha, cluster-services]
- kinds: [ha_loop_too_long]
  where: {seconds: {below: 45}}
  verdict: depends
  when: >-
    An isolated loop of less than 45 seconds has no effect. At 60 seconds, the watchdog resets a node on which HA is
    active.
  look: [load, storages]
- kinds: [ha_loop_too_long]
  verdict: trouble
  look: [load, storages, ha-log]
- kinds: [ha_lock_lost, lrm_fence_requested, lrm_exit_without_lock, lrm_shutdown_blocked]
  verdict: trouble
  look: [quorum, ha-log]
  rules: [self-fence]
- kinds: [lrm_status_changed]
  where: {to: lost_agent_lock}
  means: The local resource manager lost its HA lock. The watchdog resets the node unless the lock is regained in time.
  verdict: trouble
  look: [quorum, ha-log]
  rules: [self-fence]
- kinds: [crm_status_changed]
  where: {to: lost_manager_lock}
  means: The HA master lost the manager lock, usually because its node lost quorum.
  verdict: trouble
  look: [quorum, ha-log]
- kinds: [crm_status_changed]
  where: {from: [slave, lost_manager_lock], to: wait_for_quorum}
  means: The cluster resource manager is waiting for the node to regain quorum.
  verdict: depends
  when: It is expected while corosync or pve-cluster restarts. Otherwise, the node lost quorum.
  look: [quorum, ha-log]
  rules: [lost-quorum]
- kinds: [crm_node_state_changed]
  where: {to: fence}
  means: The HA master marked an offline node for fencing so that it can recover the HA resources of that node.
  verdict: trouble
  look: [ha, quorum]
  rules: [fenced-by-peers-word]
- kinds: [crm_node_state_changed]
  where: {from: fence, to: unknown}
  means: The HA master finished fencing a node, which remains offline.
  verdict: depends
  when: It is expected if the node was shut down and HA takes over its resources. Otherwise, the node failed.
  look: [ha, quorum]
  rules: [fenced-by-peers-word]
- kinds: [crm_node_state_changed]
  where: {to: [unknown, gone]}
  means: The HA master no longer considers a node to be online.
  verdict: depends
  when: >-
    It is expected if the node was shut down, rebooted or removed. Otherwise, the node failed or lost its cluster
    connection.
  look: [ha, quorum]
- kinds: [crm_node_state_changed]
  where: {to: maintenance}
  means: A node entered maintenance mode, either on request or for a shutdown with the migrate policy.
  verdict: harmless
- kinds: [crm_node_state_changed]
  means: The HA master considers a node to be online.
  verdict: harmless
- kinds: [crm_service_state_changed]
  where: {to: error}
  means: HA placed a guest in the error state and does not manage it until an administrator intervenes.
  verdict: trouble
  look: [ha, failed-tasks]
  rules: [service-in-error]
- kinds: [crm_service_state_changed]
  where: {to: [fence, recovery]}
  means: The node of an HA guest is offline. HA recovers the guest on another node once that node is fenced.
  verdict: trouble
  look: [ha, quorum]
  rules: [fenced-by-peers-word]
- kinds: [crm_service_state_changed]
  where: {to: freeze}
  means: HA temporarily stopped managing a guest.
  verdict: depends
  when: It is normal while the node reboots or its HA services restart. A guest that stays frozen is not recovered.
  look: [ha]
  rules: [stuck-in-freeze]
- kinds: [node_fence_acknowledged, ha_service_recovered, node_fence_without_services]
  verdict: depends
  when: >-
    It is expected if that node was shut down and HA takes over its resources. Otherwise, the node failed and its guests
    went down.
  look: [ha, quorum]
  rules: [fenced-by-peers-word]
- kinds: [ha_daemon_failed, ha_fencing_failed, ha_service_recovery_failed, ha_leftover_lock_removed]
  verdict: trouble
  look: [ha, ha-log]
- kinds: [ha_cluster_fs_unavailable, ha_round_skipped, lrm_status_write_failed, crm_master_seems_offline]
  verdict: depends
  when: >-
    It is expected for a few seconds at boot and while corosync or pve-cluster restarts. If it continues, the node has
    no quorum or pmxcfs is down.
  look: [quorum, cluster-services]
  rules: [lrm-status-blocked, lost-quorum]
- kinds: [ha_unexpected_error, crm_state_read_failed, lrm_state_read_failed]
  verdict: depends
  when: >-
    An isolated error usually has no effect, because the loop runs again within seconds. Three or more within five
    minutes indicate a problem.
  look: [ha, ha-log]
- kinds:
    - ha_service_start_failed
    - ha_service_stop_failed
    - ha_service_restart_retry
    - ha_service_relocating
    - ha_service_migrate_failed
    - ha_migration_failed
  verdict: trouble
  look: [ha, failed-tasks]
- kinds: [ha_service_error_state, ha_service_in_error]
  verdict: trouble
  look: [ha, failed-tasks]
  rules: [service-in-error]
- kinds: [crm_lock_release_failed]
  verdict: depends
  when: It is harmless if another node becomes the master after two minutes. Until then, HA does not react to failures.
  look: [ha]
- kinds: [crm_command_error, crm_command_ignored]
  verdict: depends
  when: The command changed nothing. It matters only if the requested action is still needed.
  look: [ha]
  no_rule_because: No check covers the commands that the HA master rejects.
- kinds: [ha_disarmed, ha_disarmed_node, ha_disarm_freeze, ha_disarm_deferred]
  verdict: depends
  when: It is expected during planned maintenance. HA does not recover guests until it is armed again.
  look: [ha]
- kinds: [ha.rule_dropped]
  verdict: trouble
  look: [ha-rules]
- kinds: [ha_notification_failed, notification.failed]
  verdict: trouble
  look: [notifications]
- kinds:
    - ha_daemon_started
    - ha_daemon_stopping
    - ha_daemon_stopped
    - ha_lock_acquired
    - ha_task_wait
    - lrm_status_changed
    - node_shutdown_requested
    - node_reboot_requested
    - node_poweroff_requested
    - node_maintenance_shutdown
    - lrm_service_restart
    - lrm_going_idle
    - ha_service_start
    - ha_service_started
    - ha_service_stop
    - ha_service_migrate
    - crm_status_changed
    - crm_shutdown_requested
    - crm_lock_released
    - crm_going_idle
    - crm_node_deleted
    - crm_service_state_changed
    - ha_service_added
    - ha_service_removed
    - crm_command
    - ha_service_failback
    - ha_service_move
    - ha_rearmed
    - ha_auto_rebalance
  verdict: harmless

# Hardware and power

- kinds: [hardware.pcie_corrected, hardware.controller_complaint, hardware.error_corrected]
  verdict: depends
  when: An isolated message usually has no effect. Recurring ones indicate a hardware problem.
  look: [hardware, kernel-log]
- kinds: [memory_error]
  where: {kind: CE}
  means: The memory controller corrected a memory error (CE).
  verdict: depends
  when: >-
    An isolated corrected error has no effect. Recurring errors on the same memory module indicate that it is failing.
  look: [hardware, bmc]
- kinds: [memory_error]
  means: The memory controller reported a memory error that it could not correct.
  verdict: trouble
  look: [hardware, bmc]
- kinds: [hardware.error_part]
  signatures: [mce, kernel.ghes]
  verdict: depends
  when: >-
    The adjacent lines show whether the error was corrected. An isolated corrected error has no effect, but an
    uncorrected or recurring one indicates a hardware fault.
  look: [hardware, bmc]
- kinds: [hardware.machine_check, hardware_error, hardware_error_previous_boot, hardware.memory_failure, nmi_unknown]
  verdict: trouble
  look: [hardware, bmc]
- kinds: [hardware.pcie_error]
  verdict: trouble
  look: [kernel-log, pci]
  rules: [pcie-errors]
- kinds: [hardware.irq_disabled]
  verdict: trouble
  look: [kernel-log, pci]
  rules: [interrupt-switched-off]
- kinds: [hardware.device_stuck, hardware.driver_refused]
  verdict: trouble
  look: [kernel-log, pci]
- kinds: [hardware.iommu_fault]
  verdict: trouble
  look: [kernel-log, pci]
  rules: [device-reads-foreign-memory]
- kinds: [previous_reset_reason]
  verdict: depends
  when: >-
    It is harmless after a requested reboot or power-on. A watchdog, thermal or hardware error as the reason explains an
    unexpected reset.
  look: [boots, bmc]
- kinds: [thermal_shutdown]
  verdict: trouble
  look: [temperature, bmc]
- kinds: [thermal_throttle]
  verdict: depends
  when: Brief throttling can occur under full load. From about 20 messages an hour, it indicates a cooling problem.
  look: [temperature]
- kinds: [ups_power_failure, ups_shutdown_started, ups_contact_lost]
  verdict: trouble
  look: [ups]
- kinds: [ups_timer_ended]
  verdict: depends
  when: It depends on the script of the timer, which often shuts down the node after a power failure.
  look: [ups]
- kinds: [bmc_event]
  where: {event: {contains: [Power off, Power cycle, Graceful]}}
  verdict: depends
  when: It is expected if the node was powered off or restarted intentionally.
  look: [bmc, boots]
- kinds: [bmc_event]
  verdict: trouble
  look: [bmc]
  rules: [bmc-names-hardware]
- kinds: [hardware.usb_gone]
  verdict: depends
  when: >-
    It is harmless if the device was unplugged intentionally. It matters if a disk, a NIC or a guest depends on the
    device.
  look: [kernel-log]
- kinds: [host.no_virtualization]
  verdict: depends
  when: It is harmless if the node runs only containers. VMs cannot use KVM on this node.
  look: [cpu]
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

# Kernel

- kinds: [kernel_oops]
  verdict: trouble
  look: [kernel-log, crash-records]
  rules: [kernel-oops]
- kinds: [kernel_panic, hard_lockup]
  verdict: trouble
  look: [kernel-log, crash-records]
- kinds: [pstore_record]
  verdict: trouble
  look: [crash-records, boots]
- kinds: [soft_lockup, rcu_stall]
  verdict: trouble
  look: [kernel-log, load]
- kinds: [hung_task, kernel.hung_task, kernel.hung_task_limit]
  verdict: trouble
  look: [blocked, kernel-log]
  rules: [tasks-hang]
- kinds: [fuse_wait]
  verdict: trouble
  look: [blocked, kernel-log]
- kinds: [memory_wait]
  verdict: trouble
  look: [memory, kernel-log]
- kinds: [oom_kill, host.oom_detail, host.oom_invoked, service.oom_killed]
  verdict: trouble
  look: [oom, memory]
  rules: [out-of-memory]
- kinds: [memory.allocation_failed, process.fork_failed]
  verdict: trouble
  look: [memory, kernel-log]
- kinds: [memory_pressure]
  verdict: depends
  when: An isolated message has no effect. Frequent ones indicate that the node is short of memory.
  look: [memory, load]
  rules: [memory-short]
- kinds: [host.swap_failed]
  verdict: trouble
  look: [disks, kernel-log]
- kinds: [process.segfault, process.trap]
  verdict: trouble
  look: [failed-units, kernel-log]
- kinds: [kernel_warning]
  verdict: depends
  when: An isolated warning usually has no effect. It matters if it recurs or if an oops, a hang or a panic follows.
  look: [kernel-log]
- kinds: [kernel_fault_place, kernel_trace_module, kernel_trace_process, kernel_trace_end, kernel_report_begins]
  verdict: depends
  when: >-
    The first lines of the trace decide. An isolated warning usually has no effect, but an oops, a lockup or a hung task
    is a fault.
  look: [kernel-log]
- kinds: [vm_pause_or_tsc]
  verdict: depends
  when: >-
    The kernel switches to another clock source, which is usually harmless. It matters if the node was paused or its
    clock jumped at that time.
  look: [kernel-log, time]
- kinds: [sysrq_reboot, forced_reboot_typed]
  verdict: depends
  when: It is expected only if an administrator intended it. A forced reset does not stop guests or services cleanly.
  look: [boots]
  rules: [reset-by-command]

# Network

- kinds: [bond_slave_down]
  where: {state: up}
  means: The link of a bond member came up.
  verdict: harmless
- kinds: [bond_slave_down]
  means: The link of a bond member went down.
  verdict: depends
  when: >-
    It is expected during work on the cable or the switch. Otherwise, a link failed and the bond depends on its
    remaining members.
  look: [bonds, nic-errors]
  rules: [nic-trouble]
- kinds: [bond_all_slaves_down]
  where: {state: "active interface up!"}
  means: A bond has an active interface again.
  verdict: harmless
- kinds: [bond_all_slaves_down]
  means: A bond lost its last active interface and no longer carries traffic.
  verdict: trouble
  look: [bonds, interfaces]
  rules: [nic-trouble]
- kinds: [nic_link_down, bridge_port_down, nic_closed, nic_unbound]
  verdict: depends
  when: >-
    It is expected at boot, at shutdown and during planned changes to the network or the NIC. Otherwise, the node lost
    this connection.
  look: [interfaces, nic-errors]
  rules: [nic-trouble, card-lost-link]
- kinds: [nic_tx_hang, net.nic_reset, nic_firmware_failed]
  verdict: trouble
  look: [nic-errors, kernel-log]
  rules: [card-hung]
- kinds: [nic_removed, nic_transceiver_failed]
  verdict: trouble
  look: [interfaces, kernel-log]
  rules: [card-hung, nic-trouble]
- kinds: [interface_link_refused]
  verdict: trouble
  look: [interfaces, kernel-log]
- kinds: [net.bond_failover]
  verdict: depends
  when: It is normal when the bond starts or its primary link returns. Otherwise, the previously active link failed.
  look: [bonds]
- kinds: [net.bond_lacp]
  verdict: trouble
  look: [bonds]
- kinds: [net.loop, net.stp_change]
  verdict: depends
  when: Isolated messages can follow a link change. Frequent ones indicate a network loop or a flapping port.
  look: [nic-errors, kernel-log]
- kinds: [net.duplicate_ip]
  verdict: trouble
  look: [addresses, neighbors]
  rules: [address-used-twice]
- kinds: [net.address_moved]
  verdict: depends
  when: >-
    It is expected after a failover or the replacement of a NIC. If the address keeps moving, two hosts are using it.
  look: [neighbors]
  rules: [address-used-twice]
- kinds: [net.nic_error]
  verdict: depends
  when: >-
    It is usually harmless if it appears only at boot and the NIC works. During operation, it indicates a firmware or
    driver problem.
  look: [nic-errors, kernel-log]
  rules: [card-hung]
- kinds: [net.link_ready]
  where: {state: is not ready}
  means: The link of a network interface is not ready yet.
  verdict: depends
  when: It is normal while an interface starts, provided that the link becomes ready afterward.
  look: [interfaces]
- kinds: [change.mtu, change.network_command]
  verdict: depends
  when: It is harmless if the change was intended and matches the switch and the other nodes.
  look: [nic-errors, network-conf]
- kinds: [change.iface_renamed]
  verdict: depends
  when: It is normal at every boot. It matters only if the new name differs from the name in the network configuration.
  look: [interfaces, network-conf]
- kinds: [route_without_link]
  verdict: depends
  when: It is harmless if the interface is unused. Otherwise, the network behind this route is unreachable.
  look: [interfaces]
- kinds: [net.conntrack_full]
  verdict: trouble
  look: [conntrack]
- kinds: [net.arp_overflow]
  verdict: trouble
  look: [neighbors]
- kinds: [net.ifreload_error]
  where: {level: warning}
  means: The line has the format of a warning that ifupdown2 logs while it applies the network configuration.
  verdict: depends
  when: It is harmless if the interface is up and has the intended settings.
  look: [network-conf, interfaces]
- kinds: [net.ifreload_error]
  means: The line has the format of an error that ifupdown2 logs when it cannot apply part of the network configuration.
  verdict: trouble
  look: [network-conf, interfaces]
  no_rule_because: No check covers the errors of ifupdown2, except for a bridge port that was renamed.
- kinds: [ssh.host_key_failed, ssh.connect_failed]
  verdict: trouble
  look: [quorum, addresses]
- kinds: [migration.network_missing]
  verdict: trouble
  look: [quorum, addresses]
  rules: [migration-failed]
- kinds: [nic_link_up, bridge_port_state, net.link_ready]
  verdict: harmless

# Disks and file systems

- kinds: [filesystem_recovery]
  verdict: depends
  when: >-
    It is expected after a crash or a reset, and when a snapshot of a running guest is mounted. On a file system of the
    node, it indicates an unclean shutdown.
  look: [boots, kernel-log]
- kinds: [filesystem_dirty]
  verdict: depends
  when: The flag stays set until fsck clears it, so it matters only if other messages also indicate an unclean shutdown.
  look: [boots]
- kinds: [storage.disk_error]
  where: {what: SATA link down}
  means: The kernel found no disk on a SATA port.
  verdict: depends
  when: >-
    The kernel logs this for every empty port, for example at boot. It is a fault only if a disk should be on that port.
  look: [disks]
- kinds: [storage.disk_error]
  where: {what: hard resetting link}
  means: The kernel reset a SATA link.
  verdict: depends
  when: >-
    An isolated reset can occur when a disk wakes up or is plugged in. It is a fault if it recurs or the disk also
    reports errors.
  look: [kernel-log, smart]
  rules: [disk-errors]
- kinds: [storage.disk_error, storage.disk_lost]
  where: {what: {contains: [disable, Synchronize Cache]}}
  verdict: depends
  when: It is expected only if the disk was unplugged intentionally. Otherwise, the disk or its connection failed.
  look: [disks, kernel-log]
  rules: [disk-vanished]
- kinds: [storage.disk_error, storage.disk_timeout, disk_io_error]
  verdict: trouble
  look: [kernel-log, smart]
  rules: [disk-errors]
- kinds: [storage.disk_lost]
  verdict: trouble
  look: [disks, kernel-log]
  rules: [disk-vanished]
- kinds: [filesystem_readonly, storage.fs_error, storage.fs_unrepaired, filesystem.not_mounted]
  verdict: trouble
  look: [kernel-log, mounts]
  rules: [filesystem-damaged]
- signatures: [smartd-silent]
  verdict: depends
  when: It is expected if the disk was removed or does not support SMART. Otherwise, the disk is not responding.
  look: [disks, smart]
- kinds: [disk.health_warning]
  verdict: trouble
  look: [smart, disks]
  rules: [disk-unhealthy]
- kinds: [hardware.controller_error]
  verdict: trouble
  look: [kernel-log, disks]
  rules: [disk-controller-fails]
- signatures: [raid-controller-degraded, lvm-raid-disk-out]
  verdict: trouble
  look: [kernel-log, disks]
  rules: [raid-degraded]
- kinds: [storage.raid_degraded]
  verdict: trouble
  look: [raid, disks]
  rules: [raid-degraded]
- kinds: [storage.device_too_small, storage.table_refused]
  verdict: trouble
  look: [kernel-log, disks]
  rules: [disk-seen-too-small]
- kinds: [storage.device_without_room]
  verdict: trouble
  look: [kernel-log, disks]
- kinds: [filesystem_clean, storage.device_resized, storage.disk_attached, storage.mount_changed]
  verdict: harmless

# ZFS and LVM

- kinds: [zfs_pool_suspended, storage.pool_suspended]
  verdict: trouble
  look: [pools, kernel-log]
  rules: [pool-suspended]
- kinds: [storage.pool_resumed]
  verdict: depends
  when: It is good news if all devices are back. The pool is suspended again if the I/O errors continue.
  look: [pools]
  rules: [pool-suspended]
- kinds: [zfs_panic, storage.zfs_not_loaded]
  verdict: trouble
  look: [kernel-log, versions]
- kinds: [zfs_deadman, storage.zed_event]
  where: {class: {contains: statechange}, vdev_state: ONLINE}
  means: A device of a ZFS pool is online.
  verdict: harmless
- kinds: [zfs_deadman, storage.zed_event]
  where: {class: {contains: statechange}, vdev_state: OFFLINE}
  means: A device of a ZFS pool was taken offline.
  verdict: depends
  when: >-
    It is expected if an administrator took the device offline. The pool has less redundancy until the device is back.
  look: [pools]
  rules: [pool-degraded]
- kinds: [zfs_deadman, storage.zed_event]
  where: {class: {contains: [statechange, removed]}}
  means: The state of a device in a ZFS pool changed, for example because the device failed or disappeared.
  verdict: trouble
  look: [pools]
  rules: [pool-degraded]
- kinds: [zfs_deadman, storage.zed_event]
  where: {class: {contains: delay}}
  means: An I/O request to a device of a ZFS pool was slow.
  verdict: depends
  when: An isolated delay can occur under heavy load. Recurring delays on one device indicate that it is failing.
  look: [pools, load]
  rules: [disk-slows-pool]
- kinds: [zfs_deadman, storage.zed_event]
  where: {class: {contains: deadman}}
  means: An I/O request to a ZFS pool has been hanging for minutes.
  verdict: trouble
  look: [pools, blocked]
- kinds: [storage.zed_event]
  where: {class: {contains: resilver}}
  means: A resilver of a ZFS pool started or finished.
  verdict: depends
  when: It is expected after a disk was replaced or added. Otherwise, a disk had dropped out of the pool.
  look: [pools]
- kinds: [zfs_deadman]
  signatures: [zed-event]
  means: ZFS reported an I/O, checksum or data error in a pool.
  verdict: trouble
  look: [pools, kernel-log]
- signatures: [zed-everyday]
  where: {class: {contains: [vdev., fail, error, corrupt, zpool, log_replay, authentication]}}
  means: ZFS reported an event that can indicate a problem with a pool or one of its devices.
  verdict: depends
  when: It is harmless only if the pool is online and has no errors.
  look: [pools]
- kinds: [storage.dataset_missing]
  verdict: trouble
  look: [pools, datasets]
  rules: [pool-missing, volume-not-found]
- kinds: [storage.zfs_error, storage.dataset_busy]
  verdict: trouble
  look: [pools, datasets]
- kinds: [storage.mount_refused]
  verdict: trouble
  look: [pools, datasets]
  rules: [storage-offline]
- kinds: [storage.pool_missing, storage.pool_foreign]
  verdict: trouble
  look: [pools, disks]
  rules: [pool-missing]
- signatures: [thin-lowwater]
  means: A thin pool reached its low water mark, which prompts LVM to check its usage.
  verdict: depends
  when: It is harmless if the pool still has enough free space. Writes stop once the pool is full.
  look: [lvm]
  rules: [thin-pool-full]
- kinds: [storage.thin_filling]
  where: {percent: {below: 90}}
  verdict: depends
  when: The pool still accepts writes at this level. It needs more space if its usage keeps growing.
  look: [lvm]
  rules: [thin-pool-full]
- signatures: [thin-readonly]
  where: {mode: write}
  means: A thin pool returned to normal write mode.
  verdict: harmless
- signatures: [thin-readonly]
  means: A thin pool switched to read-only or failure mode because it is full or damaged.
  verdict: trouble
  look: [lvm, kernel-log]
  rules: [thin-pool-full]
- kinds: [storage.thin_filling, storage.thin_full]
  verdict: trouble
  look: [lvm]
  rules: [thin-pool-full]
- kinds: [storage.thin_metadata_full]
  verdict: trouble
  look: [lvm, kernel-log]
  rules: [thin-pool-metadata-full]
- kinds: [storage.thin_damaged]
  verdict: trouble
  look: [lvm, kernel-log]
  rules: [thin-pool-damaged]
- kinds: [storage.snapshot_lost]
  verdict: trouble
  look: [lvm, kernel-log]
- kinds: [storage.lvm_disk_missing]
  verdict: trouble
  look: [volume-groups, disks]
  rules: [volume-group-incomplete]
- kinds: [storage.vg_twice]
  verdict: trouble
  look: [volume-groups, disks]
  rules: [volume-group-twice]
- kinds: [storage.vg_missing]
  verdict: trouble
  look: [volume-groups, disks]
  rules: [storage-offline]
- kinds: [storage.zed_event]
  verdict: harmless

# Network storage and Ceph

- kinds:
    - storage.offline
    - storage.unreachable
    - storage.not_mounted
    - storage.mount_failed
    - storage.rbd_error
    - storage.plugin_error
    - storage.mount_killed
  verdict: trouble
  look: [storages, storage-conf]
  rules: [storage-offline]
- kinds: [storage.pbs_error]
  verdict: trouble
  look: [storages, storage-conf]
  rules: [backup-server-offline]
- kinds: [storage.full]
  verdict: trouble
  look: [storages, volume-groups]
- kinds: [storage.deactivate_failed, task.disk_left, guest.volume_missing]
  verdict: trouble
  look: [storages, failed-tasks]
- kinds: [storage.type_unknown, guest.storage_disabled]
  verdict: trouble
  look: [storage-conf]
- kinds: [guest.storage_not_on_node, guest.storage_undefined]
  verdict: trouble
  look: [storage-conf]
  rules: [volume-not-found]
- kinds: [storage.nfs_down, storage.nfs_stale, storage.cifs_down]
  verdict: trouble
  look: [storages, blocked]
  rules: [nas-not-responding]
- kinds: [storage.iscsi_down, storage.iscsi_lost, storage.iscsi_connect_failed]
  verdict: trouble
  look: [iscsi, paths]
  rules: [iscsi-lost]
- kinds: [storage.iscsi_first_retry]
  verdict: depends
  when: Isolated retries are harmless. Many of them indicate an overloaded target or a queue that is too short.
  look: [iscsi]
- kinds: [storage.iscsi_no_allocation_status]
  verdict: depends
  when: It is harmless unless reads or writes also fail, because QEMU then treats the blocks as allocated.
  look: [iscsi]
- kinds: [storage.paths_remaining]
  where: {count: "0"}
  means: A multipath device has no active path left.
  verdict: depends
  when: It is expected only if the LUN was deleted. Otherwise, all I/O to the device is blocked or fails.
  look: [paths]
  rules: [san-lost]
- kinds: [storage.paths_remaining]
  verdict: depends
  when: It is harmless if the number equals the number of configured paths. A lower number means that a path is down.
  look: [paths]
  rules: [path-lost]
- kinds: [storage.path_failed]
  verdict: depends
  when: >-
    It is expected if the LUN was deleted or the storage is under maintenance. Otherwise, the device has lost a path.
  look: [paths]
  rules: [path-lost]
- kinds: [storage.all_paths_down, storage.fc_lost]
  verdict: trouble
  look: [paths, kernel-log]
  rules: [san-lost]
- kinds: [storage.network_disk_lost]
  verdict: trouble
  look: [kernel-log, storages]
  rules: [storage-offline]
- kinds: [storage.copies_apart]
  verdict: trouble
  look: [kernel-log, storages]
- kinds: [storage.ceph_down]
  verdict: depends
  when: >-
    It is expected when a Ceph daemon or its node restarts, and the client then reconnects. If it continues, Ceph is
    unreachable.
  look: [ceph]
  rules: [ceph-unreachable]
- kinds: [storage.ceph_osd]
  verdict: depends
  when: It also occurs in normal operation. It matters only if Ceph is unhealthy or a storage is offline at that time.
  look: [ceph]
- kinds: [storage.ceph_osd_away]
  verdict: depends
  when: It is expected while the OSD or its node is restarted intentionally. Otherwise, the OSD or its network failed.
  look: [ceph, osds]
  rules: [ceph-unhealthy]
- kinds: [storage.ceph_flags_of_part]
  verdict: depends
  when: It is expected during maintenance. A forgotten `noout` keeps Ceph from rebuilding the data of an OSD that fails.
  look: [ceph, osds]
  rules: [ceph-told-not-to-heal]
- kinds: [storage.ceph_health]
  where: {code: [OSDMAP_FLAGS, OSD_DOWN, OSD_HOST_DOWN, MON_DOWN, PG_DEGRADED]}
  verdict: depends
  when: >-
    It is expected during planned maintenance if it clears afterward. Otherwise, Ceph has lost redundancy or may not
    restore it.
  look: [ceph, osds]
  rules: [ceph-unhealthy]
- kinds:
    - storage.ceph_health
    - storage.ceph_osd_unheard
    - storage.ceph_osd_failed
    - storage.ceph_osd_slow
    - storage.ceph_mon_alone
    - storage.ceph_mon_damaged
  verdict: trouble
  look: [ceph, osds]
  rules: [ceph-unhealthy]
- kinds: [storage.ceph_mon_no_space]
  verdict: trouble
  look: [space, ceph]
- kinds:
    - storage.nfs_up
    - storage.iscsi_up
    - storage.path_restored
    - storage.paths_back
    - storage.lun_deleted
    - storage.fc_back
    - storage.ceph_healthy
    - storage.ceph_mon_quorum
    - storage.ceph_session_established
  verdict: harmless

# Replication

- kinds:
    - replication.divergence
    - replication.target_conflict
    - replication.target_missing
    - replication.base_removed_by_rollback
  verdict: trouble
  look: [replication, snapshots]
  rules: [replica-diverged]
- kinds: [replication.target_full]
  verdict: trouble
  look: [replication, datasets]
  rules: [target-full]
- kinds: [replication.clock_problem]
  verdict: trouble
  look: [time, replication]
- kinds: [pvezsync.job_failed]
  signatures: [zsync-copy-failed]
  verdict: trouble
  look: [zsync]
- kinds:
    - replication.job_failed
    - replication.scheduler_error
    - replication.config_error
    - replication.remote_failed
    - replication.location_conflict
    - replication.state_corrupt
    - replication.transfer_broken
    - replication.migration_failed
    - replication.state_transfer_failed
    - replication.migration_refused
    - replication.manual_run_refused
  verdict: trouble
  look: [replication]
  rules: [job-failed]
- kinds: [replication.snapshot_cleanup_failed, replication.scheduler_blocked, replication.guest_busy]
  verdict: depends
  when: It is harmless if the next run succeeds. If it recurs, replication is delayed or leaves snapshots behind.
  look: [replication]
- kinds: [pvezsync.job_overlap]
  verdict: depends
  when: It is harmless if the next run succeeds. If it recurs, the job is disabled, hung or slower than its schedule.
  look: [zsync]
- kinds: [replication.migration_off_target]
  verdict: depends
  when: It is harmless if the migration was intended and the replication jobs still have the right targets afterward.
  look: [replication]
- kinds:
    - replication.run_ok
    - replication.run_start
    - replication.run_guest
    - replication.run_volumes
    - replication.snapshot_create
    - replication.sync_incremental
    - replication.sync_full
    - replication.snapshot_cleanup
    - replication.remote_output
    - replication.fs_freeze
    - replication.transport
    - replication.job_removed
  verdict: harmless

# Tasks, backups and migrations

- kinds: [task.end]
  where: {status: OK}
  means: A task finished successfully.
  verdict: harmless
- kinds: [task.end]
  where: {status: {contains: "WARNINGS:"}}
  means: A task finished with warnings.
  verdict: depends
  when: The task did its work. The warnings in its log show whether anything needs attention.
  look: [failed-tasks]
- kinds: [task.end]
  where: {type: [vncproxy, vncshell, termproxy, spiceproxy, spiceshell]}
  means: A console session ended with an error.
  verdict: depends
  when: It is usually harmless, because it also happens when the console window is closed or does not connect in time.
  look: [failed-tasks]
- kinds: [task.end]
  means: A task failed. The end of the line gives the reason.
  verdict: trouble
  look: [failed-tasks]
  rules: [task-failed]
- kinds: [task.listed_error, task.interrupted, task.guest_of_all, guest.snapshot_failed, lock.cfs_code_timeout]
  verdict: trouble
  look: [failed-tasks]
  rules: [task-failed]
- kinds: [backup.job_end]
  where: {result: successfully}
  means: A backup job finished successfully.
  verdict: harmless
- kinds: [backup.job_end]
  means: A backup job failed for at least one guest.
  verdict: trouble
  look: [failed-tasks, storages]
  rules: [backup-task-failed]
- kinds: [backup.guest_failed, backup.failed]
  verdict: trouble
  look: [failed-tasks, storages]
  rules: [backup-task-failed]
- kinds: [pbs.backup_failed]
  verdict: trouble
  look: [failed-tasks]
  rules: [backup-broke-off]
- kinds: [pbs.request_refused]
  verdict: depends
  when: >-
    It is harmless if the backup finished, as when a first backup asks for a previous snapshot. Otherwise, the line
    gives the reason for the failure.
  look: [failed-tasks]
  rules: [guest-backup-failed]
- kinds: [migration.finished]
  where: {result: successfully}
  means: A migration finished successfully.
  verdict: harmless
- kinds: [migration.finished]
  means: A migration finished, but one of its steps failed, such as the cleanup on the source node.
  verdict: trouble
  look: [failed-tasks, guests]
  rules: [migration-failed]
- kinds: [migration.failed, migration.aborted, migration.copy_refused, migration.transfer_failed]
  verdict: depends
  when: The migration failed. No action is needed only if a later attempt succeeded.
  look: [failed-tasks, guests]
  rules: [migration-failed]
- kinds: [migration.local_resource, migration.volume_exists]
  verdict: trouble
  look: [failed-tasks]
  rules: [migration-failed]
- kinds: [lock.vzdump_waiting, lock.cfs_waiting]
  verdict: depends
  when: A short wait is normal when two operations overlap. It matters if the wait ends in a timeout.
  look: [active-tasks]
- kinds: [lock.file_lock_timeout, lock.file_lock_open_error]
  verdict: depends
  when: >-
    An isolated message usually means that two operations overlapped, and the failed one can be repeated. From three in
    30 minutes, a task is likely stuck.
  look: [active-tasks, locks]
- kinds: [lock.guest_locked]
  verdict: depends
  when: >-
    It is expected while a backup, migration or snapshot of the guest is running. Without such a task, the lock is left
    over and blocks the guest.
  look: [active-tasks, guest-locks]
  rules: [guest-locked]
- kinds: [lock.manual_unlock]
  verdict: depends
  when: It is harmless if the task that set the lock had already ended.
  look: [active-tasks]
- kinds: [lock.unlock_mismatch, lock.stuck_lock_removed]
  verdict: trouble
  look: [failed-tasks, guest-locks]
- kinds: [command.failed]
  where: {command: {contains: termproxy}}
  means: A console proxy (termproxy) exited with an error.
  verdict: depends
  when: It is harmless if the console window was closed or did not connect in time. It matters if consoles never open.
  look: [failed-tasks]
- kinds: [command.failed]
  verdict: trouble
  look: [failed-tasks, journal]
- kinds:
    - task.start
    - task.guest_action
    - task.vm_started
    - backup.job_start
    - backup.guest_start
    - backup.guest_end
    - backup.guest_paused
    - pbs.backup_started
    - pve_guests_stop
    - change.node_added
    - change.node_removed
  verdict: harmless

# Guests

- kinds:
    - guest.start_failed
    - guest.start_refused
    - guest.qemu_error
    - guest.hookscript_failed
    - guest.container_start_failed
  verdict: trouble
  look: [failed-tasks, guests]
  rules: [guest-start-failed]
- kinds: [guest.container_mount_failed]
  verdict: trouble
  look: [failed-tasks, guests]
  rules: [container-mount-failed]
- kinds: [guest.device_missing]
  verdict: trouble
  look: [pci, failed-tasks]
  rules: [guest-start-failed]
- kinds: [guest.bridge_missing]
  verdict: trouble
  look: [interfaces, network-conf]
  rules: [guest-start-failed]
- kinds: [guest.container_hook_said]
  verdict: depends
  when: It is harmless if the container started.
  look: [failed-tasks]
- kinds: [guest.qmp_error]
  where: {cmd: [guest-ping, guest-fsfreeze-freeze, guest-fsfreeze-status, guest-network-get-interfaces, guest-get-osinfo]}
  means: A command to the QEMU guest agent failed, usually because the agent did not respond.
  verdict: depends
  when: >-
    It is usually harmless if the agent is not installed or the guest is starting. Without the agent, a backup is only
    crash-consistent.
  look: [guests]
- kinds: [guest.agent_silent]
  verdict: depends
  when: >-
    It is usually harmless if the agent is not installed or the guest is starting. Without the agent, a backup is only
    crash-consistent.
  look: [guests]
- kinds: [guest.qmp_timeout, guest.qmp_error]
  verdict: depends
  when: >-
    An isolated message can occur while the VM starts, stops or is backed up. If it continues, the VM is hung, often
    because of its storage.
  look: [guests, storages]
  rules: [guest-not-answering]
- kinds: [guest.files_held, guest.killed, guest.stop_failed]
  verdict: trouble
  look: [guests, failed-tasks]
- kinds: [guest.cleanup_error]
  verdict: depends
  when: It is harmless if the VM stopped and starts again normally.
  look: [guests]
- kinds: [guest.process_ended, guest.cleanup]
  verdict: depends
  when: It is normal when the VM was shut down, stopped or migrated. It matters if nobody requested that.
  look: [guests]
- kinds: [guest.setting_ignored]
  verdict: trouble
  look: [guest-configs]

# Proxmox VE services

- kinds: [service.metrics_not_sent]
  verdict: depends
  when: An isolated message loses one sample. If it recurs, the metric server has gaps. Guests are not affected.
- kinds: [pvestatd_slow]
  verdict: depends
  when: >-
    It is harmless in the first ten minutes after a boot or as an isolated message. If it recurs, a storage or a guest
    is responding slowly.
  look: [storages, load]
  rules: [slow-storage]
- kinds: [service.status_error]
  verdict: trouble
  look: [storages, cluster-services]
- kinds: [auth.failure]
  verdict: depends
  when: >-
    An isolated failure is usually a mistyped password. Many failures from one address indicate an attack or a client
    with outdated credentials.
  look: [logins]
- kinds: [ssh_password_login]
  verdict: depends
  when: It is harmless if you know the user and the source address.
- kinds: [service.daemon_already_running]
  verdict: depends
  when: It is harmless if the first instance is working, because the second one exits without affecting it.
  look: [failed-units]
- signatures: [daemon-port-taken]
  verdict: trouble
  look: [ports]
- kinds: [service.daemon_error]
  verdict: trouble
  look: [failed-units, journal]
- kinds: [service.helper_error]
  verdict: trouble
  look: [failed-units, journal]
  rules: [daemon-reports-error]
- kinds: [service.proxy_client_gone, service.proxy_client_problem, service.ev_error]
  verdict: depends
  when: >-
    Isolated messages are harmless, for example after a browser was closed. About ten a minute indicate hanging API
    calls.
  look: [proxy-log]
- kinds: [service.proxy_error]
  verdict: trouble
  look: [proxy-log, space]
- kinds: [service.proxy_certificate, cert.mismatch, cert.renew_failed]
  verdict: trouble
  look: [certificate, cluster-services]
- kinds: [cert.tls_error, web.peer_unreachable]
  verdict: depends
  when: >-
    It is expected while the other node or server is restarting. Otherwise, it is unreachable or its certificate is not
    accepted.
  look: [quorum, proxy-log]
- kinds: [service.firewall_status]
  verdict: depends
  when: >-
    An isolated message is harmless, for example while pve-cluster restarts. If it continues, changes to the firewall
    rules are delayed.
  look: [firewall, cluster-services]
- kinds: [service.firewall_not_applied]
  verdict: trouble
  look: [firewall]
- kinds: [service.module_broken]
  verdict: trouble
  look: [packages, versions]
  rules: [perl-modules-broken]
- kinds: [packages.failed, packages.refused]
  verdict: trouble
  look: [packages, apt-log]
  rules: [broken-upgrade]
- kinds: [service.worker]
  where: {killed: {not: ""}}
  means: A Proxmox VE daemon terminated one of its worker processes.
  verdict: depends
  when: It is expected while the daemon stops or restarts.
  look: [proxy-log]
- kinds:
    - auth.success
    - service.daemon_start
    - service.daemon_stop
    - service.daemon_signal
    - service.daemon_restart
    - service.worker
    - service.scheduler_shutdown
    - cert.renewed
    - web.change
  verdict: harmless

# systemd, boot and shutdown

- kinds: [service.exited]
  where: {code: exited, status: "0"}
  means: A process of a service exited successfully.
  verdict: harmless
- kinds: [service.exited]
  where: {status: ["15", "143"]}
  means: A process of a service was terminated by SIGTERM.
  verdict: depends
  when: It is expected if the service was being stopped. Otherwise, another process terminated it.
  look: [failed-units]
- kinds: [service.kill_requested]
  verdict: depends
  when: It is expected if an administrator or a script ended the service on purpose. The service gets no time to clean up.
  look: [failed-units, journal]
- kinds: [service_failed]
  verdict: trouble
  look: [cluster-services, corosync-log]
  rules: [daemon-crashed]
- kinds: [service.exited, service.ordering_cycle]
  verdict: trouble
  look: [failed-units, journal]
- kinds: [service.failed, service.start_failed, service.dependency_failed, service.timeout]
  verdict: trouble
  look: [failed-units, journal]
  rules: [daemon-crashed, base-service-failed]
- kinds: [service.restart_gave_up]
  verdict: trouble
  look: [failed-units, journal]
  rules: [daemon-start-limit]
- kinds: [service.restart_scheduled, service.restarted]
  verdict: depends
  when: >-
    It is normal for a unit that is designed to exit and restart, such as a login prompt. Otherwise, the service had
    failed.
  look: [failed-units, journal]
- kinds: [service.unit_stuck]
  verdict: trouble
  look: [blocked, failed-units]
- kinds: [boot.root_missing, boot.emergency_mode]
  verdict: trouble
  look: [failed-units, disks]
- kinds: [boot.loader_failed]
  verdict: trouble
  look: [boot-loader, disks]
- kinds: [boot.rescue_mode, power_button_pressed]
  verdict: depends
  when: It is harmless if an administrator intended it. The guests of the node do not keep running.
  look: [boots]
- kinds: [clock_set_typed]
  verdict: depends
  when: It is harmless if the correction was small. A large step can disturb HA, Ceph and replication.
  look: [time]
  rules: [clock-stepped]
- kinds: [journal_unclean]
  verdict: trouble
  look: [boots]
  rules: [boot-without-shutdown]
- kinds: [logloss.rate_limited, log_rate_limited, log_lost]
  verdict: depends
  when: >-
    It does not affect the node, but the log is incomplete at this point. A flood of messages can itself indicate a
    fault.
  look: [dropped]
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
    - boot_target_multiuser
    - boot_finished
    - clean_reboot_requested
    - clean_poweroff_requested
    - clean_kexec_requested
    - clean_shutdown_announced
    - journald_stopping
    - journal_stopped
    - service.started
    - service.stopped
    - noise.unit_done
    - noise.unit_skipped
    - shutdown_typed
    - shutdown_by_cron
    - shutdown_scheduled
  verdict: harmless
