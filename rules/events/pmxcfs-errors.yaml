# Less common messages of pmxcfs, grouped by their effect.

- id: pmxcfs.disk_full
  kind: host.disk_full
  says: The pmxcfs service could not write a local file because the file system is full.
  program: [pmxcfs]
  match: '\[(?:main|status)\] (?:crit|notice): (?:Failed to \w+ file|unable to create lock|could not create directory) .*No space left on device.*'
  storm: true
  source: 'proxmox/pve-cluster:src/pmxcfs/cfs-utils.c, pmxcfs.c, status.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [main] crit: Failed to write file ''/etc/corosync/corosync.conf.Xa81Bc'': No space left on device'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [main] crit: unable to create lock ''/var/lib/pve-cluster/.pmxcfs.lockfile'': Read-only file system'
- id: pmxcfs.setup_failed
  kind: pmxcfs_start_failed
  says: The pmxcfs service could not get a lock file, process, socket or system account that it needs, so /etc/pve is unavailable.
  program: [pmxcfs]
  match: '\[(?:main|loop|ipcs)\] crit: (?:Unable to read local node name|Unable to get www-data group ID|unable to create lock ''|pipe error:|read error:|failed to daemonize program|child failed to send ''1''|cant create event loop|qb_ipcs_create failed).*'
  source: 'proxmox/pve-cluster:src/pmxcfs/pmxcfs.c, loop.c, server.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [main] crit: unable to create lock ''/var/lib/pve-cluster/.pmxcfs.lockfile'': Read-only file system'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [main] crit: option parsing failed: Unknown option -x'
- id: pmxcfs.bad_arguments
  kind: pmxcfs_start_failed
  says: The pmxcfs service was started with invalid arguments and exited.
  program: [pmxcfs]
  match: '\[main\] crit: (?:option parsing failed|too many arguments).*'
  source: 'proxmox/pve-cluster:src/pmxcfs/pmxcfs.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [main] crit: option parsing failed: Unknown option -x'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [main] crit: memdb_write failed - unable to import corosync.conf'
- id: pmxcfs.import_failed
  kind: pmxcfs_start_failed
  says: The pmxcfs service could not write corosync.conf to its newly created database and exited.
  program: [pmxcfs]
  match: '\[main\] crit: memdb_write failed - unable to import.*'
  source: 'proxmox/pve-cluster:src/pmxcfs/pmxcfs.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [main] crit: memdb_write failed - unable to import corosync.conf'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [database] crit: unable to set WAL mode: disk I/O error'
- id: pmxcfs.db_not_prepared
  kind: pmxcfs_db_error
  says: The pmxcfs service could not set up or read its database (config.db). The file system may be full, read-only or damaged.
  program: [pmxcfs]
  match: '\[database\] crit: (?P<op>chmod failed|unable to set (?:WAL|synchronous) mode|select returned error|delete_inode/sqlite3_bind failed): (?P<error>.+)'
  source: 'proxmox/pve-cluster:src/pmxcfs/database.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [database] crit: unable to set WAL mode: disk I/O error'
      fields: {op: 'unable to set WAL mode', error: 'disk I/O error'}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [database] crit: parent is not a directory (inode = 00000000000004D2, parent = 0000000000000310, name = ''118.conf'')'
- id: pmxcfs.db_damaged
  kind: pmxcfs_db_error
  says: The pmxcfs database (config.db) contains an invalid entry and cannot be loaded.
  program: [pmxcfs]
  match: '\[database\] crit: (?P<detail>inode has unknown type|parent is not a directory|found strange placeholder).*'
  source: 'proxmox/pve-cluster:src/pmxcfs/database.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [database] crit: parent is not a directory (inode = 00000000000004D2, parent = 0000000000000310, name = ''118.conf'')'
      fields: {detail: 'parent is not a directory'}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [database] crit: new index does not match master index - internal error'
