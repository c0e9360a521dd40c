# Corosync: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [totem_retransmit]
  verdict: depends
  when: >-
    Single retransmits are normal. They indicate a problem from about 5 a minute or 20 in ten minutes, or together with
    a late token.
  diagnose: [links, nic-errors]
  rules: [retransmit-storm]
- kinds: [totem_token_warning, totem_token_lost, totem_failed_to_receive]
  verdict: trouble
  diagnose: [links, nic-errors, load]
  rules: [token-late]
- kinds: [totem_process_pause, corosync_sched_miss]
  verdict: trouble
  diagnose: [load]
  rules: [corosync-paused]
- kinds: [totem_membership_changed]
  where: {left: {not: ""}}
  means: Corosync formed a new membership without the nodes that are listed as left.
  verdict: depends
  when: >-
    It is expected if the nodes that left were shut down or restarted corosync. Otherwise, they crashed or lost their
    connection.
  diagnose: [quorum, corosync-log]
  rules: [node-cut-off]
- kinds: [totem_membership_changed]
  where: {joined: ""}
  means: Corosync formed a new membership with the same nodes as before.
  verdict: depends
  when: A single one is harmless. Repeated memberships without a joining or leaving node indicate packet loss or delays.
  diagnose: [links, corosync-log]
  rules: [token-late]
- kinds: [totem_membership_changed]
  means: Corosync formed a new membership that includes the nodes that are listed as joined.
  verdict: harmless
- kinds: [corosync_sync_left]
  verdict: depends
  when: >-
    It is expected if these nodes were shut down or restarted corosync. Otherwise, they crashed or lost their
    connection.
  diagnose: [quorum, corosync-log]
  rules: [node-cut-off]
- kinds: [totem_leave_not_received]
  verdict: trouble
  diagnose: [quorum, links]
  rules: [node-cut-off]
- kinds: [totem_flush_discard, knet_source_not_reachable]
  verdict: depends
  when: It is harmless while a node joins or leaves. If it continues, the links or the membership are unstable.
  diagnose: [links]
- kinds: [totem_cannot_form_cluster, net.firewall_drops_corosync]
  verdict: trouble
  diagnose: [links, firewall]
- kinds: [totem_message_malformed]
  verdict: trouble
  diagnose: [links, nic-errors]
  rules: [damaged-packets]
- kinds: [corosync_auth_failure]
  verdict: trouble
  diagnose: [corosync-key, links]
  rules: [corosync-key-differs]
- kinds: [network_interface_down, ring_faulty]
  verdict: trouble
  diagnose: [addresses, interfaces]
  rules: [link-disconnected, flapping-link]
- kinds: [knet_link_down]
  verdict: depends
  when: >-
    It is expected if the peer was shut down or restarted corosync at that time. Otherwise, the link or the peer failed.
  diagnose: [links, nic-errors]
  rules: [flapping-link]
- kinds: [knet_no_active_links]
  verdict: depends
  when: >-
    It is expected right after corosync starts and after the peer was shut down. Otherwise, this node lost all
    connectivity to the peer.
  diagnose: [links, quorum]
  rules: [node-cut-off]
- kinds: [knet_active_links]
  verdict: depends
  when: >-
    It is harmless if the number equals the number of configured links. A lower number means that a link is down or not
    up yet.
  diagnose: [links]
- kinds: [knet_pmtud_link_change]
  verdict: depends
  when: >-
    It is normal when a link comes up, where the MTU rises from a minimal value. A falling or frequently changing MTU
    indicates a network problem.
  diagnose: [nic-errors]
  rules: [path-mtu]
- kinds: [knet_mtu_changed]
  verdict: depends
  when: >-
    It is normal after corosync starts or a link comes up. A falling or frequently changing MTU indicates a network
    problem.
  diagnose: [nic-errors]
  rules: [path-mtu]
- kinds: [knet_mtu_misconfigured, knet_pmtud_aborted]
  verdict: trouble
  diagnose: [nic-errors, links]
  rules: [path-mtu]
- kinds: [knet_packet_rejected]
  verdict: depends
  when: >-
    It is harmless if the sender was removed from the cluster. If the sender is a member, it uses an address that
    corosync.conf does not list.
  diagnose: [corosync-conf]
- kinds: [knet_other_interface]
  verdict: depends
  when: >-
    It is normal in a full mesh network. In other networks, it indicates asymmetric routing or two interfaces in one
    subnet.
  diagnose: [links, addresses]
- kinds: [corosync_quorum_lost]
  verdict: trouble
  diagnose: [quorum, links]
  rules: [lost-quorum]
- kinds: [quorum_wait_for_all]
  verdict: depends
  when: It is expected while the nodes are starting. If a node stays offline, the cluster does not become quorate.
  diagnose: [quorum]
- kinds: [qdevice_waiting]
  verdict: depends
  when: It is normal during a membership change if the QDevice responds soon afterward.
  diagnose: [qdevice]
- kinds: [corosync_address_kept, corosync_config_error]
  verdict: trouble
  diagnose: [corosync-conf, corosync-log]
- kinds: [corosync_config_warning]
  verdict: trouble
  diagnose: [corosync-conf, corosync-log]
  no_rule_because: No check covers settings that wait for a restart of corosync.
- kinds: [corosync_config_version_mismatch, pmxcfs_corosync_conf_conflict, pmxcfs_corosync_reload_failed]
  verdict: trouble
  diagnose: [corosync-version, corosync-log]
