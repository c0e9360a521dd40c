# Errors of corosync and kronosnet, grouped by their effect. The messages about membership, links and quorum are in corosync.yaml.

- id: main.disk_full
  kind: host.disk_full
  says: Corosync could not write a file because the file system is full.
  program: [corosync]
  match: '\[(?:MAIN|VOTEQ) *\] (?:Corosync Executive couldn''t|Can''t store blackbox file|Can''t create symlink to|Unable to (?:reopen log file|write to|create)).*No space left on device.*'
  storm: true
  source: 'corosync/corosync:exec/main.c, logsys.c, votequorum.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Can''t store blackbox file: No space left on device (28)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Error making new config live. cmap database may be inconsistent'
- id: cfg.reload_aborted
  kind: corosync_config_error
  says: Corosync abandoned a reload of its configuration, so the running settings can differ from corosync.conf.
  program: [corosync]
  match: '\[CFG *\] (?P<error>Unable to create temporary icmap|Crypto reconfiguration is not supported|Error making new config live).*'
  source: 'corosync/corosync:exec/cfg.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [CFG   ] Error making new config live. cmap database may be inconsistent'
      fields: {error: 'Error making new config live'}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] New config has different knet transport for link 1. Internal value was NOT changed.'
- id: totem.transport_kept
  kind: corosync_config_error
  says: Corosync refused to change a link while it is running. The link must be removed and added again, or corosync must be restarted.
  program: [corosync]
  match: '\[(?:TOTEM|MAIN) *\] (?P<error>New config has different knet transport for link \d+|To reconfigure an interface it must be deleted).*'
  source: 'corosync/corosync:exec/totemconfig.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] New config has different knet transport for link 1. Internal value was NOT changed.'
      fields: {error: 'New config has different knet transport for link 1'}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Can''t read file /etc/corosync/corosync.conf: No such file or directory'
- id: main.config_unusable
  kind: corosync_config_error
  says: Corosync cannot start because its configuration or key file is unreadable or invalid.
  program: [corosync]
  match: '\[MAIN *\] (?P<error>Can''t read file \S+: .+|Could not read /\S+: .+|Could only read \d+ bits of minimum(?: \d+ bits from (?P<key>/etc/corosync/authkey))?.+|No valid name found for local host|Nodeid \d+.* appears twice|Knet requires an explicit nodeid|Invalid (?:transport|ip_version) type|crypto_cipher requires crypto_hash|Priority value \S+ is invalid).*'
  source: 'corosync/corosync:exec/main.c, coroparse.c, totemconfig.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Can''t read file /etc/corosync/corosync.conf: No such file or directory'
      fields: {error: 'Can''t read file /etc/corosync/corosync.conf: No such file or directory'}
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Could only read 512 bits of minimum 1024 bits from /etc/corosync/authkey.'
      fields: {error: 'Could only read 512 bits of minimum 1024 bits from /etc/corosync/authkey.', key: '/etc/corosync/authkey'}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] Due to this ambiguity, corosync will fail to start. Please fix your corosync.conf'
- id: voteq.ambiguous_options
  kind: corosync_config_error
  says: Corosync refuses auto_tie_breaker together with last_man_standing in a cluster with an odd number of nodes.
  program: [corosync]
  match: '\[VOTEQ *\] (?:auto_tie_breaker is set, the cluster has an odd|and last_man_standing is also set|solution would be to disable LMS|enable wait_for_all \(mandatory|Due to this ambiguity, corosync will fail).*'
  source: 'corosync/corosync:exec/votequorum.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] Due to this ambiguity, corosync will fail to start. Please fix your corosync.conf'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] two_node has been disabled, please fix your corosync.conf'
- id: voteq.option_disabled
  kind: corosync_quorum_option_ignored
  says: Corosync did not apply a quorum option that is invalid or conflicts with another one. Quorum is calculated differently than corosync.conf specifies.
  program: [corosync]
  match: '\[VOTEQ *\] (?:auto_tie_breaker_nodes is not valid|auto_tie_breaker_node: is meaningless|two_node and auto_tie_breaker are both|two_node has been disabled|auto_tie_breaker is set and the cluster has an odd|wait_for_all needs to be set for this|Therefore auto_tie_breaker has been disabled|will continue with current runtime data|quorum device is registered, disabling two_node|Last Man Standing feature is supported only).*'
  source: 'corosync/corosync:exec/votequorum.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] two_node has been disabled, please fix your corosync.conf'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] disabling quorum device operations'
