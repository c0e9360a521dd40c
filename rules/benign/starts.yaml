# Alarming lines that belong to a start of the node or of its cluster stack.
- id: no-active-links-at-start
  event: knet_no_active_links
  unless:
    any:
      - {absence: {event: [corosync_started, knet_link_configured], on: same, between: [line.at - 60s, line.at]}, coverage: best_effort}
      - {event: knet_link_down, on: same, between: [line.at - 2s, line.at]}
  text: "corosync reported a host without active links after a start or a link configuration"
  why: "corosync logs this for every host until the first link to that host is up."
  references: ["https://pve.proxmox.com/pve-docs/chapter-pvecm.html"]
  examples:
    - name: corosync has just started
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
          Mar 14 02:00:22 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
      expect: {fires: true}
    - name: its links have just been set up
      lines:
        alpha: |
          Mar 14 02:00:22 alpha corosync[1532]:   [TOTEM ] Configured link number 0: local addr: 192.0.2.11, port=5405
          Mar 14 02:00:22 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
      expect: {fires: true}
    - name: a link is lost soon after the start
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
          Mar 14 02:00:40 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
          Mar 14 02:00:40 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
      expect: {fires: false}
    - name: in the middle of its life
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
          Mar 14 02:13:22 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
      expect: {fires: false}
- id: boot-without-corosync
  event: [pmxcfs_corosync_unreachable, pmxcfs_service_init_failed]
  unless:
    any:
      - {event: pmxcfs_cpg_failed, where: {call: cpg_join, error: [CS_ERR_EXIST, "14"]}, on: same, between: [line.at - 2s, line.at]}
      - {state: service.down, where: {unit: corosync, ended: crash}, on: same, between: [line.at - 60s, line.at]}
      - all:
          - {event: [pmxcfs_corosync_disconnected, pmxcfs_corosync_unreachable, pmxcfs_service_init_failed], on: same, between: [line.at + 20s, line.at + 5m]}
          - {absence: {any: [{event: corosync_started, on: same, between: [line.at - 10s, line.at + 90s]}, {event: [corosync_stopped, corosync_stopping, corosync_shutdown], on: same, between: [line.at - 60s, line.at + 10s]}]}, coverage: best_effort}
  text: "pmxcfs could not initialize a corosync service"
  why: "pmxcfs logs this whenever corosync is not ready, and retries automatically. This is normal at boot, because `pve-cluster` starts before corosync."
  examples:
    - name: before corosync at a boot
      lines:
        alpha: |
          Mar 14 02:00:18 alpha pmxcfs[1411]: [quorum] crit: quorum_initialize failed: CS_ERR_LIBRARY (failed to connect to corosync)
          Mar 14 02:00:18 alpha pmxcfs[1411]: [quorum] crit: can't initialize service
          Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
      expect: {fires: true}
    - name: corosync was killed
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
          Mar 14 02:13:07 alpha systemd[1]: corosync.service: Main process exited, code=killed, status=9/KILL
          Mar 14 02:13:18 alpha pmxcfs[1411]: [quorum] crit: quorum_initialize failed: CS_ERR_LIBRARY (failed to connect to corosync)
          Mar 14 02:13:21 alpha corosync[1632]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
      expect: {fires: false}
    - name: a failed attempt to rejoin
      lines:
        alpha: |
          Mar 14 02:13:10 alpha pmxcfs[1411]: [dcdb] crit: cpg_join failed: CS_ERR_EXIST
          Mar 14 02:13:10 alpha pmxcfs[1411]: [dcdb] crit: can't initialize service
      expect: {fires: false}
- id: pmxcfs-rejoin-retried
  event: pmxcfs_service_init_failed
  unless:
    any:
      - {absence: {event: pmxcfs_cpg_failed, where: {call: cpg_join, error: [CS_ERR_EXIST, "14"]}, on: same, between: [line.at - 2s, line.at]}, coverage: best_effort}
      - {event: pmxcfs_service_init_failed, on: same, between: [line.at + 20s, line.at + 5m]}
  text: "pmxcfs could not rejoin its process group"
  why: "corosync refuses the join (`CS_ERR_EXIST`) while it still lists the previous membership of pmxcfs. pmxcfs retries automatically."
  examples:
    - name: a failed attempt to rejoin
      lines:
        alpha: |
          Mar 14 02:13:10 alpha pmxcfs[1411]: [dcdb] crit: cpg_join failed: CS_ERR_EXIST
          Mar 14 02:13:10 alpha pmxcfs[1411]: [dcdb] crit: can't initialize service
      expect: {fires: true}
    - name: before corosync at a boot
      lines:
        alpha: |
          Mar 14 02:00:18 alpha pmxcfs[1411]: [quorum] crit: quorum_initialize failed: CS_ERR_LIBRARY (failed to connect to corosync)
          Mar 14 02:00:18 alpha pmxcfs[1411]: [quorum] crit: can't initialize service
      expect: {fires: false}
- id: corosync-watchdog-unused
  event: corosync_watchdog_disabled
  text: "corosync reported that its own watchdog is disabled"
  why: "Proxmox VE does not use this watchdog. HA fencing relies on watchdog-mux instead."
  examples:
    - name: at a start
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[1532]:   [WD    ] Watchdog not enabled by configuration
      expect: {fires: true}
    - name: a resource that was not fed
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
      expect: {fires: false}
