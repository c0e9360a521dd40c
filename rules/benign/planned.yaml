# Alarming lines that follow from planned work: a shutdown, maintenance, a command.
- id: watchdog-not-stopped-at-shutdown
  event: kernel_watchdog_not_stopped
  unless: {absence: {state: node.ended, where: {manner: clean}, on: same, between: [line.at - 10s, line.at + 2m]}, coverage: best_effort}
  text: "The kernel reported that a watchdog did not stop"
  why: "The node shut down cleanly at about that time. The message is expected then, because systemd keeps the watchdog running during a reboot."
  examples:
    - name: at an orderly reboot
      lines:
        alpha: |
          Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
          Mar 14 02:12:08 alpha watchdog-mux[812]: got terminate request
          Mar 14 02:12:08 alpha watchdog-mux[812]: clean exit
          Mar 14 02:12:10 alpha systemd[1]: Reached target reboot.target - System Reboot.
          Mar 14 02:12:11 alpha kernel: watchdog: watchdog0: watchdog did not stop!
          Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
      expect: {fires: true}
    - name: after the multiplexer gave up
      lines:
        alpha: |
          Mar 14 02:00:40 alpha pve-ha-lrm[1900]: watchdog active
          Mar 14 02:14:09 alpha watchdog-mux[812]: client (PID 1900) watchdog expired - disable watchdog updates
          Mar 14 02:14:10 alpha watchdog-mux[812]: exit watchdog-mux with active connections
          Mar 14 02:14:11 alpha kernel: watchdog: watchdog0: watchdog did not stop!
      expect: {fires: false}
- id: watchdog-not-stopped-before-boot
  event: kernel_watchdog_not_stopped
  unless: {absence: {state: node.ended, where: {manner: unknown}, on: same, between: [line.at, line.at + 30s]}, coverage: best_effort}
  text: "The kernel reported that a watchdog did not stop"
  why: "The kernel logs this message at the end of every clean reboot. It does not show why the node restarted."
  examples:
    - name: a log of errors around a reboot
      lines:
        alpha: |
          Mar 14 02:12:11 alpha kernel: watchdog: watchdog0: watchdog did not stop!
          -- Boot 5f0d3c9e8b1a4f7e9c2d6b8a1e4f7c3d --
          Mar 14 02:13:30 alpha smartd[702]: Device: /dev/nvme0, number of Error Log entries increased from 3 to 4
      expect: {fires: true}
    - name: the node keeps running
      lines:
        alpha: |
          Mar 14 02:12:11 alpha kernel: watchdog: watchdog0: watchdog did not stop!
          Mar 14 02:17:01 alpha CRON[2201]: (root) CMD (true)
      expect: {fires: false}
- id: fence-words-after-planned-shutdown
  state: node.fence_claimed
  where: {planned: "yes"}
  text: "The HA manager logged fencing messages for a node"
  why: "That node had been shut down cleanly. The HA manager logs the same messages when it takes over the resources of a node that is shut down."
  references: ["https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_shutdown_policy"]
  examples:
    - name: the lock was free in the same round
      lines:
        beta: |
          Mar 14 02:00:30 beta pve-ha-crm[1950]: status change slave => master
          Mar 14 02:13:10 beta corosync[1532]:   [CFG   ] Node 1 was shut down by sysadmin
          Mar 14 02:13:21 beta pve-ha-crm[1950]: node 'alpha': state changed from 'online' => 'unknown'
          Mar 14 02:14:21 beta pve-ha-crm[1950]: node 'alpha': state changed from 'unknown' => 'fence'
          Mar 14 02:14:21 beta pve-ha-crm[1950]: fencing: acknowledged - got agent lock for node 'alpha'
          Mar 14 02:14:21 beta pve-ha-crm[1950]: node 'alpha': state changed from 'fence' => 'unknown'
      expect: {fires: true}
    - name: the lock ran out
      lines:
        beta: |
          Mar 14 02:00:30 beta pve-ha-crm[1950]: status change slave => master
          Mar 14 02:13:21 beta pve-ha-crm[1950]: node 'alpha': state changed from 'online' => 'unknown'
          Mar 14 02:14:21 beta pve-ha-crm[1950]: node 'alpha': state changed from 'unknown' => 'fence'
          Mar 14 02:15:21 beta pve-ha-crm[1950]: fencing: acknowledged - got agent lock for node 'alpha'
          Mar 14 02:15:21 beta pve-ha-crm[1950]: node 'alpha': state changed from 'fence' => 'unknown'
      expect: {fires: false}
