# pmxcfs (/etc/pve): whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [pmxcfs_quorum_lost]
  verdict: depends
  when: >-
    It is expected only while the node shuts down or corosync restarts. Otherwise, the node is cut off from the
    majority, and it will be fenced if HA is active on it.
  diagnose: [quorum, links]
  rules: [lost-quorum]
- kinds: [pmxcfs_left_group, pmxcfs_write_not_quorate]
  verdict: depends
  when: >-
    It is a normal consequence of a corosync restart or a loss of quorum. It matters if pmxcfs does not log "all data is
    up to date" afterward.
  diagnose: [quorum, corosync-log]
  rules: [pmxcfs-blocked, etc-pve-read-only]
- kinds: [pmxcfs_cpg_retry, pmxcfs_cpg_retried]
  verdict: depends
  when: >-
    A few retries are normal while nodes join or leave. If they continue, corosync is not delivering messages and writes
    to /etc/pve hang.
  diagnose: [links, corosync-log]
  rules: [pmxcfs-blocked]
- kinds: [pmxcfs_cpg_failed, pmxcfs_corosync_disconnected]
  verdict: depends
  when: >-
    It is expected while corosync is stopped or restarted, as during an upgrade or a shutdown. Otherwise, corosync
    failed or is blocked.
  diagnose: [cluster-services, corosync-log]
  rules: [pmxcfs-without-corosync]
- kinds: [pmxcfs_corosync_unreachable, pmxcfs_service_init_failed]
  verdict: depends
  when: >-
    It is normal for a few seconds at boot and while corosync restarts. If it continues, the node cannot join the
    cluster.
  diagnose: [cluster-services, corosync-log]
- kinds: [pmxcfs_internal_error, pmxcfs_data_divergence]
  verdict: trouble
  diagnose: [cluster-services, corosync-log]
  rules: [pmxcfs-blocked]
- kinds: [pmxcfs_version_error]
  verdict: trouble
  diagnose: [versions]
  rules: [pmxcfs-blocked, versions-differ]
- signatures: [pmxcfs.lock]
  verdict: depends
  when: >-
    It is harmless if pmxcfs was started a second time while the first instance is working. Otherwise, /etc/pve is
    unavailable.
  diagnose: [cluster-services]
  rules: [pmxcfs-not-running]
- kinds: [node.name_unresolved]
  signatures: [pmxcfs.resolve_failed]
  verdict: trouble
  diagnose: [hosts, addresses]
  rules: [node-name-unresolved]
- kinds: [pmxcfs_start_failed, pmxcfs_not_mounted, etc_pve_transport_endpoint]
  verdict: trouble
  diagnose: [cluster-services, corosync-log]
  rules: [pmxcfs-not-running]
- kinds: [pmxcfs_db_error]
  verdict: trouble
  diagnose: [space, cluster-services]
- kinds: [pmxcfs_stopped]
  where: {rc: {not: ["0", ""]}}
  means: The pmxcfs service exited with an error, so /etc/pve is unavailable.
  verdict: trouble
  diagnose: [cluster-services, corosync-log]
  rules: [pmxcfs-not-running]
- kinds: [pmxcfs_duplicate_vmid]
  verdict: trouble
  diagnose: [guest-configs]
- signatures: [pmxcfs.rrd_directory]
  verdict: harmless
- kinds: [rrd_file_unreadable, rrd_update_error]
  verdict: depends
  when: >-
    It affects only the graphs in the web interface. If it recurs, the statistics file is damaged or a clock is wrong.
  diagnose: [time, space]
- kinds: [pmxcfs_local_mode]
  verdict: depends
  when: >-
    It is acceptable only during a planned repair. Changes to /etc/pve in this mode can conflict with those of the
    cluster.
  diagnose: [quorum]
- kinds: [cluster_not_ready_error, quorum_wait_at_boot, guests_waiting_for_quorum]
  verdict: depends
  when: >-
    It is expected in the first minutes after a boot, until the node has joined the cluster. Later, it means that the
    node has no quorum.
  diagnose: [quorum, links]
  rules: [start-without-quorum]
- kinds: [cfs_lock_error, etc_pve_read_only]
  verdict: trouble
  diagnose: [quorum, corosync-log]
- kinds: [pmxcfs_ipc_failed]
  verdict: depends
  when: >-
    It is expected for a few seconds while pve-cluster restarts, or if the command was not run as root. Otherwise,
    pmxcfs is down or hung.
  diagnose: [cluster-services]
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
- kinds: [pmxcfs_file_error]
  verdict: trouble
  diagnose: [space, corosync-version]
- kinds: [pmxcfs_sync_failed]
  verdict: trouble
  diagnose: [corosync-log, versions]
- signatures: [pmxcfs.callback_failed]
  where: {call: qb_loop_poll_add}
  verdict: trouble
  means: The pmxcfs service disabled one of its connections to corosync. It stays disabled until pve-cluster is restarted.
  diagnose: [cluster-services, corosync-log]
- kinds: [pmxcfs_call_failed]
  verdict: depends
  when: It is expected while corosync is stopped or restarted. Otherwise, pmxcfs may be using outdated cluster data.
  diagnose: [cluster-services, corosync-conf]
- kinds: [pmxcfs_dispatch_retry]
  verdict: depends
  when: A few retries are normal while nodes join or leave. If they continue, corosync is blocked.
  diagnose: [links, corosync-log]
- kinds: [pmxcfs_sync_overtaken]
  verdict: depends
  when: It is normal while nodes join or leave. It matters if pmxcfs does not log "all data is up to date" afterward.
  diagnose: [quorum, corosync-log]
  no_rule_because: The synchronization starts again, and a blocked pmxcfs has a rule of its own.
- kinds: [pmxcfs_older_protocol]
  verdict: trouble
  diagnose: [versions]
  no_rule_because: The line does not name the node with the older version.
- kinds: [pmxcfs_status_error]
  verdict: depends
  when: A single message loses only one status update or log entry. If it repeats, compare the versions of the nodes.
  diagnose: [versions, corosync-log]
  no_rule_because: Only the status display and the cluster log are affected.
- kinds: [pmxcfs_reply_failed]
  verdict: depends
  when: A single message is harmless. If it repeats, pmxcfs or its clients are responding too slowly.
  diagnose: [load, cluster-services]
  no_rule_because: A client that needed the reply logs its own error.
- kinds: [rrd_key_unknown]
  verdict: depends
  when: >-
    It affects only the graphs and is expected while some nodes run Proxmox VE 9 and this node runs an older pve-cluster.
    It ends when this node is upgraded.
  diagnose: [versions]
  no_rule_because: Only the graphs in the web interface are affected.
- kinds: [pmxcfs_log_repeated]
  verdict: harmless
