# Alarming lines of everyday life that count only if they come often or with others.
- id: few-retransmits
  event: totem_retransmit
  unless:
    any:
      - {threshold: {event: totem_retransmit, on: same, between: [line.at - 60s, line.at + 60s]}, count: 5, within: 60s}
      - {threshold: {event: totem_retransmit, on: same, between: [line.at - 10m, line.at + 10m]}, count: 20, within: 10m}
      - {event: [totem_token_lost, totem_token_warning, totem_failed_to_receive], on: any, between: [line.at - 30s, line.at + 30s]}
  text: "corosync retransmitted messages"
  why: "Occasional retransmits are part of normal operation. They indicate a problem only if they are frequent or come with token timeouts."
  examples:
    - name: two within an hour
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a1f
          Mar 14 02:40:21 alpha corosync[1532]:   [TOTEM ] Retransmit List: 5b20
      expect: {fires: true}
    - name: a storm
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a1f
          Mar 14 02:00:22 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a20
          Mar 14 02:00:23 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a21
          Mar 14 02:00:24 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a22
          Mar 14 02:00:25 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a23
          Mar 14 02:00:26 alpha corosync[1532]:   [TOTEM ] Retransmit List: 4a24
      expect: {fires: false}
- id: vanished-web-client
  event: service.proxy_client_gone
  unless: {threshold: {event: service.proxy_client_gone, on: same, between: [line.at - 60s, line.at + 60s]}, count: 10, within: 60s}
  text: "pveproxy reported a vanished client connection"
  why: "This message means that a browser or another node closed its connection before the response arrived. Only many of them at once indicate hanging API calls."
  examples:
    - name: once
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: proxy detected vanished client connection
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: small-clock-step
  event: clock_stepped
  where: {seconds: {below: 1}}
  unless: {event: clock_stepped, where: {seconds: {below: -1}}, on: same, between: [line.at, line.at]}
  text: "chrony stepped the clock by one second or less"
  why: "A step of this size is far below the 60 s timeout of the HA watchdog."
  examples:
    - name: half a second
      lines:
        alpha: |
          Mar 14 02:00:21 alpha chronyd[702]: System clock was stepped by 0.512043 seconds
      expect: {fires: true}
    - name: an hour
      lines:
        alpha: |
          Mar 14 02:00:21 alpha chronyd[702]: System clock was stepped by 3601.512043 seconds
      expect: {fires: false}
- id: guest-agent-silent
  event: guest.agent_silent
  unless: {event: guest.files_held, on: same, between: [line.at - 10m, line.at + 10m]}
  text: "A QEMU guest agent command failed"
  why: "This usually means that the agent is not installed, not running or busy. Without the agent, a backup is only crash-consistent."
  examples:
    - name: a ping
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pvedaemon[1501]: VM 310 qga command 'guest-ping' failed - got timeout
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: daemon-started-twice
  event: service.daemon_already_running
  unless: {state: service.down, on: same, between: [line.at - 60s, line.at + 60s]}
  text: "A daemon was started while it was already running"
  why: "The second instance exits and does not affect the first one."
  examples:
    - name: pvestatd by hand
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pvestatd[1777]: start failed - can't acquire lock '/var/run/pvestatd.pid.lock' - daemon already started (pid = 1432)
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: second-corosync
  event: corosync_already_running
  text: "corosync was started while it was already running"
  why: "The second instance exits and does not affect the first one."
  examples:
    - name: by hand, beside the one that runs
      lines:
        alpha: |
          Mar 14 01:40:00 alpha corosync[1388]:   [QUORUM] Members[3]: 1 2 3
          Mar 14 02:00:21 alpha corosync[48811]:   [MAIN  ] Corosync Cluster Engine 3.1.9 starting up
          Mar 14 02:00:21 alpha corosync[48811]:   [MAIN  ] Another Corosync instance is already running.
          Mar 14 02:00:21 alpha corosync[48811]:   [MAIN  ] Corosync Cluster Engine exiting with status 18 at main.c:1571.
          Mar 14 02:01:21 alpha corosync[1388]:   [KNET  ] pmtud: Global data MTU changed to: 1397
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha corosync[1388]:   [MAIN  ] Corosync Cluster Engine 3.1.9 starting up
      expect: {fires: false}