- id: quorum-word-at-shutdown
  event: [pmxcfs_quorum_lost, pmxcfs_corosync_disconnected]
  unless: {absence: {state: node.ended, where: {manner: clean}, on: same, between: [line.at, line.at + 2m]}, coverage: best_effort}
  text: "pmxcfs reported a loss of quorum or of its connection to corosync"
  why: "The node shut down cleanly at about that time. pmxcfs logs these messages when corosync stops during a shutdown."
  examples:
    - name: in the middle of a shutdown
      lines:
        alpha: |
          Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
          Mar 14 02:12:08 alpha pmxcfs[1411]: [quorum] crit: quorum_dispatch failed: CS_ERR_LIBRARY
          Mar 14 02:12:08 alpha pmxcfs[1411]: [status] notice: node lost quorum
          Mar 14 02:12:10 alpha systemd[1]: Reached target reboot.target - System Reboot.
          Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
      expect: {fires: true}
    - name: in the middle of its life
      lines:
        alpha: |
          Mar 14 02:12:08 alpha pmxcfs[1411]: [status] notice: node lost quorum
          Mar 14 02:30:08 alpha pmxcfs[1411]: [status] notice: node has quorum
      expect: {fires: false}
- id: pmxcfs-words-while-corosync-restarts
  event: [pmxcfs_corosync_disconnected, pmxcfs_corosync_unreachable, pmxcfs_cpg_failed, pmxcfs_left_group, pmxcfs_service_init_failed, pmxcfs_quorum_lost]
  unless: {absence: {state: service.down, where: {unit: corosync, ended: clean}, on: same, between: [line.at - 5s, line.at + 5s]}, coverage: best_effort}
  text: "pmxcfs reported corosync errors or a loss of quorum"
  why: "These messages are expected between a clean stop of corosync and its next start, for example during an upgrade or a reboot."
  examples:
    - name: an upgrade restarts corosync
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[974]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
          Mar 14 02:12:07 alpha corosync[974]:   [CFG   ] Node 1 was shut down by sysadmin
          Mar 14 02:12:07 alpha pmxcfs[1411]: [dcdb] crit: cpg_dispatch failed: 2
          Mar 14 02:12:08 alpha corosync[974]:   [MAIN  ] Corosync Cluster Engine exiting normally
          Mar 14 02:12:08 alpha pmxcfs[1411]: [dcdb] crit: can't initialize service
          Mar 14 02:12:09 alpha corosync[2430]:   [MAIN  ] Corosync Cluster Engine 3.1.9 starting up
          Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      expect: {fires: true}
    - name: corosync crashed
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[974]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
          Mar 14 02:12:07 alpha systemd[1]: corosync.service: Main process exited, code=killed, status=11/SEGV
          Mar 14 02:12:07 alpha pmxcfs[1411]: [dcdb] crit: cpg_dispatch failed: 2
          Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      expect: {fires: false}
- id: links-down-after-planned-leave
  event: knet_link_down
  unless:
    any:
      - {state: node.network_trouble, where: {explained_by: ""}, on: any, between: [line.at - 30s, line.at + 30s]}
      - {absence: {any: [{state: node.ended, where: {manner: clean}, on: other, between: [line.at - 60s, line.at + 60s]}, {state: node.unreachable, where: {manner: clean}, on: any, between: [line.at - 60s, line.at + 5s]}]}, coverage: best_effort}
      - {state: node.unreachable, where: {manner: vanished}, on: any, between: [line.at, line.at + 30s]}
  text: "corosync reported a link as down"
  why: "A node had left the cluster cleanly or was shutting down at about that time. The links to such a node are expected to go down."
  examples:
    - name: a peer was shut down
      lines:
        beta: |
          Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
          Mar 14 02:12:00 beta corosync[1532]:   [CFG   ] Node 1 was shut down by sysadmin
          Mar 14 02:12:00 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
          Mar 14 02:12:00 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
          Mar 14 02:12:00 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
          Mar 14 02:12:01 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
          Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
      expect: {fires: true}
    - name: nobody left
      lines:
        beta: |
          Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
          Mar 14 02:12:01 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
          Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
      expect: {fires: false}
