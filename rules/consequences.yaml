# What leads to what: findings of one class cause findings of another, if time and nodes allow it. docs/rules-format.md has the keys.
#
# Times: corosync may need up to 50 s to see a loss (corosync:exec/totemconfig.c), a watchdog fires 60 s after the last renewal and resets within
# 10 s more (pve-ha-manager:src/watchdog-mux.c), the master fences 60 s after it lost sight of a node. A card that stopped sending is reported when
# a packet has waited 5 s (by some drivers 10 s), as corosync misses its peers earlier: hence `logged_late: 15s`.

- causes: network_failure
  effects: [fencing, node_lost]
  cause_rules: lost-on
  effect_rules: [fenced-by, vanished, lost-to-ha, fence-pending]
  shared: same
  within: 3m
  because: the cluster gives up on a node that does not respond

- causes: quorum_loss
  effects: quorum_loss
  cause_rules: lost-quorum
  effect_rules: [quorum-forced, both-halves]
  shared: same
  within: 1m
  because: quorum was forced on a node that had lost it

- causes: quorum_loss
  effects: quorum_loss
  cause_rules: [quorum-forced, both-halves]
  effect_rules: [quorate-apart, quorum-forced]
  shared: any
  within: 1h
  because: the forced quorum left two quorate partitions

- causes: network_failure
  effects: quorum_loss
  shared: any
  within: 1m
  while_it_lasts: true
  because: nodes need the cluster network to maintain quorum

- causes: network_failure
  effects: network_failure
  cause_rules: [card-, nic-trouble]
  effect_rules: [cluster-split, flapping-link, lost-on, node-cut-off, one-end, retransmit, ring-missed, token-late]
  shared: same
  within: 1m
  logged_late: 15s
  because: a NIC failure interrupts the corosync links that use the NIC

- causes: network_failure
  effects: [network_failure, quorum_loss, storage_failure]
  cause_rules: bond-without
  effect_rules: [cluster-split, flapping-link, lost-on, node-cut-off, one-end, lost-quorum, nas-, storage-offline, iscsi]
  shared: same
  within: 2m
  logged_late: 95s
  because: a bond without an LACP partner may carry no traffic, and the kernel reports this up to 90 s late

- causes: network_failure
  effects: [network_failure, quorum_loss, storage_failure, service_failure]
  cause_rules: switch-lost
  effect_rules: [card-, nic-trouble, cluster-split, flapping-link, lost-on, node-cut-off, one-end, lost-quorum, nas-, storage-offline, iscsi, ceph-, guest-not]
  shared: same
  within: 3m
  logged_late: 5s
  because: a switch failure interrupts all traffic that passes through the switch

- causes: network_failure
  effects: [network_failure, quorum_loss, storage_failure]
  cause_rules: address-used
  effect_rules: [cluster-split, flapping-link, lost-on, node-cut-off, one-end, lost-quorum, nas-, storage-offline, iscsi]
  shared: same
  within: 5m
  logged_late: 1m
  because: a duplicate IP address diverts packets that are meant for the node

- causes: network_failure
  effects: storage_failure
  cause_rules: [card-, nic-trouble]
  effect_rules: [nas-, storage-offline, iscsi]
  shared: same
  within: 2m
  logged_late: 15s
  because: a NIC failure interrupts any storage traffic that uses the NIC

- causes: network_failure
  effects: storage_failure
  cause_rules: [cluster-split, node-cut-off]
  effect_rules: [nas-, storage-offline, iscsi]
  shared: same
  within: 2m
  because: cluster links and storage traffic fail together when they share a network path

- causes: network_failure
  effects: storage_failure
  cause_rules: path-mtu
  effect_rules: [nas-, storage-offline, iscsi]
  shared: same
  within: 5m
  because: a path that drops large packets also disrupts storage traffic

- causes: quorum_loss
  effects: quorum_loss
  cause_rules: lost-quorum
  effect_rules: start-without
  shared: same
  within: 15m
  because: a reboot does not restore quorum while the missing votes remain unreachable

- causes: service_failure
  effects: quorum_loss
  cause_rules: corosync
  shared: same
  within: 1m
  because: a node cannot be quorate without a working corosync

- causes: service_failure
  effects: network_failure
  cause_rules: corosync-crashed
  shared: any
  within: 1m
  because: a stopped or stalled corosync looks like a network failure to its peers

- causes: service_failure
  effects: network_failure
  cause_rules: corosync-paused
  shared: any
  within: 1m
  while_it_lasts: true
  because: a stopped or stalled corosync looks like a network failure to its peers