- id: second-cluster-file-system
  event: pmxcfs_start_failed
  where: {lock: pmxcfs}
  unless: {state: service.down, where: {unit: pve-cluster}, on: same, between: [line.at - 60s, line.at + 60s]}
  text: "pmxcfs could not acquire its lock at startup"
  why: "This message means that another instance of pmxcfs holds the lock. It does not affect that instance."
  examples:
    - name: by hand, beside the one that runs
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pmxcfs[7710]: [main] crit: unable to acquire pmxcfs lock: Resource temporarily unavailable
          Mar 14 02:01:21 alpha pmxcfs[1411]: [status] notice: received log
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: client-without-permission
  event: [pmxcfs_ipc_rejected, corosync_ipc_denied]
  text: "pmxcfs or corosync rejected an unprivileged client"
  why: "Both services accept connections only from privileged users. A rejected connection does not affect the cluster."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha pmxcfs[1411]: [ipcs] crit: connection from bad user 1004! - rejected
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: ha-command-refused
  event: crm_command_error
  text: "The HA manager rejected a command"
  why: "It rejects commands that name an offline node or an unknown resource. A rejected command changes nothing."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha pve-ha-crm[1950]: crm command error - no such service: migrate vm:310 beta
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: write-at-the-loss-of-quorum
  event: [pmxcfs_write_not_quorate, pmxcfs_left_group]
  text: "pmxcfs left its process group or requested a resync"
  why: "pmxcfs does this to synchronize again, usually after it has lost quorum or its connection to corosync. The message is not a separate fault."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha pmxcfs[1411]: [dcdb] crit: received write while not quorate - trigger resync
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: one-ha-round-failed
  event: [ha_unexpected_error, crm_state_read_failed, lrm_state_read_failed]
  where: {empty_in: {not: Manager}}  # An empty `crs:` line makes every round fail.
  unless: {threshold: {event: [ha_unexpected_error, crm_state_read_failed, lrm_state_read_failed], on: same, between: [line.at - 5m, line.at + 5m]}, count: 3, within: 5m}
  text: "An HA service reported an error in its work loop"
  why: "The loop runs again every few seconds, so an isolated error usually has no effect."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha pve-ha-crm[1950]: got unexpected error - can't get cfs lock
      expect: {fires: true}
    - name: each round
      lines:
        alpha: |
          Mar 14 02:13:07 alpha pve-ha-crm[1950]: got unexpected error - can't get cfs lock
          Mar 14 02:13:17 alpha pve-ha-crm[1950]: got unexpected error - can't get cfs lock
          Mar 14 02:13:27 alpha pve-ha-crm[1950]: got unexpected error - can't get cfs lock
      expect: {fires: false}
- id: long-ha-round
  event: ha_loop_too_long
  where: {seconds: {below: 45}}
  text: "An HA service reported a slow work loop of less than 45 s"
  why: "This is below the 60 s timeout of the HA watchdog."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha pve-ha-lrm[1960]: loop take too long (34 seconds)
      expect: {fires: true}
    - name: close to the limit
      lines:
        alpha: |
          Mar 14 02:13:07 alpha pve-ha-lrm[1960]: loop take too long (51 seconds)
      expect: {fires: false}
- id: thin-pool-has-room
  event: storage.thin_filling
  where: {percent: {below: 90}}
  text: "LVM reported a thin pool usage below 90%"
  why: "LVM starts to warn at 80%. At this level, the pool still accepts writes."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha dmeventd[812]: WARNING: Thin pool pve-data-tpool data is now 82.11% full.
      expect: {fires: true}
    - name: nearly full
      lines:
        alpha: |
          Mar 14 02:13:07 alpha dmeventd[812]: WARNING: Thin pool pve-data-tpool data is now 95.40% full.
      expect: {fires: false}