- id: pmxcfs.db_inconsistent
  kind: pmxcfs_db_error
  says: The pmxcfs service found that its database is inconsistent, either internally or with the data from the other nodes, and rejected the change.
  program: [pmxcfs]
  match: '\[(?:database|main)\] crit: (?:no such inode [0-9A-F]+|new index (?:has version 0|does not match master index)|cant encode new index|memdb_recreate_vmlist failed|internal error - can''t delete entry|memdb index (?:contains wrong number|has no entires)).*'
  source: 'proxmox/pve-cluster:src/pmxcfs/database.c, memdb.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [database] crit: new index does not match master index - internal error'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [main] crit: Failed to create file ''/etc/corosync/corosync.conf.Xa81Bc'': Read-only file system'
- id: pmxcfs.file_not_written
  kind: pmxcfs_file_error
  says: The pmxcfs service could not write a local file, which is either /etc/corosync/corosync.conf or its PID file.
  program: [pmxcfs]
  match: '\[main\] crit: Failed to (?:create file|write file|close file|change (?:group|mode) of file|rename file from) ''.*'
  source: 'proxmox/pve-cluster:src/pmxcfs/cfs-utils.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [main] crit: Failed to create file ''/etc/corosync/corosync.conf.Xa81Bc'': Read-only file system'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] crit: unable to parse cluster config_version'
- id: pmxcfs.conf_not_copied
  kind: pmxcfs_corosync_reload_failed
  says: The pmxcfs service did not update the local corosync.conf because it could not read that file or the config_version of the new one.
  program: [pmxcfs]
  match: '\[dcdb\] crit: (?:unable to parse cluster config_version|unable to read cluster config file).*'
  source: 'proxmox/pve-cluster:src/pmxcfs/dcdb.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] crit: unable to parse cluster config_version'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [confdb] crit: cmap_track_changes failed: CS_ERR_LIBRARY - closing handle'
- id: pmxcfs.corosync_setup_failed
  kind: pmxcfs_corosync_unreachable
  says: The pmxcfs service could not subscribe to the configuration or quorum changes of corosync and will try again.
  program: [pmxcfs]
  match: '\[(?:confdb|quorum)\] crit: (?:cmap_context_set failed|cmap_track_changes failed|confdb_fd_get failed|quorum_context_set failed|quorum_fd_get failed|quorum_initialize returned wrong quorum_type).*'
  storm: true
  source: 'proxmox/pve-cluster:src/pmxcfs/confdb.c, quorum.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [confdb] crit: cmap_track_changes failed: CS_ERR_LIBRARY - closing handle'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [confdb] crit: cmap_get totem.cluster_name failed CS_ERR_NOT_EXIST'
- id: pmxcfs.node_list_unread
  kind: pmxcfs_call_failed
  says: The pmxcfs service could not read the cluster name, configuration version or node list from corosync. Its view of the cluster can be outdated.
  program: [pmxcfs]
  match: '\[confdb\] crit: (?:cmap_iter_(?:init|finalize) failed|cmap_get \S+ failed).*'
  source: 'proxmox/pve-cluster:src/pmxcfs/confdb.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [confdb] crit: cmap_get totem.cluster_name failed CS_ERR_NOT_EXIST'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [loop] crit: qb_loop_poll_add failed: Bad file descriptor - disabling service'
- id: pmxcfs.callback_failed
  kind: pmxcfs_call_failed
  says: The pmxcfs service could not receive a notification from corosync, so it may have missed a message or a change of quorum.
  program: [pmxcfs]
  match: '\[(?:main|dcdb|quorum|loop)\] crit: (?:cpg_context_get error|quorum_context_get error|(?P<call>qb_loop_poll_add) failed).*'
  source: 'proxmox/pve-cluster:src/pmxcfs/dfsm.c, quorum.c, loop.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [loop] crit: qb_loop_poll_add failed: Bad file descriptor - disabling service'
      fields: {call: qb_loop_poll_add}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [confdb] crit: cmap_track_delete nodelist failed: CS_ERR_BAD_HANDLE'
- id: pmxcfs.cleanup_failed
  kind: corosync_cleanup_failed
  says: The pmxcfs service could not close its connection to corosync cleanly, usually because corosync had already stopped.
  program: [pmxcfs]
  match: '\[(?:confdb|quorum)\] crit: (?:cmap_track_delete \w+ failed|cmap_finalize failed|quorum_finalize failed).*'
  source: 'proxmox/pve-cluster:src/pmxcfs/confdb.c, quorum.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [confdb] crit: cmap_track_delete nodelist failed: CS_ERR_BAD_HANDLE'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [quorum] notice: quorum_dispatch retry 10'