- id: voteq.qdevice_refused
  kind: corosync_quorum_option_ignored
  says: Corosync did not register the QDevice, so its vote is missing on this node.
  program: [corosync]
  match: '\[VOTEQ *\] (?:disabling quorum device operations|quorum device is not registered, allowing two_node|Registration of quorum device is disabled|A new qdevice with different name|Unable to determine origin of the qdevice|Unable to send qdevice registration|Registration request already in progress).*'
  source: 'corosync/corosync:exec/votequorum.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] disabling quorum device operations'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] Failed to send expected votes message to other nodes'
- id: voteq.not_distributed
  kind: corosync_message_dropped
  says: Corosync could not send changed votes or a new configuration version to the other nodes, which continue to use the previous values.
  program: [corosync]
  match: '\[(?:VOTEQ|CMAP) *\] (?:Failed to send (?:Cancel WFA|new votes|expected votes) message|Can''t inform other nodes about new config version).*'
  source: 'corosync/corosync:exec/votequorum.c, cmap.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] Failed to send expected votes message to other nodes'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] Oversized extra info for node 3! Ignoring'
- id: voteq.extra_info
  kind: corosync_auxiliary_error
  says: Corosync discarded additional QDevice data about a node because the data was too large or the node is unknown. The votes are unchanged.
  program: [corosync]
  match: '\[VOTEQ *\] (?:Sending (?:mcast )?extra info (?:notification )?for node|Oversized extra info for node|Failed to find node \d+ for set extra info|Failed to set extra info).*'
  source: 'corosync/corosync:exec/votequorum.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] Oversized extra info for node 3! Ignoring'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] Unable to update ev_tracking_barrier on disk data!!!'
- id: voteq.barrier_not_saved
  kind: corosync_auxiliary_error
  says: Corosync could not save the highest number of expected votes in /var/lib/corosync. After a restart, it may expect too few votes.
  program: [corosync]
  match: '\[VOTEQ *\] (?:Unable to update ev_tracking_barrier|Unable to write to \S+|Unable to create \S+ file).*'
  source: 'corosync/corosync:exec/votequorum.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] Unable to update ev_tracking_barrier on disk data!!!'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] wait_for_all_status reset by user on node 2.'
- id: voteq.wait_canceled
  kind: corosync_wait_for_all_canceled
  says: An administrator canceled wait_for_all, so the cluster can become quorate before all nodes have joined.
  program: [corosync]
  match: '\[VOTEQ *\] wait_for_all_status reset by user on node \d+.*'
  timeline: true
  source: 'corosync/corosync:exec/votequorum.c'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [VOTEQ ] wait_for_all_status reset by user on node 2.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Please migrate config file to nodelist.'
- id: main.deprecated_setting
  kind: corosync_setting_deprecated
  says: The corosync configuration contains a setting that is deprecated or has no effect in this version.
  program: [corosync]
  match: '\[(?:TOTEM|MAIN) *\] (?:member section is (?:used together with nodelist|deprecated)|nodeid in totem section is deprecated|interface section bindnetaddr is used together|Please migrate config file to nodelist|Warning: the \S+ config parameter has been obsoleted|WARNING SCTP transport is deprecated|Ignoring ''ip_dscp'' option).*'
  timeline: true
  unused_because: Corosync works with these settings, and it logs them at every start.
  source: 'corosync/corosync:exec/main.c, logconfig.c, totemconfig.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Please migrate config file to nodelist.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Executive couldn''t write pid to lock file. Error was Input/output error'
- id: main.lock_file
  kind: corosync_setup_failed
  says: Corosync cannot start because it could not use its PID file in /run or its state directory /var/lib/corosync.
  program: [corosync]
  match: '\[MAIN *\] (?:Corosync Executive couldn''t (?:create|acquire|truncate|write|get|set)|Cannot chdir to state directory).*'
  source: 'corosync/corosync:exec/main.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Corosync Executive couldn''t write pid to lock file. Error was Input/output error'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Can''t initialize TOTEM layer'
