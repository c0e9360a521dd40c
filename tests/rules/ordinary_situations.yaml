# Ordinary situations in which the words of a rule were once false, and the words that are true in them.
# An input is the rule's `example` of that name with the `lines` and `files` added, or else only those.
# `says` must be in the title, summary or headline of the finding, and `page` in the statements or the table of the
# report. No explanation has a kind in `lacks`, the status is named `status`, and the recovery is at `recovered_at`.
# `reason` must be in the cause of the incident that the finding heads.
- situation: the node left corosync, and logs in over its management network
  rule: vanished
  example: seen by the survivors alone
  lines: &login
    beta: |
      Mar 14 02:35:00 beta sshd[3001]: Accepted publickey for root from 192.0.2.11 port 50022 ssh2: RSA SHA256:abc
  says: has been out of the cluster
- situation: the node lost its corosync links, and logs in over its management network
  rule: lost-on-the-network
  example: only the survivor's log is there
  lines: *login
  says: stopped responding on the cluster network
- situation: the node is listed as offline, and logs in over its management network
  rule: offline-by-status
  example: another node lists it
  lines: *login
  says: is listed as offline
- situation: the node was only isolated, and was rebooted hours later
  rule: restarted-unlogged
  example: the uptime tells of a start, the BMC of lost power
  files:
    alpha/sel.txt: |
      1 | 03/01/2026 | 02:13:05 | Event Logging Disabled SEL | Log area reset/cleared | Asserted
  says: dropped out of the cluster unexpectedly
- situation: corosync exits with a leave message, although nobody asked it to
  rule: left-cleanly
  lines:
    beta: |
      Mar 14 02:10:00 beta CRON[2201]: (root) CMD (true)
      Mar 14 02:12:01 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
      Mar 14 02:12:01 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
      Mar 14 02:12:01 beta corosync[1532]:   [TOTEM ] A new membership (2.22) was formed. Members left: 1
      Mar 14 02:20:00 beta CRON[2201]: (root) CMD (true)
  says: "| left the cluster cleanly |"
- situation: the hypervisor shuts down a nested node
  rule: orderly-shutdown
  lines:
    alpha: |
      Mar 14 01:00:00 alpha kernel: Hypervisor detected: KVM
      Mar 14 02:00:00 alpha systemd-logind[744]: Power key pressed short.
      Mar 14 02:00:00 alpha systemd-logind[744]: System is powering down.
      Mar 14 02:00:20 alpha systemd[1]: Reached target poweroff.target - System Power Off.
      Mar 14 02:00:20 alpha systemd-journald[388]: Journal stopped
  says: after a power button event
- situation: the watchdog resets a stalled node that has no HA
  rule: watchdog-expired-log-ends
  example: the software watchdog speaks for itself
  says: "| was reset by its watchdog |"
- situation: the watchdog resets a node whose HA agent lost its lock
  rule: watchdog-expired-log-ends
  example: the excerpt stops at the expiry
  says: was reset by its watchdog (fenced)
- situation: the bridge of the NIC carries only corosync
  rule: card-lost-link
  example: the link goes down, and corosync loses its peers
  files:
    alpha/etc/network/interfaces: |
      auto vmbr1
      iface vmbr1 inet static
          address 10.0.0.1/24
          bridge-ports ens1f0
  says: The NIC is the only uplink of bridge vmbr1.
- situation: two nodes are cabled to each other
  rule: network-dead-on-several-nodes
  example: routes of two nodes
  says: or to a direct cable between them
- situation: a disabled job has just run
  rule: replica-not-kept
  example: a disabled job
  says: has no working replication to beta
- situation: a client holds the QMP socket of a VM that keeps working
  rule: guest-not-answering
  example: pvestatd asks in vain
  says: stopped responding to QMP commands
- situation: a deferred mail is delivered at the next attempt
  rule: email-not-delivered
  example: the alias database is missing
  lines:
    alpha: |
      Mar 14 02:20:07 alpha postfix/local[6702]: 7D2A41C0E: to=<root@alpha.example.net>, relay=local, dsn=2.0.0, status=sent (delivered to mailbox)
  says: could not be delivered
- situation: later transfers succeed without a line
  rule: zfs-send-failed
  example: the target of znapzend is offline
  lines: &quiet
    alpha: |
      Mar 14 08:17:01 alpha CRON[2901]: (root) CMD (true)
  says: failed and has had no logged success
- situation: space is freed in a datastore without a line
  rule: backup-server-full
  example: a chunk cannot be written
  lines: *quiet
  says: ran out of space and has had no logged success
- situation: a volume group is renamed without a line
  rule: volume-group-twice
  example: an old disk was built in
  lines: *quiet
  says: has reported duplicate volume groups named vg1 at least once