# This finding begins with the dropout. It precedes the general entry because the first reason for a pair is the one shown.
- causes: fencing
  effects: quorum_loss
  cause_rules: fenced-by
  shared: other
  within: 1m
  while_it_lasts: true
  because: the vote of a node is missing from the time that it drops out, which is before HA fences it

- causes: [planned_shutdown, unclean_boot, fencing, kernel_crash, node_lost]
  effects: quorum_loss
  shared: other
  within: 1m
  while_it_lasts: true
  because: a node that leaves the cluster takes its vote with it

- causes: planned_shutdown
  effects: quorum_loss
  shared: same
  within: 1m
  because: a node leaves the quorum when its corosync is stopped

- causes: [planned_shutdown, unclean_boot, kernel_crash]
  effects: network_failure
  shared: any
  within: 1m
  because: corosync reports the links to a node as down when that node leaves

- causes: [planned_shutdown, unclean_boot, kernel_crash]
  effects: node_lost
  shared: same
  within: 1m
  because: a node that is down is unreachable for its peers

- causes: planned_shutdown
  effects: [service_failure, task_failure]
  shared: same
  within: 1m
  because: a shutdown interrupts the services and tasks that are running on the node

- causes: planned_shutdown
  effects: [ha_failure, replication_failure]
  shared: any
  within: 1m
  because: HA and replication cannot use a node that is shutting down or is down

- causes: planned_shutdown
  cause_rules: corosync-stopped
  effects: fencing
  shared: same
  within: 3m
  because: without corosync, the LRM cannot renew its lock, and the watchdog expires after 60 s

- causes: quorum_loss
  effects: fencing
  shared: same
  within: 3m
  because: without quorum, the LRM cannot renew its lock, and the watchdog expires after 60 s

- causes: quorum_loss
  effects: unclean_boot
  shared: same
  within: 1m
  while_it_lasts: true
  lasted: 10m
  because: a node that stays without quorum for a long time is often reset manually

- causes: quorum_loss
  effects: near_miss
  shared: same
  within: 2m
  because: without quorum, the LRM cannot renew its lock and stops updating the watchdog

- causes: network_failure
  effects: fencing
  shared: same
  within: 3m
  because: a node needs a working cluster network to renew its HA lock and update the watchdog

- causes: network_failure
  effects: near_miss
  shared: same
  within: 2m
  because: a node needs a working cluster network to renew its HA lock and update the watchdog

- causes: network_failure
  effects: node_lost
  shared: same
  within: 2m
  because: a node whose corosync links fail is unreachable for its peers

- causes: service_failure
  effects: [fencing, near_miss]
  cause_rules: [corosync, pmxcfs, base-service, daemon]
  shared: same
  within: 3m
  because: the HA lock and the watchdog updates depend on the cluster services of the node

- causes: storage_failure
  effects: service_failure
  effect_rules: [pvestatd, pmxcfs, corosync, daemon]
  shared: same
  within: 5m
  because: a service stalls while it waits for storage I/O

# The kernel reports a dead server or a hung task up to 3 min after the first I/O began to wait.
- causes: storage_failure
  effects: service_failure
  cause_rules:
    [nas-, storage-offline, storage-commands, share-mount, mount-killed, iscsi, san-lost, ceph-unreachable, pool-suspended, raid-volume,
     slow-storage, disk-slows, tasks-hang, thin-pool-full, thin-pool-metadata, thin-pool-damaged, device-without]
  effect_rules: guest-not
  shared: same
  within: 2m
  while_it_lasts: true
  logged_late: 3m
  blocks_io: true
  because: a VM stops responding while its QEMU process waits for storage I/O

# A monitor reports for the whole cluster, so the guests may run on any node.
- causes: storage_failure
  effects: service_failure
  cause_rules: ceph-unhealthy
  effect_rules: guest-not
  shared: any
  within: 2m
  while_it_lasts: true
  logged_late: 1m
  blocks_io: true
  because: a VM on any node can stop responding while Ceph blocks or delays its I/O

- causes: storage_failure
  effects: service_failure
  cause_rules: backup-server
  effect_rules: guest-not
  shared: same
  within: 1m
  logged_late: 2m
  because: during a backup without fleecing, guest writes wait for the backup server

- causes: storage_failure
  effects: [fencing, near_miss]
  shared: same
  within: 5m
  because: HA services that wait for storage I/O cannot renew their locks or update the watchdog