- id: pmxcfs.notification_retry
  kind: pmxcfs_dispatch_retry
  says: Corosync was busy, so pmxcfs is retrying to fetch its configuration or quorum notifications.
  program: [pmxcfs]
  match: '\[(?:confdb|quorum)\] notice: (?:cmap|quorum)_dispatch retry \d+.*'
  timeline: true
  storm: true
  source: 'proxmox/pve-cluster:src/pmxcfs/confdb.c, quorum.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [quorum] notice: quorum_dispatch retry 10'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] crit: failed to send SYNC_START message'
- id: pmxcfs.sync_not_sent
  kind: pmxcfs_cpg_failed
  says: The pmxcfs service could not send a synchronization or verification message through corosync.
  program: [pmxcfs]
  match: '\[(?P<domain>dcdb|status)\] crit: (?:failed to send (?:SYNC_START|VERIFY_REQUEST|UPDATE_COMPLETE) message|sending update inode failed|dfsm_resend_queue failed).*'
  storm: true
  source: 'proxmox/pve-cluster:src/pmxcfs/dfsm.c, dcdb.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] crit: failed to send SYNC_START message'
      fields: {domain: 'dcdb'}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] crit: received duplicate state for member 3/1877'
- id: pmxcfs.sync_failed
  kind: pmxcfs_sync_failed
  says: The pmxcfs service aborted the synchronization with the other nodes. It leaves the process group and then joins it again.
  program: [pmxcfs]
  match: '\[(?P<domain>dcdb|status)\] crit: (?:dfsm_node_info_lookup failed|no dfsm_sync_info|dfsm_get_state_fn failed|unable to compute data checksum|received (?:state for non-member|duplicate state for member)|internal error - unknown mode|unable to select leader|can get inode data for inode).*'
  source: 'proxmox/pve-cluster:src/pmxcfs/dfsm.c, dcdb.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] crit: received duplicate state for member 3/1877'
      fields: {domain: 'dcdb'}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [status] crit: cant parse update message'
- id: pmxcfs.status_message_invalid
  kind: pmxcfs_status_error
  says: The pmxcfs service could not process a status update or cluster log entry from another node. The files in /etc/pve are not affected.
  program: [pmxcfs]
  match: '\[(?:status|main)\] crit: (?:received short (?:log|kvstore) message|received log (?:message )?with wrong size|unterminated string in log message|cant parse (?:update|log) message|received unknown message type \d|\w+: received unexpected update message|unable to merge log files|log pointer is NULL).*'
  storm: true
  source: 'proxmox/pve-cluster:src/pmxcfs/status.c, logger.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [status] crit: cant parse update message'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] crit: received mailformed fuse message'
- id: pmxcfs.message_invalid
  kind: pmxcfs_sync_failed
  says: The pmxcfs service received a truncated, malformed or unknown message from another node and could not apply it.
  program: [pmxcfs]
  match: '\[(?P<domain>dcdb|status)\] crit: (?:received short (?:unlock |fuse |state )?message|received short memdb index|received mailformed|received unknown (?:state )?message type \(|cpg received verify (?:request|message) with wrong length).*'
  storm: true
  source: 'proxmox/pve-cluster:src/pmxcfs/dfsm.c, dcdb.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] crit: received mailformed fuse message'
      fields: {domain: 'dcdb'}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] crit: received message with protocol version 2'
- id: pmxcfs.newer_message
  kind: pmxcfs_version_error
  says: Another node uses a newer pmxcfs protocol, so this node stops synchronizing /etc/pve until it is upgraded.
  program: [pmxcfs]
  match: '\[(?P<domain>dcdb|status)\] crit: received message with protocol version \d+.*'
  source: 'proxmox/pve-cluster:src/pmxcfs/dfsm.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] crit: received message with protocol version 2'
      fields: {domain: 'dcdb'}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] notice: ignore message with wrong protocol version 0'