- id: main.component_failed
  kind: corosync_setup_failed
  says: Corosync could not initialize one of its components and cannot start. The preceding line usually gives the reason.
  program: [corosync]
  match: '\[(?:MAIN|SYNC) *\] (?:Can''t initialize (?:TOTEM layer|log thread|IPC)|Could not initialize default services|Could not set logsys thread priority|Couldn''t initialize groups interface|Couldn''t join group\.|service name \S+ is too long).*'
  source: 'corosync/corosync:exec/main.c, sync.c, ipc_glue.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Can''t initialize TOTEM layer'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Can''t write corosync pid into cgroups tasks file'
- id: main.no_priority
  kind: corosync_realtime_unavailable
  says: Corosync may be running without real-time priority because it could not set up its scheduling or move to the root cgroup.
  program: [corosync]
  match: '\[MAIN *\] (?:Could not get maximum scheduler priority|The Platform is missing process priority|Can''t (?:open|close|write corosync pid into) cgroups tasks file).*'
  timeline: true
  unused_because: It matters only under load, and corosync then reports that it was not scheduled.
  source: 'corosync/corosync:exec/main.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Can''t write corosync pid into cgroups tasks file'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Can''t store blackbox file: No such file or directory (2)'
- id: main.diagnostics_lost
  kind: corosync_auxiliary_error
  says: Corosync could not write its log file or its flight recorder (blackbox). It continues to run.
  program: [corosync]
  match: '\[MAIN *\] (?:Unable to initialize log flight recorder|Unable to reopen log file|Can''t (?:store|snprintf) blackbox file|Can''t create symlink to .+ for corosync blackbox).*'
  source: 'corosync/corosync:exec/main.c, logsys.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Can''t store blackbox file: No such file or directory (2)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Forcing into GATHER state'
- id: main.forced_gather
  kind: corosync_membership_forced
  says: Corosync started to form a new membership because the key runtime.force_gather was set.
  program: [corosync]
  match: '\[MAIN *\] Forcing into GATHER state.*'
  source: 'corosync/corosync:exec/main.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Forcing into GATHER state'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] refusing new connections (fds_available:4)'
- id: main.client_refused
  kind: corosync_client_failed
  says: Corosync refused a local client such as pmxcfs because it ran out of file descriptors or could not set up the connection.
  program: [corosync]
  match: '\[MAIN *\] (?:refusing new connections \(fds_available|lib_init_fn failed, disconnecting).*'
  storm: true
  source: 'corosync/corosync:exec/ipc_glue.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] refusing new connections (fds_available:4)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] allowing new connections (fds_available:64)'
- id: main.clients_accepted
  kind: corosync_clients_accepted
  says: Corosync has enough file descriptors again and accepts local clients.
  program: [corosync]
  match: '\[MAIN *\] allowing new connections \(fds_available.*'
  timeline: true
  source: 'corosync/corosync:exec/ipc_glue.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] allowing new connections (fds_available:64)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [CPG   ] *** 0x55d0c1a3b2c0 can''t mcast to group pve_dcdb_v1 state:1, error:12'
- id: main.client_message_lost
  kind: corosync_client_failed
  says: Corosync could not pass on a message from or to a local client such as pmxcfs. It was overloaded, or the client was not in its process group.
  program: [corosync]
  match: '\[(?:MAIN|CPG) *\] (?:\*\*\* \S+\(\) (?:invalid message! size|\(\d+:\d+ - \d+\) )|event_send retuned -?\d+, expected|\*\*\* \S+ can''t mcast to group|Unknown node -> we will not deliver message).*'
  storm: true
  source: 'corosync/corosync:exec/ipc_glue.c, cpg.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [CPG   ] *** 0x55d0c1a3b2c0 can''t mcast to group pve_dcdb_v1 state:1, error:12'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_link_get_link_status(3, 1) failed: -1'
- id: main.query_failed
  kind: corosync_auxiliary_error
  says: Corosync could not answer a query for status or statistics, so the output of corosync-cfgtool or a monitoring agent is incomplete.
  program: [corosync]
  match: '\[(?:CFG|STATS|TOTEM|QUORUM) *\] (?:String representation of interface \d+ is too long|Status string for interface \d+ is too long|get value of notified key \S+ failed|(?:creating stats|deleting) tracker \S+ failed|knet_handle_get_(?:host_status|onwire_ver)\(|knet_link_get_link_(?:list|status)\(|totemknet_ifaces_get: Cannot get link status|quorum_model_type request for unsupported).*'
  storm: true
  source: 'corosync/corosync:exec/cfg.c, stats.c, totemknet.c, vsf_quorum.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_link_get_link_status(3, 1) failed: -1'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [CPG   ] Unable to allocate joinlist buffer'