- causes: [planned_shutdown, unclean_boot, fencing, kernel_crash, node_lost]
  effects: storage_failure
  effect_rules: ceph-
  shared: other
  within: 5m
  because: any Ceph monitors and OSDs on a node are unavailable while that node is down or unreachable

- causes: storage_failure
  effects: [task_failure, replication_failure]
  shared: storage
  within: 5m
  because: a task or replication job fails when a storage that it uses has failed

- causes: storage_failure
  effects: task_failure
  cause_rules: thin-pool-full
  effect_rules: migration-failed
  shared: any
  within: 30s
  because: a disk migration fails when its target pool fills up

- causes: storage_failure
  effects: [task_failure, ha_failure]
  cause_rules: disk-seen
  effect_rules: [guest-start, start-fails]
  shared: same
  within: 30s
  because: a guest cannot start if its volume extends beyond the detected end of the disk

- causes: storage_failure
  effects: storage_failure
  cause_rules: [thin-pool-full, thin-pool-metadata]
  effect_rules: thin-pool-damaged
  shared: same
  within: 7d
  because: a thin pool that runs out of space can be left with metadata that needs a repair

- causes: clock_jump
  cause_rules: clock-stepped
  effects: [fencing, near_miss]
  shared: same
  within: 2m
  because: watchdog-mux uses the wall clock, so a forward step looks like a missed update

- causes: resource_exhaustion
  effects: [service_failure, fencing, near_miss, unclean_boot]
  shared: same
  within: 5m
  because: a shortage of memory, disk space or another resource can make services or the kernel fail

- causes: resource_exhaustion
  effects: stuck_lock
  cause_rules: out-of
  effect_rules: lock-without
  shared: same
  within: 1m
  because: a task that the OOM killer terminates cannot remove its guest lock

- causes: resource_exhaustion
  effects: [resource_exhaustion, storage_failure, task_failure]
  cause_rules: memory-short
  shared: same
  within: 5m
  because: a memory shortage slows all processes and can end in an OOM kill

- causes: resource_exhaustion
  effects: [resource_exhaustion, service_failure, task_failure, stuck_lock, near_miss]
  cause_rules: backups-on
  effect_rules: [file-system, pmxcfs, guest-backup, backup-task, task-failed, cfs-lock, lrm-status]
  shared: same
  within: 12h
  logged_late: 10s
  because: services and tasks fail when they cannot write to the root file system

- causes: hardware_error
  effects: hardware_error
  cause_rules: bmc-fan
  effect_rules: [processor-throttled, thermal-shutdown]
  shared: same
  within: 6h
  logged_late: 15m
  because: a node can overheat when one of its fans fails

- causes: hardware_error
  effects: unclean_boot
  cause_rules: bmc-fan
  shared: same
  within: 6h
  because: a node with a failed fan can overheat and power itself off

- causes: hardware_error
  effects: [kernel_crash, unclean_boot, fencing, node_lost, storage_failure]
  shared: same
  within: 10m
  because: hardware errors can crash a node or make its storage fail

# An unclean boot is dated by its last log line, which can be minutes before the fault that the BMC records.
- causes: hardware_error
  effects: unclean_boot
  cause_rules: bmc-names
  shared: same
  within: 10m
  logged_late: 10m
  because: a hardware or temperature fault can stop a node without a clean shutdown

- causes: kernel_crash
  effects: [unclean_boot, node_lost, fencing]
  shared: same
  within: 10m
  because: a kernel crash or lockup stops the node without a clean shutdown

- causes: unclean_boot
  effects: [kernel_crash, unclean_boot]
  cause_rules: nodes-fall
  shared: same
  because: a guest that brings down one node can bring down the next node that runs it

- causes: [fencing, unclean_boot, node_lost]
  effects: ha_failure
  shared: any
  within: 10m
  because: HA has to recover the guests of a failed node

- causes: [fencing, unclean_boot, kernel_crash, node_lost]
  effects: ha_replication_mismatch
  effect_rules: [came-back, newer-data, running-on-two]
  shared: other
  within: 15m
  because: HA restarts a replicated guest from its last replica when the node of the guest fails

- causes: [planned_shutdown, fencing, unclean_boot, kernel_crash, node_lost]
  effects: ha_replication_mismatch
  effect_rules: started-without
  shared: other
  within: 15m
  because: HA recovers the guests of a node that it considers lost, even where their disks are missing

- causes: ha_replication_mismatch
  cause_rules: started-without
  effects: [ha_failure, task_failure]
  shared: guest
  within: 2h
  because: a guest cannot start on a node that does not have its disk