- situation: the guests of one backup job fail for different reasons
  rule: backup-task-failed
  files:
    task.txt: |
      INFO: starting new backup job: vzdump --all 1 --mode snapshot --storage local
      INFO: Starting Backup of VM 100 (qemu)
      INFO: Backup started at 2026-03-14 02:00:03
      ERROR: Backup of VM 100 failed - VM is locked (clone)
      INFO: Failed at 2026-03-14 02:00:04
      INFO: Starting Backup of VM 101 (qemu)
      INFO: Backup started at 2026-03-14 02:00:05
      ERROR: Backup of VM 101 failed - storage 'nas' is not online
      INFO: Failed at 2026-03-14 02:00:09
      INFO: Backup job finished with errors
      TASK ERROR: job errors
  page: ["For VM 100, it failed because the guest was locked (clone).", "For VM 101, it failed because storage nas was not online."]
- situation: a script powers off a node during a backup, and gives its reason
  rule: orderly-shutdown
  lines:
    alpha: |
      Mar 14 01:17:01 alpha CRON[2101]: (root) CMD (true)
      Mar 14 02:00:01 alpha pvescheduler[4100]: INFO: Starting Backup of VM 100 (qemu)
      Mar 14 02:05:00 alpha systemd-logind[744]: System is powering down (CPU at 96 C (limit 90 C)).
      Mar 14 02:05:04 alpha pvescheduler[4100]: ERROR: Backup of VM 100 failed - interrupted by signal
      Mar 14 02:05:20 alpha systemd[1]: Reached target poweroff.target - System Power Off.
      Mar 14 02:05:20 alpha systemd-journald[388]: Journal stopped
      Mar 14 02:30:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC
      Mar 14 03:17:01 alpha CRON[2201]: (root) CMD (true)
  page: [with the message “CPU at 96 C (limit 90 C)”, Run the backup of VM 100 again]
- situation: messages of the HA manager are pasted with its status, without times or prompts
  rule: fenced-by-peers-word
  files:
    ticket.txt: |
      fencing: acknowledged - got agent lock for node 'beta'
      recover service 'ct:200' from fenced node 'beta' to node 'alpha'

      quorum OK
      master alpha (active, Sat Mar 14 02:22:40 2026)
      lrm alpha (active, Sat Mar 14 02:22:40 2026)
      lrm beta (old timestamp - dead?, Sat Mar 14 02:12:40 2026)
      service ct:200 (alpha, started)
  page: [HA recovered CT 200 on alpha]
- situation: the backup of a VM times out on the server that runs in that VM
  rule: backup-task-failed
  files:
    alpha/etc/pve/storage.cfg: |
      pbs: vault
          datastore main
          server 10.0.0.20
          content backup
    alpha/etc/pve/nodes/alpha/qemu-server/120.conf: |
      ipconfig0: ip=10.0.0.20/24
    alpha/task.txt: |
      INFO: starting new backup job: vzdump 120 --mode snapshot --storage vault
      INFO: Starting Backup of VM 120 (qemu)
      INFO: Backup started at 2026-03-14 02:00:03
      ERROR: Backup of VM 120 failed - VM 120 qmp command 'backup' failed - backup connect failed: command error: http upgrade request timed out
      INFO: Failed at 2026-03-14 02:02:04
      INFO: Backup job finished with errors
      TASK ERROR: job errors
  page: [likely runs in VM 120, Exclude VM 120 from the backup job]
- situation: the kernel shuts down an overheated node, which is one incident with its downtime
  rule: thermal-shutdown
  lines:
    alpha: |
      Mar 14 01:17:01 alpha CRON[2101]: (root) CMD (true)
      Mar 14 02:05:00 alpha kernel: thermal thermal_zone0: acpitz: critical temperature reached, shutting down
      Mar 14 02:05:01 alpha systemd-logind[744]: System is powering down.
      Mar 14 02:05:20 alpha systemd[1]: Reached target poweroff.target - System Power Off.
      Mar 14 02:05:20 alpha systemd-journald[388]: Journal stopped
      Mar 14 02:30:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC
      Mar 14 03:17:01 alpha CRON[2201]: (root) CMD (true)
  page: [alpha overheated and shut down, alpha booted]