- kinds: [qdevice_lost, qdevice_server_timeout, qdevice_connect_failed, qdevice_disconnected, qdevice_tls_failure]
  verdict: trouble
  diagnose: [qdevice, quorum]
  rules: [qdevice-lost]
- kinds: [qdevice_corosync_lost]
  verdict: depends
  when: It is expected when corosync is stopped or restarted. Otherwise, corosync failed.
  diagnose: [cluster-services, qdevice]
- kinds: [qnetd_client_timeout]
  verdict: depends
  when: It is expected if that node was shut down. Otherwise, the node or its connection to the QDevice server failed.
  diagnose: [qnetd, qdevice]
- kinds: [qnetd_not_running]
  verdict: depends
  when: It is expected on a cluster node. On the QDevice server, it means that the service is down.
  diagnose: [qnetd]
- kinds: [corosync_killed_by_peer]
  verdict: depends
  when: >-
    It is expected if this node was removed from the cluster. Otherwise, the node is outside the cluster until corosync
    starts again.
  diagnose: [quorum, corosync-log]
- kinds: [corosync_already_running]
  verdict: depends
  when: It is harmless if the first instance is working, because the second one exits without affecting it.
  diagnose: [cluster-services]
  no_rule_because: The running instance of corosync is not affected.
- kinds: [corosync_fatal_exit, corosync_watchdog_stopped]
  verdict: trouble
  diagnose: [cluster-services, corosync-log]
  rules: [corosync-crashed]
- kinds: [corosync_storage_failure, host.disk_full, packages.no_space]
  verdict: trouble
  diagnose: [space]
  rules: [file-system-full]
- kinds: [corosync_realtime_unavailable]
  verdict: depends
  when: It has no effect while the node has spare CPU time and memory. Under high load, corosync can miss its token.
  diagnose: [load]
- kinds: [corosync_ipc_denied, pmxcfs_ipc_rejected]
  verdict: depends
  when: >-
    It does not affect the cluster. It matters only if the rejected program, such as a monitoring agent, needs this
    access.
  diagnose: [corosync-log]
  rules: [pmxcfs-rejected-client]
- kinds: [pacemaker_peer_state]
  where: {state: lost}
  verdict: depends
  when: It is expected if that node was shut down. Otherwise, the node crashed or lost its connection.
  diagnose: [links]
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
- kinds: [corosync_setup_failed, corosync_resource_failed, corosync_load_test]
  verdict: trouble
  diagnose: [cluster-services, corosync-log]
- kinds: [corosync_link_setup_failed]
  verdict: trouble
  diagnose: [links, addresses, corosync-conf]
- kinds: [corosync_internal_error]
  verdict: trouble
  diagnose: [memory, corosync-log]
- kinds: [corosync_quorum_option_ignored]
  verdict: trouble
  diagnose: [quorum, corosync-conf]
- kinds: [corosync_incompatible_packet]
  verdict: trouble
  diagnose: [versions, corosync-conf]
- signatures: [voteq.not_distributed]
  verdict: depends
  when: Corosync does not repeat the message. It is harmless only if all nodes show the same votes and configuration version.
  diagnose: [quorum, corosync-conf]
- kinds: [corosync_message_dropped]
  verdict: depends
  when: A single message has no lasting effect. If it repeats, the node is overloaded or the network damages packets.
  diagnose: [load, nic-errors, corosync-log]
- kinds: [corosync_client_failed]
  verdict: depends
  when: A single message is harmless while a node joins or leaves. If it repeats, writes to /etc/pve can hang or fail.
  diagnose: [cluster-services, load]
- kinds: [corosync_tuning_failed]
  verdict: depends
  when: It has no effect while the links are stable. It matters if corosync also logs retransmits or late tokens.
  diagnose: [links, corosync-log]
- kinds: [corosync_auxiliary_error]
  verdict: depends
  when: It does not affect the current membership or quorum. It matters if it repeats and you use that function.
  diagnose: [corosync-log, space]
  no_rule_because: The membership and the quorum are not affected.
- kinds: [corosync_cleanup_failed]
  verdict: depends
  when: It is harmless while corosync is stopped or restarted. Otherwise, corosync failed shortly before.
  diagnose: [cluster-services]
  no_rule_because: It only follows a stop or a failure of corosync, which is reported itself.
- kinds: [corosync_setting_deprecated]
  verdict: depends
  when: It is harmless in this version. Remove or replace the setting before the next major upgrade.
  diagnose: [corosync-conf]
- kinds: [corosync_membership_forced, corosync_wait_for_all_canceled]
  verdict: depends
  when: It is acceptable only if an administrator intended it, for example during a test or a repair.
  diagnose: [quorum]
  no_rule_because: It records a command, and any resulting loss of a member or of quorum is reported itself.
- kinds: [corosync_clients_accepted]
  verdict: harmless
- kinds: [qdevice_client_failed]
  verdict: depends
  when: It is expected only while corosync or corosync-qdevice is stopping. Otherwise, this node has no QDevice vote.
  diagnose: [qdevice, quorum, corosync-conf]
- kinds: [qdevice_heuristics_changed]
  verdict: depends
  when: A change to Pass is harmless. After a change to Fail, this node can lose the QDevice vote in a network split.
  diagnose: [qdevice]
- kinds: [qnetd_failed, qnetd_client_refused]
  verdict: trouble
  diagnose: [qnetd, qdevice]
- kinds: [qnetd_connection_broken]
  verdict: depends
  when: It is expected if a node was reset or a port scanner connected. Otherwise, the connection to a node failed.
  diagnose: [qnetd]
  no_rule_because: A node that loses the QDevice reports that in its own log.