- id: main.out_of_memory
  kind: corosync_internal_error
  says: Corosync could not allocate memory for a node or a process group member, so its member lists can be incomplete.
  program: [corosync]
  match: '\[(?:CPG|VOTEQ) *\] (?:Unable to allocate (?:process_info struct|joinlist buffer)|Unable to find memory for node \d+).*'
  source: 'corosync/corosync:exec/cpg.c, votequorum.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [CPG   ] Unable to allocate joinlist buffer'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] reset_token_timeout - qb_loop_timer_add error : -12'
- id: totem.timer_failed
  kind: corosync_internal_error
  says: Corosync could not start a protocol timer, so it may miss a token loss or fail to form a membership.
  program: [corosync]
  match: '\[TOTEM *\] \w+ - qb_loop_timer_add error.*'
  storm: true
  source: 'corosync/corosync:exec/totemsrp.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] reset_token_timeout - qb_loop_timer_add error : -12'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] memb_leave message too long. Ignoring message.'
- id: totem.own_message_dropped
  kind: corosync_message_dropped
  says: Corosync could not send or record a join or leave message because the node list is too long. A clean leave can then look like a failure.
  program: [corosync]
  match: '\[TOTEM *\] (?:memb_join_message too long|memb_leave message too long|Cannot set LEAVE nodeid).*'
  storm: true
  source: 'corosync/corosync:exec/totemsrp.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] memb_leave message too long. Ignoring message.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Message received from 10.20.0.14 has bad magic number (probably sent by Corosync 2.3+).. Ignoring'
- id: totem.foreign_format
  kind: corosync_incompatible_packet
  says: Corosync discarded a packet in another protocol format. The sender uses another corosync version, transport or encryption setting, or is not a cluster node.
  program: [corosync]
  match: '\[TOTEM *\] Message received from \S+ has (?:bad magic number|unsupported version|wrong type).*'
  storm: true
  source: 'corosync/corosync:exec/totemsrp.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Message received from 10.20.0.14 has bad magic number (probably sent by Corosync 2.3+).. Ignoring'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] discarded unknown message 7 for service 1 (max id 5)'
- id: main.unknown_message
  kind: corosync_incompatible_packet
  says: Corosync discarded a message of an unknown type, which indicates a node with a newer corosync version.
  program: [corosync]
  match: '\[MAIN *\] discarded unknown message \d+ for service.*'
  storm: true
  source: 'corosync/corosync:exec/main.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] discarded unknown message 7 for service 1 (max id 5)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Message (totempg_mcast) received from node 4 is too short...  Ignoring.'
- id: totem.wrong_length
  kind: corosync_message_dropped
  says: Corosync discarded a packet of the wrong length. It was damaged on the network or did not come from a compatible node.
  program: [corosync]
  match: '\[TOTEM *\] (?:Message received from \S+ is too short|Message \(totempg_mcast[ \w]*\) received from node|Received truncated packet\.|Received too big message).*'
  storm: true
  source: 'corosync/corosync:exec/totemsrp.c, totempg.c, totemknet.c, totemudp.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Message (totempg_mcast) received from node 4 is too short...  Ignoring.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] bind token socket failed: Cannot assign requested address (99)'
- id: totem.socket_failed
  kind: corosync_link_setup_failed
  says: Corosync could not create or bind a UDP socket. The link address may be missing on this node, or another process uses the port.
  program: [corosync]
  match: '\[TOTEM *\] (?:socket\(\) failed|Unable to bind (?:the socket to|UDP unicast socket)|bind token socket failed|Could not create socket for new member|Unable to create sockets, exiting|Could not set non-blocking operation on|setsockopt\(SO_REUSEADDR\) failed).*'
  storm: true
  source: 'corosync/corosync:exec/totemudp.c, totemudpu.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] bind token socket failed: Cannot assign requested address (99)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] join ipv4 multicast group failed: No such device (19)'