- situation: the name of the node does not resolve, because it was changed
  rule: daemon-crashed
  lines:
    alpha: |
      Mar 14 01:17:01 alpha CRON[2101]: (root) CMD (true)
      Mar 14 01:59:00 alpha systemd-logind[744]: System is rebooting.
      Mar 14 01:59:20 alpha systemd[1]: Reached target reboot.target - System Reboot.
      Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC
      Mar 14 02:00:04 image systemd-hostnamed[701]: Hostname set to <image> (static)
      Mar 14 02:00:07 image pmxcfs[1010]: [main] crit: Unable to resolve node name 'image' to a non-loopback IP address - missing entry in '/etc/hosts' or DNS?
      Mar 14 02:00:07 image systemd[1]: pve-cluster.service: Failed with result 'exit-code'.
      Mar 14 02:17:01 image CRON[2201]: (root) CMD (true)
  page: [The host name had changed from “alpha” to “image”]
- situation: pvestatd keeps working while a metric server refuses two connections
  rule: metric-server-unreachable
  lines:
    alpha: |
      Mar 14 02:10:04 alpha pvestatd[1432]: storage status update error: couldn't create carbon socket [192.0.2.92]:2003 - Connection refused
      Mar 14 02:14:04 alpha pvestatd[1432]: storage status update error: couldn't create carbon socket [192.0.2.92]:2003 - Connection refused
      Mar 14 03:17:01 alpha CRON[2201]: (root) CMD (true)
  page: [may have gaps]
  lacks: [mechanism]
- situation: pvestatd keeps working while one part of its update fails
  rule: pvestatd-degraded
  example: the metric export fails
  lacks: [mechanism]
- situation: pmxcfs keeps /etc/pve readable without corosync
  rule: pmxcfs-without-corosync
  example: in the middle of its life
  lacks: [mechanism]
- situation: pve-cluster works while the name of another node does not resolve
  rule: node-name-unresolved
  example: a node that only corosync knows
  lacks: [mechanism]
- situation: pvestatd is really down
  rule: daemon-crashed
  example: killed with systemctl kill
  page: [Without pvestatd]
- situation: the jobs in vzdump.cron keep running without pvescheduler
  rule: daemon-crashed
  lines:
    alpha: |
      Mar 14 02:10:00 alpha systemd[1]: pvescheduler.service: Main process exited, code=killed, status=9/KILL
      Mar 14 02:10:00 alpha systemd[1]: pvescheduler.service: Failed with result 'signal'.
      Mar 14 02:15:01 alpha CRON[2201]: (root) CMD (vzdump 100 --quiet 1)
  page: [the backup jobs in jobs.cfg]
- situation: proxmox-firewall applies the rules without pve-firewall
  rule: daemon-crashed
  lines:
    alpha: |
      Mar 14 02:10:00 alpha systemd[1]: pve-firewall.service: Main process exited, code=killed, status=9/KILL
      Mar 14 02:10:00 alpha systemd[1]: pve-firewall.service: Failed with result 'signal'.
      Mar 14 02:17:01 alpha CRON[2201]: (root) CMD (true)
  page: [unless it uses nftables]
- situation: the target of a replication is off, and a migration network is set
  rule: job-failed
  lines:
    alpha: |
      Mar 14 02:15:04 alpha pvescheduler[4100]: 100-0: got unexpected replication job error - command '/usr/bin/ssh -e none -o 'BatchMode=yes' -o 'HostKeyAlias=beta' root@192.0.2.2 pvecm mtunnel -migration_network 10.0.0.0/24 -get_migration_ip' failed: exit code 255
  says: takes a working SSH login
- situation: multipath repeats a failed write on its other path
  rule: path-failed
  lines:
    alpha: |
      Mar 14 02:10:04 alpha kernel: I/O error, dev sdb, sector 12345678 op 0x1:(WRITE) flags 0x4200 phys_seg 1 prio class 2
      Mar 14 02:10:04 alpha kernel: device-mapper: multipath: 252:5: Failing path 8:16.
      Mar 14 02:10:05 alpha multipathd[700]: mpatha: remaining active paths: 1
  page: [A write to disk sdb on alpha failed.]
- situation: HA is asked to stop a VM, and cannot
  rule: stop-fails
  lines:
    alpha: |
      Mar 14 02:00:01 alpha pve-ha-crm[1500]: service 'vm:100': state changed from 'started' to 'request_stop'
      Mar 14 02:00:06 alpha pve-ha-lrm[4400]: unable to stop stop service vm:100 (still running)
      Mar 14 02:00:11 alpha pve-ha-crm[1500]: service 'vm:100' stop failed (exit code 1)
      Mar 14 02:00:11 alpha pve-ha-crm[1500]: service 'vm:100': state changed from 'request_stop' to 'error'
  page: [A stop of VM 100 through HA was requested]
- situation: only the QMP socket of a VM is busy, so its hang is an inference
  rule: guest-not-answering
  example: pvestatd asks in vain
  page: [Hung (inferred)]
- situation: replication keeps working with a snapshot on the replica
  rule: replica-has-own-snapshot
  example: made by hand on the target
  page: [still affects replication]