- causes: [replication_failure, replication_divergence]
  effects: ha_replication_mismatch
  effect_rules: [came-back, newer-data]
  shared: guest
  standing: true
  because: a replica falls behind while its replication is not working

- causes: replication_divergence
  effects: replication_failure
  cause_rules: no-common
  effect_rules: [job-fail, replica-is]
  shared: guest
  within: 7d
  logged_late: 1d
  because: incremental replication needs a snapshot that source and target have in common

# HA fences a node after it has dropped out. Only the node's own log can show a reset that came before the dropout.
- causes: node_lost
  effects: fencing
  effect_rules: fenced-by
  shared: same
  within: 3m
  because: the HA manager fences a node that has dropped out of the cluster

- causes: fencing
  effects: node_lost
  cause_rules: [self-fence, watchdog-expired, lock-lost, expiry-quoted]
  shared: same
  within: 3m
  because: a node is unreachable for its peers after its watchdog resets it

- causes: [fencing, unclean_boot, kernel_crash]
  effects: [task_failure, stuck_lock]
  shared: same
  within: 1m
  because: a reset or crash aborts running tasks and leaves their locks behind

- causes: [fencing, unclean_boot, kernel_crash]
  effects: service_failure
  effect_rules: broken-upgrade
  shared: same
  within: 1m
  logged_late: 1h
  because: a reset or crash interrupts a running package upgrade

- causes: [fencing, unclean_boot, kernel_crash, node_lost]
  effects: replication_failure
  shared: other
  within: 1m
  because: replication fails while the node at the other end is down or unreachable

- causes: task_failure
  effects: [task_failure, service_failure]
  cause_rules: guest-files
  effect_rules: [task-failed, guest-not]
  shared: guest
  within: 1d
  because: a guest cannot write while its file systems are frozen

- causes: stuck_lock
  effects: task_failure
  cause_rules: [lock-without, guest-locked]
  effect_rules: task-failed
  shared: guest
  within: 30d
  because: a guest lock blocks other tasks for that guest

- causes: task_failure
  effects: stuck_lock
  cause_rules: [backup-, guest-backup, migration-]
  shared: guest
  within: 10m
  because: an aborted task can leave its lock on the guest

- causes: quorum_loss
  effects: [task_failure, replication_failure]
  shared: same
  because: "/etc/pve is read-only without quorum"

- causes: quorum_loss
  effects: ha_failure
  shared: any
  because: "/etc/pve is read-only without quorum"

- causes: quorum_loss
  effects: stuck_lock
  effect_rules: cfs-lock
  shared: same
  because: a node cannot acquire a cluster lock without quorum

- causes: network_failure
  effects: [replication_failure, ha_failure]
  shared: any
  within: 1m
  because: HA and replication need a working network between the nodes

- causes: misconfiguration
  effects: network_failure
  cause_rules: [corosync-, knet-, links-share, token-, versions-differ]
  shared: any
  standing: true
  because: the collected configuration makes this failure more likely, although the time at which it was set is unknown

- causes: misconfiguration
  effects: [quorum_loss, fencing, near_miss]
  cause_rules: [even-number, expected-votes, one-corosync, one-node, corosync-, knet-, links-share, token-, two-node, versions-differ]
  shared: any
  standing: true
  because: the collected configuration makes this failure more likely, although the time at which it was set is unknown

- causes: misconfiguration
  effects: storage_failure
  cause_rules: ceph-packets
  effect_rules: ceph-
  shared: any
  within: 10m
  logged_late: 10m
  because: Ceph traffic stalls on a network path that drops large packets

- causes: misconfiguration
  effects: ha_failure
  cause_rules: [ha-rule, ha-names, ha-groups]
  shared: any
  standing: true
  because: the collected configuration makes this failure more likely, although the time at which it was set is unknown

- causes: misconfiguration
  effects: ha_failure
  cause_rules: ha-without
  shared: guest
  standing: true
  because: the collected configuration makes this failure more likely, although the time at which it was set is unknown

- causes: misconfiguration
  effects: [storage_failure, resource_exhaustion]
  cause_rules: [directory-not, storage-nearly, root-nearly]
  shared: same
  standing: true
  because: the collected configuration makes this failure more likely, although the time at which it was set is unknown

- causes: [ha_replication_mismatch, stuck_lock]
  effects: [ha_failure, task_failure]
  cause_rules: [no-disk, foreign-copy, local-file, device-in, replica-not, memory-image, lock-blocks]
  effect_rules: [service-in-error, start-fails, recovery, guest-start]
  shared: guest
  standing: true
  because: the collected configuration prevents this guest from starting on some or all nodes