- id: totem.multicast_failed
  kind: corosync_link_setup_failed
  says: Corosync could not set up multicast or broadcast on the cluster interface, which the transport udp needs to reach the other nodes.
  program: [corosync]
  match: '\[TOTEM *\] (?:join ipv[46] multicast group failed|setting broadcast option failed|Unable to turn off multicast loopback|set mcast v[46] TTL failed|cannot select interface for multicast packets).*'
  storm: true
  source: 'corosync/corosync:exec/totemudp.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] join ipv4 multicast group failed: No such device (19)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Could not set traffic priority: Operation not permitted (1)'
- id: totem.tuning_failed
  kind: corosync_tuning_failed
  says: Corosync could not set a packet priority, buffer size, MTU or log option. It continues with the previous value.
  program: [corosync]
  match: '\[(?:TOTEM|KNET) *\] (?:Could not set (?:traffic priority|IP_TOS bits|recvbuf size|sendbuf size)|knet_handle_(?:setprio_dscp|pmtud|pmtud_set|pmtud_setfreq) failed|totemknet failed to set log level).*'
  timeline: true
  unused_because: Its effects, which are retransmits and late tokens, have rules of their own.
  source: 'corosync/corosync:exec/totemudp.c, totemudpu.c, totemknet.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Could not set traffic priority: Operation not permitted (1)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_handle_new failed, trying unprivileged'
- id: totem.unprivileged
  kind: corosync_tuning_failed
  says: Corosync retries without privileges, as in a container. Its socket buffers may then be too small under load.
  program: [corosync]
  match: '\[(?:TOTEM|KNET) *\] knet_handle_new failed, trying unprivileged.*'
  timeline: true
  unused_because: Its effects, which are retransmits and late tokens, have rules of their own.
  source: 'corosync/corosync:exec/totemknet.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_handle_new failed, trying unprivileged'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_handle_new failed: Cannot allocate memory (12)'
- id: totem.knet_failed
  kind: corosync_setup_failed
  says: Corosync could not initialize kronosnet, so this node cannot communicate with the cluster. The KNET lines before it give the reason.
  program: [corosync]
  match: '\[(?:TOTEM|KNET) *\] (?:knet_handle_new failed|failed to (?:create pipe|set O_NONBLOCK flag) for instance->logpipes).*'
  source: 'corosync/corosync:exec/totemknet.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_handle_new failed: Cannot allocate memory (12)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_handle_enable_filter failed: Invalid argument (22)'
- id: totem.knet_feature_failed
  kind: corosync_internal_error
  says: Corosync could not enable a packet filter or a status notification of kronosnet and continues without it.
  program: [corosync]
  match: '\[(?:TOTEM|KNET) *\] (?:knet_handle_enable_(?:access_lists|filter|sock_notify|pmtud_notify) failed|knet_host_enable_status_change_notify failed).*'
  source: 'corosync/corosync:exec/totemknet.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_handle_enable_filter failed: Invalid argument (22)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_link_set_config failed: Address already in use (98)'
- id: totem.link_not_configured
  kind: corosync_link_setup_failed
  says: Corosync could not add, change or remove a link to another node. The link does not work as corosync.conf specifies.
  program: [corosync]
  match: '\[(?:TOTEM|KNET) *\] (?:knet_host_(?:get_host_list|add)\b|knet_set_policy failed|knet_link_set_config failed|knet_link_(?:set_ping_timers|set_pong_count|set_priority|set_enable|set enable\(off\)|clear_config) for node).*'
  source: 'corosync/corosync:exec/totemknet.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_link_set_config failed: Address already in use (98)'
      fields: {}
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_link_set_enable for nodeid 3, link 1 failed: Invalid argument (22)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_handle_crypto_set_config (index 1) failed: -2'
- id: totem.crypto_failed
  kind: corosync_setup_failed
  says: Corosync could not apply its encryption or compression settings. Nodes with different settings cannot communicate.
  program: [corosync]
  match: '\[(?:TOTEM|KNET) *\] (?:knet_handle_crypto(?:_set_config|_use_config|_rx_clear_traffic| failed)|knet_handle_compress failed).*'
  source: 'corosync/corosync:exec/totemknet.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] knet_handle_crypto_set_config (index 1) failed: -2'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] totemknet: knet_handle_free failed: Device or resource busy'