- id: backup-waited-for-another
  event: lock.vzdump_waiting
  text: "A backup job waited for the global backup lock"
  why: "A node runs only one backup job at a time, so overlapping jobs wait for each other."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha vzdump[28817]: INFO: trying to get global lock - waiting...
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: guest-ended-by-signal
  event: guest.process_ended
  text: "A QEMU process terminated on a signal"
  why: "QEMU logs this when another process asks it to exit, which is also part of a normal VM stop."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha QEMU[7712]: kvm: terminating on signal 15 from pid 1301 (/usr/sbin/qmeventd)
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: clock-source-changed
  event: vm_pause_or_tsc
  unless: {state: [clock.stepped, node.paused], on: same, between: [line.at - 2m, line.at + 2m]}
  text: "The kernel marked a clock source as unstable"
  why: "The kernel then switches to another clock source, which can be slower to read."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha kernel: clocksource: timekeeping watchdog on CPU3: Marking clocksource 'tsc' as unstable because the skew is too large:
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: few-throttled-processors
  event: thermal_throttle
  unless: {threshold: {event: thermal_throttle, on: same, between: [line.at - 1h, line.at + 1h]}, count: 20, within: 1h}
  text: "The kernel reported CPU thermal throttling"
  why: "Brief throttling can occur under full load. Only frequent throttling indicates a cooling problem."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha kernel: CPU4: Core temperature above threshold, cpu clock throttled (total events = 3)
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: short-lock-of-a-file
  event: [lock.file_lock_timeout, lock.file_lock_open_error]
  unless: {threshold: {event: [lock.file_lock_timeout, lock.file_lock_open_error], on: same, between: [line.at - 30m, line.at + 30m]}, count: 3, within: 30m}
  text: "An operation could not lock or open a file"
  why: "An isolated message usually means that two operations overlapped. The operation that logged it may have to be repeated."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
          Mar 14 02:00:01 alpha systemd[1]: Started x.service.
          Mar 14 02:00:02 alpha kernel: vmbr0: port 2(tap100i0) entered forwarding state
          Mar 14 02:13:07 alpha pvedaemon[1501]: can't lock file '/var/lock/qemu-server/lock-310.conf' - got timeout
          Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: thin-pool-mark-reached
  event: storage.thin_filling
  where: {percent: ""}
  text: "A thin pool reached its low water mark"
  why: "The kernel sends this event so that LVM checks the usage of the pool. It does not mean that the pool is full."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha kernel: device-mapper: thin: 252:4: reached low water mark for data device: sending event.
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: guest-agent-silent-before
  event: guest.qmp_error
  where: {cmd: [guest-ping, guest-fsfreeze-freeze, guest-fsfreeze-status, guest-network-get-interfaces, guest-get-osinfo]}
  text: "A QEMU guest agent command failed"
  why: "This usually means that the agent is not installed, not running or busy. Without the agent, a backup is only crash-consistent."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha pvedaemon[1501]: VM 310 qmp command 'guest-fsfreeze-freeze' failed - got timeout
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: console-closed
  event: command.failed
  where: {command: {contains: termproxy}}
  text: "A console proxy (termproxy) exited with an error"
  why: "This usually means that the console window was closed or did not connect in time."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha pvedaemon[1501]: command '/usr/bin/termproxy 5900 --path /nodes/alpha --perm Sys.Console -- /bin/login -f root' failed: exit code 1
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: few-corrected-bus-errors
  event: [hardware.pcie_corrected, hardware.controller_complaint]
  unless: {state: device.failing, where: {how: {not: few}}, on: same, between: [line.at - 1h, line.at + 1h]}
  text: "The kernel reported a corrected PCIe error or a SAS controller event"
  why: "Isolated messages of this kind usually have no effect. Only recurring ones indicate a hardware problem."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha kernel: pcieport 0000:00:1c.4: AER: Corrected error received: 0000:03:00.0
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: sata-link-reset
  event: storage.disk_error
  where: {what: hard resetting link}
  unless: {state: disk.failing, on: same, between: [line.at - 1h, line.at + 1h]}
  text: "The kernel reset a SATA link"
  why: "An isolated reset can occur when a disk wakes up or is plugged in. It indicates a fault if the disk also reports errors."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha kernel: ata3: hard resetting link
      expect: {fires: true}
    - name: an empty port
      lines:
        alpha: |
          Mar 14 02:13:07 alpha kernel: ata3: SATA link down (SStatus 0 SControl 300)
      expect: {fires: false}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: sata-link-down
  event: storage.disk_error
  where: {what: SATA link down}
  unless: {state: disk.failing, on: same, between: [line.at - 1h, line.at + 1h]}
  text: "The kernel reported a SATA link as down"
  why: "The kernel logs this for every empty port, for example at boot. It indicates a fault only if a disk should be on that port."
  examples:
    - name: an empty port
      lines:
        alpha: |
          Mar 14 02:13:07 alpha kernel: ata3: SATA link down (SStatus 0 SControl 300)
      expect: {fires: true}
    - name: a reset
      lines:
        alpha: |
          Mar 14 02:13:07 alpha kernel: ata3: hard resetting link
      expect: {fires: false}