- id: pmxcfs.older_message
  kind: pmxcfs_older_protocol
  says: The pmxcfs service ignored a message from a node that uses an older protocol.
  program: [pmxcfs]
  match: '\[(?P<domain>dcdb|status)\] notice: ignore message with wrong protocol version.*'
  storm: true
  timeline: true
  source: 'proxmox/pve-cluster:src/pmxcfs/dfsm.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] notice: ignore message with wrong protocol version 0'
      fields: {domain: 'dcdb'}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [status] crit: ignore sync request from wrong member 2/1650'
- id: pmxcfs.unexpected_leader
  kind: pmxcfs_sync_overtaken
  says: The pmxcfs service received a synchronization request from a node other than the member with the lowest ID. The membership changed in the meantime.
  program: [pmxcfs]
  match: '\[(?P<domain>dcdb|status)\] crit: ignore sync request from wrong member.*'
  storm: true
  source: 'proxmox/pve-cluster:src/pmxcfs/dfsm.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [status] crit: ignore sync request from wrong member 2/1650'
      fields: {domain: 'status'}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] notice: remove message from non-member 3/1877'
- id: pmxcfs.queue_adjusted
  kind: pmxcfs_sync_overtaken
  says: After a membership change, pmxcfs resent its queued messages, dropped those of a node that left, or skipped a data verification.
  program: [pmxcfs]
  match: '\[(?P<domain>dcdb|status)\] notice: (?:queue not emtpy - resening|remove message from non-member|skip verification - no checksum saved).*'
  storm: true
  timeline: true
  source: 'proxmox/pve-cluster:src/pmxcfs/dfsm.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [dcdb] notice: remove message from non-member 3/1877'
      fields: {domain: 'dcdb'}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [main] notice: ignore insert of duplicate cluster log'
- id: pmxcfs.duplicate_log
  kind: pmxcfs_log_repeated
  says: The pmxcfs service ignored a cluster log entry that it already had.
  program: [pmxcfs]
  match: '\[(?:main|status)\] notice: ignore insert of duplicate cluster log.*'
  storm: true
  timeline: true
  source: 'proxmox/pve-cluster:src/pmxcfs/logger.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [main] notice: ignore insert of duplicate cluster log'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [ipcs] crit: qb_ipcs_response_send: Resource temporarily unavailable'
- id: pmxcfs.reply_failed
  kind: pmxcfs_reply_failed
  says: The pmxcfs service could not reply to a local client, usually because the client had exited or timed out.
  program: [pmxcfs]
  match: '\[ipcs\] crit: (?:qb_ipcs_response_send:|qb_ipcs_context_get failed).*'
  storm: true
  source: 'proxmox/pve-cluster:src/pmxcfs/server.c'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [ipcs] crit: qb_ipcs_response_send: Resource temporarily unavailable'
      fields: {}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [status] crit: RRD update error: unknown/wrong key pve-node-9.0/beta'
- id: pmxcfs.rrd_key
  kind: rrd_key_unknown
  says: The pmxcfs service discarded statistics with a key that it does not support. Proxmox VE 9 introduced new keys such as pve-node-9.0.
  program: [pmxcfs]
  match: '\[status\] crit: RRD update error: unknown/wrong key (?P<key>\S+).*'
  storm: true
  source: 'proxmox/pve-cluster:src/pmxcfs/status.c (update_rrd_data)'
  severity: crit
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [status] crit: RRD update error: unknown/wrong key pve-node-9.0/beta'
      fields: {key: 'pve-node-9.0/beta'}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [status] notice: could not create directory /var/lib/rrdcached/db/pve-vm-9.0: Permission denied'
- id: pmxcfs.rrd_directory
  kind: rrd_update_error
  says: The pmxcfs service created a directory for statistics files. Because of an inverted check, it logs this message when the call succeeds.
  program: [pmxcfs]
  match: '\[status\] notice: could not create directory (?P<file>\S+): (?P<error>.+)'
  storm: true
  timeline: true
  source: 'proxmox/pve-cluster:src/pmxcfs/status.c (checked_mkdir)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:07 alpha pmxcfs[1532]: [status] notice: could not create directory /var/lib/rrdcached/db/pve-vm-9.0: Permission denied'
      fields: {file: '/var/lib/rrdcached/db/pve-vm-9.0', error: 'Permission denied'}
  not:
    - 'Mar 14 02:13:07 alpha pmxcfs[1532]: [status] crit: RRD update error: unknown/wrong key pve-node-9.0/beta'