- situation: the newest data of a VM is intact on its old node
  rule: newer-data-on-old-node
  example: the guest went on from an older copy
  page: [is missing or damaged]
- situation: a restore drops a volume, and damages nothing
  rule: restore-lost-volume
  example: the backup excluded a volume
  page: [damaged or lost]
- situation: corosync crashed, and nobody stopped it
  rule: corosync-crashed
  example: dumped core
  page: [Corosync is not running on alpha]
- situation: ZFS catches up after one stall, which the kernel does not log
  rule: slow-storage
  example: a transaction group hangs
  lines: *quiet
  page: [had stalled storage I/O (ZFS storage) by]
  status: Recovery not confirmed
- situation: space is freed on a share without a line
  rule: share-full
  example: mkdir below /mnt/pve
  lines: *quiet
  page: [ran out of space on alpha by]
  status: Recovery not confirmed
- situation: a pool is imported manually without a line
  rule: pool-of-another-host
  example: after a move of the disks
  lines: *quiet
  page: [has had no logged import]
- situation: the node at the other end of a direct cable reboots
  rule: recorded-no-carrier
  example: the cable is out for three minutes
  says: the device at the other end
- situation: corosync is restarted on the other one of two nodes, whose log lacks the stop
  rule: lost-quorum
  lines:
    alpha: |
      Mar 14 02:00:01 alpha CRON[2101]: (root) CMD (true)
      Mar 14 02:12:01 alpha corosync[1532]:   [CFG   ] Node 2 was shut down by sysadmin
      Mar 14 02:12:01 alpha corosync[1532]:   [TOTEM ] A new membership (1.22) was formed. Members left: 2
      Mar 14 02:12:01 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
      Mar 14 02:12:01 alpha corosync[1532]:   [QUORUM] Members[1]: 1
      Mar 14 02:12:05 alpha corosync[1532]:   [TOTEM ] A new membership (1.27) was formed. Members joined: 2
      Mar 14 02:12:05 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
      Mar 14 02:12:05 alpha corosync[1532]:   [QUORUM] Members[2]: 1 2
    beta: |
      Mar 14 02:00:01 beta CRON[2101]: (root) CMD (true)
      Mar 14 02:09:01 beta CRON[2102]: (root) CMD (true)
      Mar 14 02:10:50 beta kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC
      Mar 14 02:10:55 beta systemd-journald[388]: File /var/log/journal/0a/system.journal corrupted or uncleanly shut down, renaming and replacing.
      Mar 14 02:12:04 beta corosync[2532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
      Mar 14 02:12:05 beta corosync[2532]:   [QUORUM] This node is within the primary component and will provide service.
      Mar 14 02:12:05 beta corosync[2532]:   [QUORUM] Members[2]: 1 2
  reason: node or its corosync was stopped cleanly
- situation: a lock ends with its task, and the VM is restarted much later
  rule: lock-held-by-task
  lines:
    alpha: |
      Mar 14 02:00:01 alpha pvedaemon[1100]: <root@pam> starting task UPID:alpha:00001005:0003E15A:69B4C121:qmshutdown:100:root@pam:
      Mar 14 02:00:09 alpha pvedaemon[1100]: <root@pam> starting task UPID:alpha:00001006:0003E15B:69B4C129:qmstop:100:root@pam:
      Mar 14 02:00:19 alpha pvedaemon[1100]: <root@pam> end task UPID:alpha:00001006:0003E15B:69B4C129:qmstop:100:root@pam: can't lock file '/var/lock/qemu-server/lock-100.conf' - got timeout
      Mar 14 02:00:36 alpha pvedaemon[1100]: <root@pam> end task UPID:alpha:00001005:0003E15A:69B4C121:qmshutdown:100:root@pam: VM quit/powerdown failed - got timeout
      Mar 14 02:13:01 alpha pvedaemon[1100]: <root@pam> starting task UPID:alpha:00001007:0003E15C:69B4C42D:qmshutdown:100:root@pam:
      Mar 14 02:13:08 alpha systemd[1]: 100.scope: Deactivated successfully.
      Mar 14 02:13:09 alpha pvedaemon[1100]: <root@pam> end task UPID:alpha:00001007:0003E15C:69B4C42D:qmshutdown:100:root@pam: OK
      Mar 14 02:13:39 alpha pvedaemon[1100]: <root@pam> starting task UPID:alpha:00001008:0003E15D:69B4C453:qmstart:100:root@pam:
      Mar 14 02:13:41 alpha pvedaemon[1100]: <root@pam> end task UPID:alpha:00001008:0003E15D:69B4C453:qmstart:100:root@pam: OK
  recovered_at: "02:00:36"