- id: osd-out-of-reach
  event: storage.ceph_osd
  unless: {state: [ceph.unhealthy, storage.offline], on: any, between: [line.at - 10m, line.at + 10m]}
  text: "The Ceph kernel client reported a closed OSD connection or a change of OSD state"
  why: "The client reconnects automatically. These messages also occur in normal operation."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha kernel: libceph: osd3 (1)198.51.100.13:6801 socket closed (con state OPEN)
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: cluster-message-sent-later
  event: pmxcfs_cpg_retry
  unless: {state: [service.blocked, node.network_trouble], on: any, between: [line.at - 2m, line.at + 2m]}
  text: "pmxcfs retried a request to corosync"
  why: "corosync can be busy for a short time, for example while nodes join or leave."
  examples:
    - name: a line of it
      lines:
        alpha: |
          Mar 14 02:13:07 alpha pmxcfs[1411]: [dcdb] notice: cpg_send_message retry 10
      expect: {fires: true}
    - name: nothing of it
      lines:
        alpha: |
          Mar 14 02:00:21 alpha pveproxy[1900]: starting server
      expect: {fires: false}
- id: kernel-warned-and-ran-on
  event: kernel_warning
  unless:
    any:
      - {state: node.kernel_fault, on: same, between: [line.at - 2s, line.at + 60s]}
      - {state: node.ended, where: {manner: unclean}, on: same, between: [line.at, line.at + 10m]}
  text: "The kernel logged a warning"
  why: "Unlike an oops or a panic, a warning does not normally stop a process or the node. Report it to the kernel maintainers if it recurs."
  examples:
    - name: a warning alone
      lines:
        alpha: |
          Mar 14 02:13:07 alpha kernel: ------------[ cut here ]------------
          Mar 14 02:13:07 alpha kernel: WARNING: CPU: 4 PID: 2210 at mm/page_alloc.c:4512 __alloc_pages+0x2f1/0x340
          Mar 14 02:13:07 alpha kernel: ---[ end trace 0000000000000000 ]---
      expect: {fires: true}
    - name: a fault follows
      lines:
        alpha: |
          Mar 14 02:13:07 alpha kernel: WARNING: CPU: 4 PID: 2210 at mm/page_alloc.c:4512 __alloc_pages+0x2f1/0x340
          Mar 14 02:13:08 alpha kernel: BUG: kernel NULL pointer dereference, address: 0000000000000008
          Mar 14 02:13:08 alpha kernel: Oops: 0000 [#1] SMP NOPTI
      expect: {fires: false}
- id: migration-went-well-later
  event: [migration.failed, migration.aborted, migration.copy_refused, migration.transfer_failed]
  unless:
    any:
      - {absence: {event: migration.finished, where: {result: successfully}, on: same, between: [line.at, line.at + 1h]}, coverage: best_effort}
      - {state: task.failed, where: {how: migration}, on: same, between: [line.at - 1h, line.at + 1m]}
  text: "A migration reported an error"
  why: "A migration that was logged on the same node finished successfully within the next hour."
  examples:
    - name: the second try
      files:
        alpha/terminal.txt: |
          root@alpha:~# qm migrate 613 beta
          2026-03-14 11:00:01 starting migration of VM 613 to node 'beta' (192.0.2.12)
          2026-03-14 11:00:01 ERROR: migration aborted (duration 00:00:01): storage 'fast' is not available on node 'beta'
          migration aborted
          root@alpha:~# qm migrate 613 beta --targetstorage slow
          2026-03-14 11:05:01 starting migration of VM 613 to node 'beta' (192.0.2.12)
          2026-03-14 11:08:01 migration finished successfully (duration 00:03:00)
      expect: {fires: true}
    - name: what ended well was another guest's
      files:
        alpha/terminal.txt: |
          root@alpha:~# qm migrate 613 beta
          2026-03-14 11:00:01 starting migration of VM 613 to node 'beta' (192.0.2.12)
          2026-03-14 11:00:01 ERROR: migration aborted (duration 00:00:01): storage 'fast' is not available on node 'beta'
          migration aborted
          root@alpha:~# qm migrate 614 beta
          2026-03-14 11:05:01 starting migration of VM 614 to node 'beta' (192.0.2.12)
          2026-03-14 11:08:01 migration finished successfully (duration 00:03:00)
      expect: {fires: false}
    - name: the only one
      files:
        alpha/terminal.txt: |
          root@alpha:~# qm migrate 613 beta
          2026-03-14 11:00:01 starting migration of VM 613 to node 'beta' (192.0.2.12)
          2026-03-14 11:00:01 ERROR: migration aborted (duration 00:00:01): storage 'fast' is not available on node 'beta'
      expect: {fires: false}
- id: iscsi-target-briefly-busy
  event: storage.iscsi_first_retry
  unless: {threshold: {event: storage.iscsi_first_retry, on: same, between: [line.at - 60s, line.at + 60s]}, count: 10, within: 60s}
  text: "QEMU repeated a request to a busy iSCSI target"
  why: "QEMU repeats such a request within milliseconds, and the retry is not an I/O error for the guest. Only many retries indicate an overloaded target."
  examples:
    - name: one retry
      lines:
        alpha: |
          Mar 14 02:00:21 alpha QEMU[4711]: kvm: iSCSI Busy/TaskSetFull/TimeOut (retry #1 in 4 ms): BUSY
      expect: {fires: true}
    - name: the fifth retry of a request
      lines:
        alpha: |
          Mar 14 02:00:21 alpha QEMU[4711]: kvm: iSCSI Busy/TaskSetFull/TimeOut (retry #5 in 900 ms): BUSY
      expect: {fires: false}
- id: iscsi-no-allocation-status
  event: storage.iscsi_no_allocation_status
  text: "An iSCSI target rejected the query GET_LBA_STATUS"
  why: "The query only asks which blocks are allocated. Without an answer, QEMU treats them as allocated, so no data is affected."
  examples:
    - name: the target rejects the query
      lines:
        alpha: |
          Mar 14 02:00:21 alpha QEMU[4711]: kvm: iSCSI GET_LBA_STATUS failed at lba 0: SENSE KEY:ILLEGAL_REQUEST(5) ASCQ:INVALID_FIELD_IN_CDB(0x2400)
      expect: {fires: true}
    - name: the medium is damaged
      lines:
        alpha: |
          Mar 14 02:00:21 alpha QEMU[4711]: kvm: iSCSI GET_LBA_STATUS failed at lba 0: SENSE KEY:MEDIUM_ERROR(3)
      expect: {fires: false}
- id: disk-query-failed
  event: storage.disk_error
  where: {what: {contains: FAILED Result}}
  unless:
    absence: {event: storage.disk_query, where: {dev: "{line.fields.dev}"}, on: same, between: [line.at, line.at + 1s]}
    coverage: best_effort
  text: "A disk did not support or complete a query"
  why: "The failed command was a query, such as one for SMART data, and no read or write. Some USB enclosures fail each of them."
  examples:
    - name: a query for SMART data
      lines:
        alpha: |
          Mar 14 02:12:01 alpha kernel: sd 6:0:0:0: [sdc] tag#4 FAILED Result: hostbyte=DID_ERROR driverbyte=DRIVER_OK cmd_age=0s
          Mar 14 02:12:01 alpha kernel: sd 6:0:0:0: [sdc] tag#4 CDB: ATA command pass through(16) 85 06
      expect: {fires: true}
    - name: a write
      lines:
        alpha: |
          Mar 14 02:12:01 alpha kernel: sd 6:0:0:0: [sdc] tag#4 FAILED Result: hostbyte=DID_ERROR driverbyte=DRIVER_OK cmd_age=0s
          Mar 14 02:12:01 alpha kernel: sd 6:0:0:0: [sdc] tag#4 CDB: Write(10) 2a 00
      expect: {fires: false}
- id: slow-end-of-user-session
  event: [service.timeout, service.exited, service.failed]
  where: {unit: {contains: "user@"}}
  unless:
    absence:
      event: service.timeout
      where: {unit: "{line.fields.unit}", state: stop-sigterm}
      on: same
      between: [line.at - 5s, line.at]
    coverage: best_effort
  text: "The systemd instance of a user did not exit in time after a logout, and was killed"
  why: "It was already stopping, and runs no guest or Proxmox VE service. The next login starts a new one."
  examples:
    - name: it timed out while stopping
      lines:
        alpha: |
          Mar 14 02:12:01 alpha systemd[1]: user@0.service: State 'stop-sigterm' timed out. Killing.
          Mar 14 02:12:01 alpha systemd[1]: user@0.service: Main process exited, code=killed, status=9/KILL
          Mar 14 02:12:01 alpha systemd[1]: user@0.service: Failed with result 'timeout'.
      expect: {fires: true}
    - name: it failed while it was running
      lines:
        alpha: |
          Mar 14 02:12:01 alpha systemd[1]: user@0.service: Main process exited, code=exited, status=1/FAILURE
          Mar 14 02:12:01 alpha systemd[1]: user@0.service: Failed with result 'exit-code'.
      expect: {fires: false}
    - name: another unit timed out
      lines:
        alpha: |
          Mar 14 02:12:01 alpha systemd[1]: nfs-server.service: State 'stop-sigterm' timed out. Killing.
      expect: {fires: false}
