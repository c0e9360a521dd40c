# Errors of corosync, the QDevice and pmxcfs that affect neither the quorum nor the files in /etc/pve.
- id: cleanup-after-corosync-stopped
  event: corosync_cleanup_failed
  text: "A cluster service could not release its resources when corosync stopped"
  why: "These messages follow a stop or a failure of corosync and have no effect of their own."
  examples:
    - name: pmxcfs closes its connection
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [confdb] crit: cmap_track_delete nodelist failed: CS_ERR_BAD_HANDLE
      expect: {fires: true}
    - name: a loss of quorum
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [status] notice: node lost quorum
      expect: {fires: false}
- id: slow-stop-of-daemon
  event: [service.daemon_error, service.timeout, service.exited, service.failed, service_failed]
  unless:
    any:
      - {absence: {state: service.force_restarted, on: same, between: [line.start, line.start]}, coverage: best_effort}
      - {state: [service.stalled, service.down, service.blocked], on: same, between: [line.start, line.start]}
  text: "A daemon did not exit in time during a restart, and was killed"
  why: "It started again right afterward. Such a kill alone does not show an outage."
  examples:
    - name: the daemon had begun to close
      lines:
        alpha: |
          Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
          Mar 14 02:00:02 alpha pvestatd[1501]: status update time (6.1 seconds)
          Mar 14 02:10:00 alpha systemd[1]: Stopping pveproxy.service - PVE API Proxy Server...
          Mar 14 02:10:01 alpha pveproxy[1520]: server closing
          Mar 14 02:10:16 alpha pveproxy[3100]: server still running - send KILL
          Mar 14 02:10:17 alpha systemd[1]: Stopped pveproxy.service - PVE API Proxy Server.
          Mar 14 02:10:20 alpha systemd[1]: Started pveproxy.service - PVE API Proxy Server.
      expect: {fires: true}
    - name: no restart is logged
      lines:
        alpha: |
          Mar 14 02:10:16 alpha pveproxy[3100]: server still running - send KILL
      expect: {fires: false}
- id: auxiliary-function-of-corosync
  event: corosync_auxiliary_error
  text: "A status query, diagnostic file or optional function of corosync failed"
  why: "These errors do not affect the current membership or quorum."
  examples:
    - name: the flight recorder is not saved
      lines:
        alpha: |
          Mar 14 02:12:07 alpha corosync[974]:   [MAIN  ] Can't store blackbox file: No such file or directory (2)
      expect: {fires: true}
    - name: a loss of quorum
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [status] notice: node lost quorum
      expect: {fires: false}
- id: membership-formed-on-request
  event: corosync_membership_forced
  text: "Corosync formed a new membership on request"
  why: "An administrator or a tool set runtime.force_gather. Corosync logs this at the error level."
  examples:
    - name: the key is set
      lines:
        alpha: |
          Mar 14 02:12:07 alpha corosync[974]:   [MAIN  ] Forcing into GATHER state
      expect: {fires: true}
    - name: a loss of quorum
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [status] notice: node lost quorum
      expect: {fires: false}
- id: qnetd-connection-closed
  event: qnetd_connection_broken
  text: "The QDevice server closed a broken connection"
  why: "A node reconnects automatically, and it reports a loss of the QDevice in its own log."
  examples:
    - name: a connection is reset
      lines:
        alpha: |
          Mar 14 02:12:07 alpha corosync-qnetd[700]: Unhandled error when reading from client. Disconnecting client (-5961): TCP connection reset by peer
      expect: {fires: true}
    - name: a loss of quorum
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [status] notice: node lost quorum
      expect: {fires: false}
- id: sync-during-membership-change
  event: pmxcfs_sync_overtaken
  text: "The membership changed while pmxcfs was synchronizing"
  why: "pmxcfs starts a new synchronization after each change. A synchronization that stays blocked is reported as a finding."
  examples:
    - name: a request of an earlier membership
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [status] crit: ignore sync request from wrong member 2/1650
      expect: {fires: true}
    - name: a loss of quorum
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [status] notice: node lost quorum
      expect: {fires: false}
- id: pmxcfs-reply-not-delivered
  event: pmxcfs_reply_failed
  text: "pmxcfs could not reply to a local client"
  why: "The client had usually exited or timed out. A client that needed the reply logs its own error."
  examples:
    - name: the client has exited
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [ipcs] crit: qb_ipcs_response_send: Broken pipe
      expect: {fires: true}
    - name: a loss of quorum
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [status] notice: node lost quorum
      expect: {fires: false}
- id: status-update-discarded
  event: pmxcfs_status_error
  text: "pmxcfs discarded a status update or a cluster log entry"
  why: "Only the status display and the cluster log are affected."
  examples:
    - name: an update cannot be parsed
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [status] crit: cant parse update message
      expect: {fires: true}
    - name: a loss of quorum
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [status] notice: node lost quorum
      expect: {fires: false}
- id: statistics-of-a-newer-version
  event: rrd_key_unknown
  text: "pmxcfs discarded statistics with a key that it does not support"
  why: "Only the graphs are affected. This is expected while other nodes already run Proxmox VE 9, and it ends when this node is upgraded."
  examples:
    - name: a key of version 9
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [status] crit: RRD update error: unknown/wrong key pve-vm-9.0/104
      expect: {fires: true}
    - name: a loss of quorum
      lines:
        alpha: |
          Mar 14 02:12:07 alpha pmxcfs[1411]: [status] notice: node lost quorum
      expect: {fires: false}