- id: no-active-links-after-planned-leave
  event: knet_no_active_links
  unless:
    any:
      - {state: node.network_trouble, where: {explained_by: ""}, on: any, between: [line.at - 30s, line.at + 30s]}
      - {absence: {any: [{state: node.ended, where: {manner: clean}, on: other, between: [line.at - 60s, line.at + 60s]}, {state: node.unreachable, where: {manner: clean}, on: any, between: [line.at - 60s, line.at + 5s]}]}, coverage: best_effort}
      - {state: node.unreachable, where: {manner: vanished}, on: any, between: [line.at, line.at + 30s]}
      - {event: [corosync_started, knet_link_configured], on: same, between: [line.at - 60s, line.at]}
  text: "corosync reported a host without active links"
  why: "A node had left the cluster cleanly or was shutting down at about that time. The links to such a node are expected to go down."
  examples:
    - name: a peer was shut down
      lines:
        beta: |
          Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
          Mar 14 02:12:00 beta corosync[1532]:   [CFG   ] Node 1 was shut down by sysadmin
          Mar 14 02:12:00 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
          Mar 14 02:12:00 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
          Mar 14 02:12:00 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
          Mar 14 02:12:01 beta corosync[1532]:   [KNET  ] host: host: 1 has no active links
          Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
      expect: {fires: true}
    - name: the line belongs to the start of corosync
      lines:
        beta: |
          Mar 14 02:11:51 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
          Mar 14 02:11:52 beta corosync[1532]:   [KNET  ] host: host: 3 has no active links
          Mar 14 02:12:00 beta corosync[1532]:   [CFG   ] Node 1 was shut down by sysadmin
          Mar 14 02:12:00 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
          Mar 14 02:12:00 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
          Mar 14 02:12:00 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
          Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
      expect: {fires: false}
- id: ceph-client-changed-its-monitor
  event: storage.ceph_down
  unless:
    all:
      - {absence: {event: storage.ceph_session_established, on: same, between: [line.at, line.at + 30s]}, coverage: best_effort}
      - {absence: {any: [{state: node.ended, where: {manner: clean}, on: any, between: [line.at - 60s, line.at + 2m]}, {state: node.unreachable, where: {manner: clean}, on: any, between: [line.at - 60s, line.at + 60s]}]}, coverage: best_effort}
  text: "The Ceph kernel client reported a connection problem with a monitor or a metadata server"
  why: "These messages are expected when a Ceph daemon or its node is stopped or restarted. The client reconnects automatically."
  examples:
    - name: a monitor is restarted
      lines:
        beta: |
          Mar 14 02:12:01 beta kernel: libceph: mon1 (1)192.0.2.2:6789 session lost, hunting for new mon
          Mar 14 02:12:02 beta kernel: libceph: mon0 (1)192.0.2.1:6789 session established
      expect: {fires: true}
    - name: no monitor answers
      lines:
        beta: |
          Mar 14 02:12:01 beta kernel: libceph: mon1 (1)192.0.2.2:6789 session lost, hunting for new mon
          Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
      expect: {fires: false}
- id: ha-disarmed-by-command
  event: [ha_disarmed, ha_disarmed_node]
  text: "An HA service reported that HA was being disarmed or was disarmed"
  why: "HA is disarmed only on request (`disarm-ha`). While it is disarmed, nodes do not fence themselves and resources are not recovered."
  examples:
    - name: the LRM closes its watchdog on command
      lines:
        beta: |
          Mar 14 02:12:01 beta pve-ha-crm[1950]: got crm command: disarm-ha freeze
          Mar 14 02:12:21 beta pve-ha-crm[1950]: HA stack fully disarmed, releasing CRM watchdog
          Mar 14 02:40:11 beta pve-ha-crm[1950]: re-arming HA stack
      expect: {fires: true}
    - name: the manager has lost its lock
      lines:
        beta: |
          Mar 14 02:12:01 beta pve-ha-crm[1950]: status change master => lost_manager_lock
          Mar 14 02:12:01 beta pve-ha-crm[1950]: watchdog closed (disabled)
      expect: {fires: false}
- id: maintenance-by-command
  event: crm_node_state_changed
  where: {to: maintenance}
  text: "The HA manager put a node into maintenance mode"
  why: "This happens only on request, or when a node shuts down with the `migrate` shutdown policy."
  examples:
    - name: ordered
      lines:
        beta: |
          Mar 14 02:12:01 beta pve-ha-crm[1950]: got crm command: enable-node-maintenance alpha
          Mar 14 02:12:01 beta pve-ha-crm[1950]: node 'alpha': state changed from 'online' => 'maintenance'
      expect: {fires: true}
    - name: the node is missed
      lines:
        beta: |
          Mar 14 02:12:01 beta pve-ha-crm[1950]: node 'alpha': state changed from 'online' => 'unknown'
      expect: {fires: false}