- id: totem.cleanup_failed
  kind: corosync_cleanup_failed
  says: Corosync could not release a link or another resource while it was stopping.
  program: [corosync]
  match: '\[(?:TOTEM|CMAP) *\] (?:totemknet: knet_(?:handle_setfwd|handle_free|link_set_enable|link_clear_config|host_remove)|Cannot get knet (?:node list for shutdown|link list for node)|Can''t delete config_version icmap tracker).*'
  source: 'corosync/corosync:exec/totemknet.c, cmap.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] totemknet: knet_handle_free failed: Device or resource busy'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] No IP address supplied for Nozzle device'
- id: totem.nozzle_failed
  kind: corosync_auxiliary_error
  says: Corosync could not set up or remove its optional nozzle interface, a tap device that Proxmox VE does not use.
  program: [corosync]
  match: '\[TOTEM *\] (?:(?:exec )?nozzle \S+ script failed|nozzle IP address prefix must|Failed to parse IPv4 nozzle|Unable to (?:init|add|add set|set) nozzle|Can''t (?:find datafd for channel|remove datafd for nozzle|set nozzle device down|close nozzle device)|No (?:IP address|prefix) supplied for Nozzle|macaddr for nozzle device is not|strdup failed in nozzle).*'
  source: 'corosync/corosync:exec/totemknet.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] No IP address supplied for Nozzle device'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [WD    ] No watchdog /dev/watchdog, try modprobe <a watchdog>'
- id: wd.device_unusable
  kind: corosync_auxiliary_error
  says: Corosync could not use or configure its own watchdog. HA in Proxmox VE uses watchdog-mux instead.
  program: [corosync]
  match: '\[WD *\] (?:No [wW]atchdog.*, try modprobe|Watchdog .*exists but couldn''t be opened|Could not change the Watchdog timeout|Set watchdog_timeout is out of range|failed to write \S+ to dog).*'
  source: 'corosync/corosync:exec/wd.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [WD    ] No watchdog /dev/watchdog, try modprobe <a watchdog>'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [WD    ] watchdog resource "memory_used" failed!'
- id: wd.resource_failed
  kind: corosync_resource_failed
  says: A resource that corosync monitors failed or stopped reporting. If corosync's own watchdog is enabled, it can reset the node.
  program: [corosync]
  match: '\[WD *\] (?:\S+ resource "[^"]+" failed!|last_updated \d+ ms too late).*'
  source: 'corosync/corosync:exec/wd.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [WD    ] watchdog resource "memory_used" failed!'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [WD    ] resource load_15min missing a state key.'
- id: wd.resource_not_monitored
  kind: corosync_auxiliary_error
  says: Corosync cannot monitor a resource as configured. Proxmox VE does not use this optional monitoring.
  program: [corosync]
  match: '\[(?:WD|MON) *\] (?:resource \S+ missing a state key|resource "[^"]+" deleted from cmap|Could NOT use poll_period|Unable to get (?:memory|load) stats|Fsm:\S+ could not find event|Fsm:\S+ Can''t change state from|Fsm: (?:Can''t find|Unknown) callback event).*'
  source: 'corosync/corosync:exec/wd.c, mon.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [WD    ] resource load_15min missing a state key.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [PLOAD ] Starting pload!'
- id: pload.running
  kind: corosync_load_test
  says: The built-in load test of corosync was started. It floods the cluster with messages and then terminates corosync on all nodes.
  program: [corosync]
  match: '\[PLOAD *\] (?:Starting pload!|pload size limited to|Unable to allocate pload buffer|Stopping corosync the hard way).*'
  source: 'corosync/corosync:exec/pload.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [PLOAD ] Starting pload!'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] udp: Unable to bind listener socket: Address already in use'
- id: knet.socket_failed
  kind: corosync_link_setup_failed
  says: Kronosnet could not create or bind the socket of a link. Another process may use the port, or the link address is invalid.
  program: [corosync]
  match: '\[KNET *\] \w+: (?:Unable to (?:create|bind) listener socket|Unable to add listener to epoll|Unable to set fd tracker|Unable to set (?:RECVERR|PKTINFO|RECVPKTINFO|FREEBIND|BINDANY|PMTUDISC|DONTFRAG) on|Unable to set \S+ (?:CLOEXEC socket|NONBLOCK socket|receive buffer|send buffer|priority:|IPv6 only)).*'
  source: 'kronosnet/kronosnet:libknet/transport_udp.c, transport_common.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] udp: Unable to bind listener socket: Address already in use'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: Source address family does not match destination address family'