- id: mtu-found-at-start
  event: knet_pmtud_link_change
  where: {old: ["0", "469"]}
  unless: {absence: {event: [corosync_started, knet_link_up, knet_active_links, knet_best_link], on: same, between: [line.at - 3m, line.at + 5s]}, coverage: best_effort}
  text: "corosync raised the path MTU of a link from its initial value"
  why: "corosync starts each link with a minimal MTU and measures the path once the link is up."
  examples:
    - name: after the link came up
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
          Mar 14 02:00:31 alpha corosync[1532]:   [KNET  ] pmtud: PMTUD link change for host: 2 link: 0 from 469 to 1397
      expect: {fires: true}
    - name: it drops
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
          Mar 14 02:13:31 alpha corosync[1532]:   [KNET  ] pmtud: PMTUD link change for host: 2 link: 0 from 1397 to 469
      expect: {fires: false}
- id: waiting-for-quorum-at-boot
  event: [quorum_wait_at_boot, cluster_not_ready_error, guests_waiting_for_quorum]
  unless: {absence: {event: [boot_started, corosync_started, pmxcfs_started], on: same, between: [line.at - 5m, line.at]}, coverage: best_effort}
  text: "A service reported that quorum was not available yet"
  why: "The node or one of its cluster services had started within the previous five minutes. These messages are expected until the node has joined the cluster."
  examples:
    - name: seconds after the boot
      lines:
        alpha: |
          Mar 14 02:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
          Mar 14 02:00:40 alpha pvecm[1700]: got timeout when trying to ensure cluster certificates and base file hierarchy is set up - no quorum (yet) or hung pmxcfs?
      expect: {fires: true}
    - name: hours later
      lines:
        alpha: |
          Mar 14 02:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
          Mar 14 05:00:40 alpha pveproxy[1800]: cluster not ready - no quorum? (500)
      expect: {fires: false}
- id: slow-status-after-boot
  event: pvestatd_slow
  unless:
    any:
      - {absence: {event: boot_started, on: same, between: [line.at - 10m, line.at]}, coverage: best_effort}
      - {event: pvestatd_slow, on: same, between: [line.at - 5m, line.at + 5m], count: 4}
  text: "pvestatd reported a slow status update"
  why: "The node had booted within the previous ten minutes. Updates are often slow while guests and storages start."
  examples:
    - name: once, two minutes after the boot
      lines:
        alpha: |
          Mar 14 02:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
          Mar 14 02:02:00 alpha pvestatd[1820]: status update time (7.123 seconds)
      expect: {fires: true}
    - name: hours later
      lines:
        alpha: |
          Mar 14 02:00:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
          Mar 14 07:02:00 alpha pvestatd[1820]: status update time (47.123 seconds)
      expect: {fires: false}
- id: dirty-boot-partition
  event: filesystem_dirty
  unless: {state: node.ended, where: {manner: unclean}, on: same, between: [line.at - 5m, line.at]}
  text: "The kernel reported that a FAT volume was not properly unmounted"
  why: "This flag stays set on a volume, such as the EFI partition, until `fsck` clears it. It does not prove that the last shutdown was unclean."
  examples:
    - name: after an orderly reboot
      lines:
        alpha: |
          Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
          Mar 14 02:12:00 alpha systemd-logind[702]: System is rebooting.
          Mar 14 02:12:10 alpha systemd[1]: Reached target reboot.target - System Reboot.
          Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
          Mar 14 02:14:32 alpha kernel: [    2.100000] FAT-fs (sda2): Volume was not properly unmounted. Some data may be corrupt. Please run fsck.
      expect: {fires: true}
    - name: after a power cut
      lines:
        alpha: |
          Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
          Mar 14 02:11:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
          Mar 14 02:11:20 alpha pvestatd[1820]: starting server
          Mar 14 02:14:30 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
          Mar 14 02:14:31 alpha kernel: [    1.100000] EXT4-fs (dm-1): recovery complete
          Mar 14 02:14:32 alpha kernel: [    2.100000] FAT-fs (sda2): Volume was not properly unmounted. Some data may be corrupt. Please run fsck.
      expect: {fires: false}
- id: guest-moved-before-quorum
  event: guest.start_refused
  where: {reason: {contains: "Configuration file"}}
  unless: {absence: {event: guests_got_quorum, on: same, between: [line.at - 15s, line.at]}, coverage: best_effort}
  text: "The start of all guests did not find a guest's configuration just after the node gained quorum"
  why: "A node lists its former guests until /etc/pve is synchronized. The task skips a guest that has been moved or removed, and continues."
  references: ["https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_cluster_cold_start"]
  examples:
    - name: quorum has just returned
      lines:
        alpha: |
          Mar 14 02:13:07 alpha pvesh[1501]: got quorum
          Mar 14 02:13:07 alpha pvesh[1501]: Configuration file 'nodes/alpha/qemu-server/310.conf' does not exist
      expect: {fires: true}
    - name: long after the boot
      lines:
        alpha: |
          Mar 14 02:03:07 alpha pvesh[1401]: got quorum
          Mar 14 02:13:07 alpha pvedaemon[1501]: Configuration file 'nodes/alpha/qemu-server/310.conf' does not exist
      expect: {fires: false}
- id: unit-for-optional-hardware
  event: [service.exited, service.failed, service.start_failed]
  where: {unit: [openipmi.service, ipmievd.service, nvmf-autoconnect.service]}
  text: "A unit for optional hardware failed"
  why: "These units fail at every boot of a node without IPMI or NVMe over Fabrics."
  examples:
    - name: the node has no BMC
      lines:
        alpha: |
          Mar 14 02:13:07 alpha systemd[1]: openipmi.service: Failed with result 'exit-code'.
      expect: {fires: true}
    - name: another unit fails
      lines:
        alpha: |
          Mar 14 02:13:07 alpha systemd[1]: nut-monitor.service: Failed with result 'exit-code'.
      expect: {fires: false}