- id: paths-of-a-deleted-lun
  event: [storage.path_failed, storage.paths_remaining]
  unless: {absence: {event: storage.lun_deleted, on: any, between: [line.at - 5m, line.at + 1m]}, coverage: best_effort}
  text: "multipath reported a failed path or a change in the number of paths"
  why: "A LUN was deleted at about that time, and its paths are expected to fail. Running `multipath -f <map name>` removes the leftover map."
  examples:
    - name: the plugin of the storage deletes a LUN
      lines:
        alpha: |
          Mar 14 02:13:07 alpha pvedaemon[1501]: PVE::Storage::LunCmd::Sample::run_delete_lu : called with (lun=7)
          Mar 14 02:13:12 alpha multipathd[912]: mpathf: sdq - tur checker reports path is down
          Mar 14 02:13:12 alpha multipathd[912]: mpathf: remaining active paths: 0
      expect: {fires: true}
    - name: nobody deleted anything
      lines:
        alpha: |
          Mar 14 02:13:12 alpha multipathd[912]: mpathf: sdq - tur checker reports path is down
      expect: {fires: false}
- id: osds-of-a-node-that-was-stopped
  state: ceph.unhealthy
  where: {maintenance: shutdown}
  text: "Ceph reported OSDs as down"
  why: "A node was shut down cleanly at about that time, and a maintenance flag such as `noout` had been set. The OSDs of such a node are expected to be down."
  examples:
    - name: noout is set, then the node is powered off
      lines:
        alpha: |
          Mar 14 02:05:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: noout flag(s) set (OSDMAP_FLAGS)
          Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 2 osds down (OSD_DOWN)
        beta: |
          Mar 14 02:13:00 beta systemd-logind[702]: System is powering down.
          Mar 14 02:13:15 beta systemd[1]: Reached target poweroff.target - System Power Off.
      expect: {fires: true}
    - name: the node is lost
      lines:
        alpha: |
          Mar 14 02:05:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: noout flag(s) set (OSDMAP_FLAGS)
          Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 2 osds down (OSD_DOWN)
      expect: {fires: false}
    - name: noout is set for one host, which is then powered off
      lines:
        alpha: |
          Mar 14 02:05:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set (OSD_FLAGS)
          Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 osds down (OSD_DOWN)
        beta: |
          Mar 14 02:13:00 beta systemd-logind[702]: System is powering down.
          Mar 14 02:13:15 beta systemd[1]: Reached target poweroff.target - System Power Off.
      expect: {fires: true}
- id: osds-that-were-restarted
  state: ceph.unhealthy
  where: {maintenance: restart}
  text: "Ceph reported OSDs as down during a planned restart"
  why: "An OSD was stopped or restarted on request at that time, and Ceph cleared the warning afterward."
  examples:
    - name: a task restarts one OSD
      lines:
        alpha: |
          Mar 14 02:13:05 alpha pvedaemon[1700]: <root@pam> starting task UPID:alpha:00001B21:0031C4A0:69B4C43B:srvrestart:osd.4:root@pam:
          Mar 14 02:13:09 alpha pvedaemon[1700]: <root@pam> end task UPID:alpha:00001B21:0031C4A0:69B4C43B:srvrestart:osd.4:root@pam: OK
          Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 osds down (OSD_DOWN)
          Mar 14 02:13:30 alpha ceph-mon[1300]: cluster [INF] Health check cleared: OSD_DOWN (was: 1 osds down)
      expect: {fires: true}
    - name: an OSD with noout is restarted with systemctl
      lines:
        alpha: |
          Mar 14 02:05:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set (OSD_FLAGS)
          Mar 14 02:13:08 alpha systemd[1]: Stopping ceph-osd@4.service - Ceph object storage daemon osd.4...
          Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 osds down (OSD_DOWN)
          Mar 14 02:13:30 alpha ceph-mon[1300]: cluster [INF] Health check cleared: OSD_DOWN (was: 1 osds down)
      expect: {fires: true}
    - name: the OSD stays down after the task
      lines:
        alpha: |
          Mar 14 02:05:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set (OSD_FLAGS)
          Mar 14 02:13:05 alpha pvedaemon[1700]: <root@pam> starting task UPID:alpha:00001B21:0031C4A0:69B4C43B:srvrestart:osd.4:root@pam:
          Mar 14 02:13:09 alpha pvedaemon[1700]: <root@pam> end task UPID:alpha:00001B21:0031C4A0:69B4C43B:srvrestart:osd.4:root@pam: OK
          Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 osds down (OSD_DOWN)
      expect: {fires: false}
    - name: the flag alone explains nothing
      lines:
        alpha: |
          Mar 14 02:05:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 OSDs or CRUSH {nodes, device-classes} have {NOUP,NODOWN,NOIN,NOOUT} flags set (OSD_FLAGS)
          Mar 14 02:13:10 alpha ceph-mon[1300]: cluster [WRN] Health check failed: 1 osds down (OSD_DOWN)
          Mar 14 02:13:30 alpha ceph-mon[1300]: cluster [INF] Health check cleared: OSD_DOWN (was: 1 osds down)
      expect: {fires: false}