- id: knet.link_refused
  kind: corosync_link_setup_failed
  says: Kronosnet refused the definition of a link or a node, such as one that mixes IPv4 and IPv6 or that already exists.
  program: [corosync]
  match: '\[KNET *\] \w+: (?:Source address family does not match|Unable to resolve host: \d+ link|Failed to configure (?:host \d+ link|default access lists)|Host \d+ link \d+ is currently (?:configured|in use)|Cannot (?:create|add) (?:loopback link|more than 1 link)|Unable to add host \d+|Duplicated name found on host_id|host: \d+ link: \d+ pong timeout: \d+ too small).*'
  source: 'kronosnet/kronosnet:libknet/links.c, host.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: Source address family does not match destination address family'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: Unable to find host 5: Invalid argument'
- id: knet.not_defined
  kind: corosync_auxiliary_error
  says: Corosync queried or removed a node or link that kronosnet does not have in that state. This can follow the removal of a node.
  program: [corosync]
  match: '\[KNET *\] \w+: (?:Unable to (?:find|remove|get name for) host \d+|[Hh]ost \d+ link \d+ is not configured|Failed to deconfigure transport for host|Host \d+ link \d+: unable to remove default access list).*'
  storm: true
  source: 'kronosnet/kronosnet:libknet/links.c, host.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: Unable to find host 5: Invalid argument'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] transport: Failed to set socket buffer via option 8 to value 8388608: capped at 425984'
- id: knet.small_buffers
  kind: corosync_internal_error
  says: Kronosnet could not enlarge a socket buffer. Small buffers drop packets under load.
  program: [corosync]
  match: '\[KNET *\] \w+: (?:Error [sg]etting socket buffer via option|Failed to set socket buffer via|Socket option \d+ returned unexpected size|Continuing regardless, as the handle is not privileged).*'
  source: 'kronosnet/kronosnet:libknet/transport_common.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] transport: Failed to set socket buffer via option 8 to value 8388608: capped at 425984'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 interval: 100000 too small (100 ms). interval lower than thread_timer_res (200 ms) has no effect'
- id: knet.timer_too_short
  kind: corosync_tuning_failed
  says: A ping interval or timeout of a link is shorter than the timer resolution of kronosnet, which cannot keep to it.
  program: [corosync]
  match: '\[KNET *\] \w+: (?:host: \d+ link: \d+ interval: \d+ too small|Requested new threads timer resolution).*'
  timeline: true
  unused_because: Its effects, which are retransmits and late tokens, have rules of their own.
  source: 'kronosnet/kronosnet:libknet/links.c, threads_common.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 interval: 100000 too small (100 ms). interval lower than thread_timer_res (200 ms) has no effect'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] crypto: Unable to load nss lib'
- id: knet.module_failed
  kind: corosync_setup_failed
  says: Kronosnet could not load the configured encryption or compression module, or the module does not support the settings.
  program: [corosync]
  match: '\[KNET *\] \w+: (?:unable to dlopen|unable to map symbol|ABI mismatch loading module|model \S+ not supported|compress (?:model \S+ (?:not supported|support has not been built)|level \d+ not supported|threshold cannot be higher)|this version of libknet was built without|Unable to load (?:library:|\S+ lib\b)|Test of (?:de)?crypt operation failed|Unable to (?:de)?compress test buffer|unknown (?:or unsupported )?crypto (?:cipher|hash) type|Unsupported cipher mode|requested crypto (?:cipher|hash) type not available|crypto communication requires hash|NSS DB initialization failed|Unable to init openssl|Import symmetric key failed|Failure to import key into NSS|Secret key is probably too long).*'
  source: 'kronosnet/kronosnet:libknet/common.c, crypto.c, compress.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] crypto: Unable to load nss lib'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] handle: Unable to start heartbeat thread: Resource temporarily unavailable'
