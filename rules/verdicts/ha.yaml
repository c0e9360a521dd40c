# High availability: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [ha_group_migration_ended]
  where: {result: successful}
  verdict: harmless
- kinds: [ha_group_migration_aborted, ha_group_migration_ended]
  verdict: depends
  when: It is expected until all nodes run Proxmox VE 9, are online and have left maintenance mode.
  diagnose: [ha, versions]
  rules: [ha-groups-not-converted]
- kinds: [ha_scheduler_fallback]
  verdict: depends
  when: It is harmless as an isolated message after a node has started. If it recurs, HA does not place guests by their load.
  diagnose: [ha, cluster-services]
- kinds: [ha_loop_too_long]
  where: {seconds: {below: 45}}
  verdict: depends
  when: >-
    An isolated loop of less than 45 seconds has no effect. At 60 seconds, the watchdog resets a node on which HA is
    active.
  diagnose: [load, storages]
- kinds: [ha_loop_too_long]
  verdict: trouble
  diagnose: [load, storages, ha-log]
- kinds: [ha_lock_lost]
  where: {program: pve-ha-crm, lock: {not: ha_manager_lock}}
  means: The HA manager no longer holds the agent lock that it took to fence the named node. Its own lock is not affected, so this line announces no reset.
  verdict: depends
  when: It is harmless if the fenced node has rejoined and holds its lock again. If that node is being fenced again, the manager has to wait for the lock.
  diagnose: [ha, ha-log]
- kinds: [ha_lock_lost]
  where: {program: {not: [pve-ha-lrm, pve-ha-crm]}, lock: {not: ha_manager_lock}}
  means: An HA daemon no longer holds the agent lock of the named node. If pve-ha-lrm logged this, the watchdog resets that node unless the lock is regained in time. If pve-ha-crm logged it, the lock was only taken for fencing.
  verdict: trouble
  diagnose: [quorum, ha-log]
  rules: [self-fence]
- kinds: [ha_lock_lost, lrm_fence_requested, lrm_exit_without_lock, lrm_shutdown_blocked]
  verdict: trouble
  diagnose: [quorum, ha-log]
  rules: [self-fence]
- kinds: [lrm_status_changed]
  where: {to: lost_agent_lock}
  means: The local resource manager lost its HA lock. The watchdog resets the node unless the lock is regained in time.
  verdict: trouble
  diagnose: [quorum, ha-log]
  rules: [self-fence]
- kinds: [crm_status_changed]
  where: {to: lost_manager_lock}
  means: The HA master lost the manager lock, usually because its node lost quorum.
  verdict: trouble
  diagnose: [quorum, ha-log]
- kinds: [crm_status_changed]
  where: {from: [slave, lost_manager_lock], to: wait_for_quorum}
  means: The cluster resource manager is waiting for the node to regain quorum.
  verdict: depends
  when: It is expected while corosync or pve-cluster restarts. Otherwise, the node lost quorum.
  diagnose: [quorum, ha-log]
  rules: [lost-quorum]
- kinds: [crm_node_state_changed]
  where: {to: fence}
  means: The HA master marked an offline node for fencing so that it can recover the HA resources of that node.
  verdict: trouble
  diagnose: [ha, quorum]
  rules: [fenced-by-peers-word]
- kinds: [crm_node_state_changed]
  where: {from: fence, to: unknown}
  means: The HA master finished fencing a node, which remains offline.
  verdict: depends
  when: It is expected if the node was shut down and HA takes over its resources. Otherwise, the node failed.
  diagnose: [ha, quorum]
  rules: [fenced-by-peers-word]
- kinds: [crm_node_state_changed]
  where: {to: [unknown, gone]}
  means: The HA master no longer considers a node to be online.
  verdict: depends
  when: >-
    It is expected if the node was shut down, rebooted or removed. Otherwise, the node failed or lost its cluster
    connection.
  diagnose: [ha, quorum]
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
  diagnose: [ha, failed-tasks]
  rules: [service-in-error]
- kinds: [crm_service_state_changed]
  where: {to: [fence, recovery]}
  means: The node of an HA guest is offline. HA recovers the guest on another node once that node is fenced.
  verdict: trouble
  diagnose: [ha, quorum]
  rules: [fenced-by-peers-word]
- kinds: [crm_service_state_changed]
  where: {to: freeze}
  means: HA temporarily stopped managing a guest.
  verdict: depends
  when: It is normal while the node reboots or its HA services restart. A guest that stays frozen is not recovered.
  diagnose: [ha]
  rules: [stuck-in-freeze]
- kinds: [node_fence_acknowledged, ha_service_recovered, node_fence_without_services]
  verdict: depends
  when: >-
    It is expected if that node was shut down and HA takes over its resources. Otherwise, the node failed and its guests
    went down.
  diagnose: [ha, quorum]
  rules: [fenced-by-peers-word]
- kinds: [ha_daemon_failed, ha_fencing_failed, ha_service_recovery_failed, ha_leftover_lock_removed]
  verdict: trouble
  diagnose: [ha, ha-log]
- kinds: [ha_cluster_fs_unavailable, ha_round_skipped, lrm_status_write_failed, crm_master_seems_offline]
  verdict: depends
  when: >-
    It is expected for a few seconds at boot and while corosync or pve-cluster restarts. If it continues, the node has
    no quorum or pmxcfs is down.
  diagnose: [quorum, cluster-services]
  rules: [lrm-status-blocked, lost-quorum]
- kinds: [ha_unexpected_error, crm_state_read_failed, lrm_state_read_failed]
  verdict: depends
  when: >-
    An isolated error usually has no effect, because the loop runs again within seconds. Three or more within five
    minutes indicate a problem.
  diagnose: [ha, ha-log]
- kinds:
    - ha_service_start_failed
    - ha_service_stop_failed
    - ha_service_restart_retry
    - ha_service_relocating
    - ha_service_migrate_failed
    - ha_migration_failed
  verdict: trouble
  diagnose: [ha, failed-tasks]
- kinds: [ha_service_error_state, ha_service_in_error]
  verdict: trouble
  diagnose: [ha, failed-tasks]
  rules: [service-in-error]
- kinds: [crm_lock_release_failed]
  verdict: depends
  when: It is harmless if another node becomes the master after two minutes. Until then, HA does not react to failures.
  diagnose: [ha]
- kinds: [crm_command_error, crm_command_ignored]
  verdict: depends
  when: The command changed nothing. It matters only if the requested action is still needed.
  diagnose: [ha]
  no_rule_because: No check covers the commands that the HA master rejects.
- kinds: [ha_disarmed, ha_disarmed_node, ha_disarm_freeze, ha_disarm_deferred]
  verdict: depends
  when: It is expected during planned maintenance. HA does not recover guests until it is armed again.
  diagnose: [ha]
- kinds: [ha.rule_dropped]
  verdict: trouble
  diagnose: [ha-rules]
- kinds: [ha_notification_failed, notification.failed]
  verdict: trouble
  diagnose: [notifications]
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