- id: disk-taken-out-of-its-pool
  event: [storage.disk_error, storage.disk_lost]
  unless:
    absence:
      any:
        - {event: zfs_deadman, where: {vdev_state: OFFLINE}, on: same, between: [line.at - 1h, line.at]}
        - {event: storage.zed_event, where: {class: vdev_remove}, on: same, between: [line.at - 1h, line.at]}
    coverage: best_effort
  where: {what: {contains: ["SATA link down", disable, "Synchronize Cache"]}}
  text: "The kernel reported a disconnected disk or SATA port"
  why: "ZFS had reported a device as offline or removed on the same node within the previous hour. These messages are expected when that disk is unplugged."
  examples:
    - name: a disk is exchanged
      lines:
        alpha: |
          Mar 14 02:05:31 alpha zed[20110]: eid=52 class=statechange pool='tank' vdev=sdc1 vdev_state=OFFLINE
          Mar 14 02:08:46 alpha kernel: ata3.00: disable device
          Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      expect: {fires: true}
    - name: a disk is pulled after another has taken its place
      lines:
        alpha: |
          Mar 14 02:05:31 alpha zed[20110]: eid=52 class=vdev_remove pool='tank' vdev=sdc1 vdev_state=ONLINE
          Mar 14 02:08:46 alpha kernel: sd 2:0:0:0: [sdc] Synchronize Cache(10) failed: Result: hostbyte=DID_BAD_TARGET driverbyte=DRIVER_OK
          Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      expect: {fires: true}
    - name: a disk fails
      lines:
        alpha: |
          Mar 14 02:05:31 alpha zed[20110]: eid=52 class=statechange pool='tank' vdev=sdc1 vdev_state=FAULTED
          Mar 14 02:08:46 alpha kernel: ata3.00: disable device
          Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      expect: {fires: false}
- id: certificate-during-cluster-setup
  event: service.proxy_certificate
  unless: {absence: {event: task.end, where: {type: [clustercreate, clusterjoin], status: OK}, on: same, between: [line.end - 30s, line.start + 5m]}, coverage: best_effort}
  text: "pveproxy could not load its certificate"
  why: "The node created or joined a cluster at that time. This restarts pve-cluster, which provides the certificate."
  examples:
    - name: during a join
      lines:
        alpha: |
          2026-03-14T02:10:00+00:00 alpha pveproxy[1620]: /etc/pve/local/pve-ssl.key: failed to load local private key (key_file or key) at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 1998.
          2026-03-14T02:10:10+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C382:clusterjoin::root@pam: OK
      expect: {fires: true}
    - name: after the join
      lines:
        alpha: |
          2026-03-14T02:10:10+00:00 alpha pvedaemon[1500]: <root@pam> end task UPID:alpha:00001A01:00011000:69B4C382:clusterjoin::root@pam: OK
          2026-03-14T02:20:00+00:00 alpha pveproxy[1620]: /etc/pve/local/pve-ssl.key: failed to load local private key (key_file or key) at /usr/share/perl5/PVE/APIServer/AnyEvent.pm line 1998.
      expect: {fires: false}
- id: backup-query-before-migration
  event: guest.qmp_error
  where: {cmd: query-backup, reason: {lacks: timeout}}
  unless: {absence: {event: task.start, where: {type: qmigrate, tid: "{line.fields.vmid}"}, on: same, between: [line.start - 30s, line.start + 1s]}, coverage: best_effort}
  text: "A query for a running backup failed"
  why: "A migration of the VM had just started. It checks for a leftover backup job and continues if that check fails."
  examples:
    - name: at the start of a migration
      lines:
        alpha: |
          2026-03-14T02:10:00+00:00 alpha pvedaemon[1500]: <root@pam> starting task UPID:alpha:00001A01:00011000:69B4C378:qmigrate:101:root@pam:
          2026-03-14T02:10:01+00:00 alpha pvedaemon[6657]: VM 101 qmp command failed - VM 101 qmp command 'query-backup' failed - The command query-backup has not been found
      expect: {fires: true}
    - name: without a migration
      lines:
        alpha: |
          2026-03-14T02:10:01+00:00 alpha pvedaemon[6657]: VM 101 qmp command failed - VM 101 qmp command 'query-backup' failed - The command query-backup has not been found
      expect: {fires: false}