- id: knet.no_resources
  kind: corosync_internal_error
  says: Kronosnet could not get memory, a thread or a file descriptor from the operating system.
  program: [corosync]
  match: '\[KNET *\] \w+: (?:Unable to allocate memory (?:for|datafd)|Unable to set CLOEXEC on|Unable to add (?:datafd|dstsockfd)|Unable to init (?:pthread attributes|handle tracker)|Unable to start [\w ]+ thread:|Unable to create epoll|Unable to initialize (?:internal dstsockpair|socketpair|[\w ]+ (?:mutex|rwlock))|Failed to allocate transport handle|Unable to increase defrag buffers).*'
  source: 'kronosnet/kronosnet:libknet/handle.c, host.c, threads_rx.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] handle: Unable to start heartbeat thread: Resource temporarily unavailable'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] tx: Unable to get read lock: Resource deadlock avoided'
- id: knet.lock_failed
  kind: corosync_internal_error
  says: Kronosnet could not take an internal lock and skipped the operation.
  program: [corosync]
  match: '\[KNET *\] \w+: Unable to get (?:read|write|mutex|TX mutex|stats mutex|handle mutex) lock.*'
  storm: true
  source: 'kronosnet/kronosnet:libknet/threads_tx.c, threads_heartbeat.c, links.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] tx: Unable to get read lock: Resource deadlock avoided'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] loopback: send local failed. error=Resource temporarily unavailable'
- id: knet.local_send_failed
  kind: corosync_message_dropped
  says: Kronosnet could not deliver a packet to corosync on the same node, usually because corosync did not read its queue in time.
  program: [corosync]
  match: '\[KNET *\] loopback: send local failed.*'
  storm: true
  source: 'kronosnet/kronosnet:libknet/threads_tx.c'
  severity: err
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] loopback: send local failed. error=Resource temporarily unavailable'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Invalid fragment count: 0 (valid range: 1-255)'
- id: knet.damaged_packet
  kind: corosync_message_dropped
  says: Kronosnet discarded a packet that was damaged or that it could not decode or assign to a link.
  program: [corosync]
  match: '\[KNET *\] \w+: (?:Received (?:packet with incorrect checksum|incorrect data checksum|truncated message from sock)|Invalid (?:fragment count|fragment sequence|link_id in packet)|Packet is too short|Unable to decompress packet|Packet rejected: (?:unable to resolve|dynamic link)|Decompressed size \d+ exceeds|PK11_(?:CipherOp|DigestFinal) \(decrypt\) failed).*'
  storm: true
  source: 'kronosnet/kronosnet:libknet/threads_rx.c, onwire_v1.c, crypto_nss.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Invalid fragment count: 0 (valid range: 1-255)'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Received packet version 2 from node 3, higher than currently maximum supported onwire version. Rejecting.'
- id: knet.other_version
  kind: corosync_incompatible_packet
  says: Kronosnet discarded a packet because the sender uses a protocol version or a compression that this node does not support.
  program: [corosync]
  match: '\[KNET *\] \w+: (?:Received packet version \d+ from node|[\w ]+ onwire version \d+ not supported|Received packet (?:with unknown compress model|compressed with)).*'
  storm: true
  source: 'kronosnet/kronosnet:libknet/threads_rx.c, threads_heartbeat.c, compress.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Received packet version 2 from node 3, higher than currently maximum supported onwire version. Rejecting.'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Unable to decrypt packet from unknown host/port (size 128)!'
- id: knet.crypto_differs
  kind: corosync_auth_failure
  says: Kronosnet could not decrypt packets, which indicates that the nodes use different keys or encryption settings.
  program: [corosync]
  match: '\[KNET *\] rx: (?:Unable to decrypt packet from unknown host|It is highly recommended to check if all nodes are using the same crypto).*'
  storm: true
  source: 'kronosnet/kronosnet:libknet/threads_rx.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Unable to decrypt packet from unknown host/port (size 128)!'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: Invalid MTU detected for host: 2 link: 0 mtu: 412'
- id: knet.mtu_unusable
  kind: corosync_tuning_failed
  says: The path MTU discovery of kronosnet did not get a usable result for a link. Large packets may be lost or delayed.
  program: [corosync]
  match: '\[KNET *\] pmtud: (?:This can be caused by this node interface MTU too big|Invalid MTU detected for host|Unable to notify PMTUd to reschedule).*'
  storm: true
  timeline: true
  unused_because: Its effects, which are retransmits and late tokens, have rules of their own.
  source: 'kronosnet/kronosnet:libknet/threads_pmtud.c, threads_common.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] pmtud: Invalid MTU detected for host: 2 link: 0 mtu: 412'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Unable to decrypt packet from unknown host/port (size 128)!'
