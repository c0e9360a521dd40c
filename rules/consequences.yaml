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
  because: without the cluster network the members cannot hold their majority together

- causes: network_failure
  effects: network_failure
  cause_rules: [card-, nic-trouble]
  effect_rules: [cluster-split, flapping-link, lost-on, node-cut-off, one-end, retransmit, ring-missed, token-late]
  shared: same
  within: 1m
  logged_late: 15s
  because: corosync's links run over this network card

- causes: network_failure
  effects: [network_failure, quorum_loss, storage_failure]
  cause_rules: bond-without
  effect_rules: [cluster-split, flapping-link, lost-on, node-cut-off, one-end, lost-quorum, nas-, storage-offline, iscsi]
  shared: same
  within: 2m
  logged_late: 95s
  because: a bond whose switch does not answer carries nothing, which the kernel says up to 90 s later

- causes: network_failure
  effects: [network_failure, quorum_loss, storage_failure, service_failure]
  cause_rules: switch-lost
  effect_rules: [card-, nic-trouble, cluster-split, flapping-link, lost-on, node-cut-off, one-end, lost-quorum, nas-, storage-offline, iscsi, ceph-, guest-not]
  shared: same
  within: 3m
  logged_late: 5s
  because: what the nodes reach over this switch was away with it

- causes: network_failure
  effects: [network_failure, quorum_loss, storage_failure]
  cause_rules: address-used
  effect_rules: [cluster-split, flapping-link, lost-on, node-cut-off, one-end, lost-quorum, nas-, storage-offline, iscsi]
  shared: same
  within: 5m
  logged_late: 1m
  because: packets for the node went to the other network card that uses its address

- causes: network_failure
  effects: storage_failure
  cause_rules: [card-, nic-trouble]
  effect_rules: [nas-, storage-offline, iscsi]
  shared: same
  within: 2m
  logged_late: 15s
  because: the storage is reached over this network card

- causes: network_failure
  effects: storage_failure
  cause_rules: [cluster-split, node-cut-off]
  effect_rules: [nas-, storage-offline, iscsi]
  shared: same
  within: 2m
  because: the cluster links and the way to the storage failed together, as behind one switch

- causes: network_failure
  effects: storage_failure
  cause_rules: path-mtu
  effect_rules: [nas-, storage-offline, iscsi]
  shared: same
  within: 5m
  because: large packets were lost on the way to the storage too

- causes: quorum_loss
  effects: quorum_loss
  cause_rules: lost-quorum
  effect_rules: start-without
  shared: same
  within: 15m
  because: the node had lost quorum before it was started anew, and what was missing still was

- causes: service_failure
  effects: quorum_loss
  cause_rules: corosync
  shared: same
  within: 1m
  because: a node has no quorum without a working corosync

- causes: service_failure
  effects: network_failure
  cause_rules: corosync-crashed
  shared: any
  within: 1m
  because: a corosync that stands still looks like a broken network to its peers

- causes: service_failure
  effects: network_failure
  cause_rules: corosync-paused
  shared: any
  within: 1m
  while_it_lasts: true
  because: a corosync that stands still looks like a broken network to its peers

- causes: [planned_shutdown, unclean_boot, fencing, kernel_crash, node_lost]
  effects: quorum_loss
  shared: other
  within: 1m
  while_it_lasts: true
  because: the vote of the node that went away was missing

- causes: planned_shutdown
  effects: quorum_loss
  shared: same
  within: 1m
  because: a node that is being stopped gives up its quorum

- causes: [planned_shutdown, unclean_boot, kernel_crash]
  effects: network_failure
  shared: any
  within: 1m
  because: the links to a node that is down are down

- causes: [planned_shutdown, unclean_boot, kernel_crash]
  effects: node_lost
  shared: same
  within: 1m
  because: a node that is down is lost to the others

- causes: planned_shutdown
  effects: [service_failure, task_failure]
  shared: same
  within: 1m
  because: it was stopped with its node

- causes: planned_shutdown
  effects: [ha_failure, replication_failure]
  shared: any
  within: 1m
  because: the node that it needed was being stopped, or was off

- causes: planned_shutdown
  cause_rules: corosync-stopped
  effects: fencing
  shared: same
  within: 3m
  because: without corosync the LRM cannot renew its lock, and 60 s later the watchdog runs out

- causes: quorum_loss
  effects: fencing
  shared: same
  within: 3m
  because: without quorum the LRM cannot renew its lock, and 60 s later the watchdog runs out

- causes: quorum_loss
  effects: unclean_boot
  shared: same
  within: 1m
  while_it_lasts: true
  lasted: 10m
  because: somebody resets a node that stays cut off

- causes: quorum_loss
  effects: near_miss
  shared: same
  within: 2m
  because: without quorum the LRM cannot renew its lock, which feeds the watchdog

- causes: network_failure
  effects: fencing
  shared: same
  within: 3m
  because: cut off from the others, the node could not renew its HA lock

- causes: network_failure
  effects: near_miss
  shared: same
  within: 2m
  because: cut off from the others, the node could not renew its HA lock

- causes: network_failure
  effects: node_lost
  shared: same
  within: 2m
  because: the others lost it with its links

- causes: service_failure
  effects: [fencing, near_miss]
  cause_rules: [corosync, pmxcfs, base-service, daemon]
  shared: same
  within: 3m
  because: a daemon that has to renew the HA lock or feed the watchdog failed

- causes: storage_failure
  effects: service_failure
  effect_rules: [pvestatd, pmxcfs, corosync, daemon]
  shared: same
  within: 5m
  because: processes that wait for storage stand still

- causes: storage_failure
  effects: service_failure
  cause_rules: backup-server
  effect_rules: guest-not
  shared: same
  within: 1m
  logged_late: 2m
  because: a guest that is being saved waits for the backup server when it writes

- causes: storage_failure
  effects: [fencing, near_miss]
  shared: same
  within: 5m
  because: processes that wait for storage renew no lock and feed no watchdog

- causes: [planned_shutdown, unclean_boot, fencing, kernel_crash, node_lost]
  effects: storage_failure
  effect_rules: ceph-
  shared: other
  within: 5m
  because: the monitors and OSDs of Ceph on that node were missing

- causes: storage_failure
  effects: [task_failure, replication_failure]
  shared: storage
  within: 5m
  because: it needed the storage that had failed

- causes: storage_failure
  effects: task_failure
  cause_rules: thin-pool-full
  effect_rules: migration-failed
  shared: any
  within: 30s
  because: the pool to which a disk was copied had no room left

- causes: storage_failure
  effects: [task_failure, ha_failure]
  cause_rules: disk-seen
  effect_rules: [guest-start, start-fails]
  shared: same
  within: 30s
  because: its volume lies in the part of the disk that the node does not see

- causes: storage_failure
  effects: storage_failure
  cause_rules: [thin-pool-full, thin-pool-metadata]
  effect_rules: thin-pool-damaged
  shared: same
  within: 7d
  because: a pool that ran out of room has to be checked before it can be used again

- causes: clock_jump
  cause_rules: clock-stepped
  effects: [fencing, near_miss]
  shared: same
  within: 2m
  because: "watchdog-mux compares wall clocks: a step forward looks like a late client"

- causes: resource_exhaustion
  effects: [service_failure, fencing, near_miss, unclean_boot]
  shared: same
  within: 5m
  because: what ran out was missing to the daemons of the cluster

- causes: resource_exhaustion
  effects: stuck_lock
  cause_rules: out-of
  effect_rules: lock-without
  shared: same
  within: 1m
  because: the task that was killed left its lock on the guest

- causes: resource_exhaustion
  effects: [resource_exhaustion, storage_failure, task_failure]
  cause_rules: memory-short
  shared: same
  within: 5m
  because: while memory is short, every answer comes late, until the kernel ends a process

- causes: resource_exhaustion
  effects: [resource_exhaustion, service_failure, task_failure, stuck_lock, near_miss]
  cause_rules: backups-on
  effect_rules: [file-system, pmxcfs, guest-backup, backup-task, task-failed, cfs-lock, lrm-status]
  shared: same
  within: 12h
  logged_late: 10s
  because: the root file system had no room left

- causes: hardware_error
  effects: [kernel_crash, unclean_boot, fencing, node_lost, storage_failure]
  shared: same
  within: 10m
  because: the hardware had reported errors before

- causes: kernel_crash
  effects: [unclean_boot, node_lost, fencing]
  shared: same
  within: 10m
  because: the kernel had crashed before

- causes: unclean_boot
  effects: [kernel_crash, unclean_boot]
  cause_rules: nodes-fall
  shared: same
  because: the guest with which the node before had gone down had come to it

- causes: [fencing, unclean_boot, node_lost]
  effects: ha_failure
  shared: any
  within: 10m
  because: HA had to recover what ran on the node

- causes: [fencing, unclean_boot, kernel_crash, node_lost]
  effects: ha_replication_mismatch
  effect_rules: [came-back, newer-data, running-on-two]
  shared: other
  within: 15m
  because: HA recovered the guest from that node onto its replica on another one

- causes: [planned_shutdown, fencing, unclean_boot, kernel_crash, node_lost]
  effects: ha_replication_mismatch
  effect_rules: started-without
  shared: other
  within: 15m
  because: HA took the node for lost and recovered its guests elsewhere

- causes: ha_replication_mismatch
  cause_rules: started-without
  effects: [ha_failure, task_failure]
  shared: guest
  within: 2h
  because: the disk of the guest is not on that node

- causes: [replication_failure, replication_divergence]
  effects: ha_replication_mismatch
  effect_rules: [came-back, newer-data]
  shared: guest
  standing: true
  because: the replica that the guest came back on had not been kept fresh

- causes: replication_divergence
  effects: replication_failure
  cause_rules: no-common
  effect_rules: [job-fail, replica-is]
  shared: guest
  within: 7d
  logged_late: 1d
  because: no run can succeed without a common snapshot

- causes: fencing
  effects: node_lost
  shared: same
  within: 3m
  because: the others lost it when its watchdog reset it

- causes: [fencing, unclean_boot, kernel_crash]
  effects: [task_failure, stuck_lock]
  shared: same
  within: 1m
  because: what ran on the node ended with it

- causes: [fencing, unclean_boot, kernel_crash]
  effects: service_failure
  effect_rules: broken-upgrade
  shared: same
  within: 1m
  logged_late: 1h
  because: the upgrade that was under way broke off

- causes: [fencing, unclean_boot, kernel_crash, node_lost]
  effects: replication_failure
  shared: other
  within: 1m
  because: the node at the other end was down

- causes: task_failure
  effects: [task_failure, service_failure]
  cause_rules: guest-files
  effect_rules: [task-failed, guest-not]
  shared: guest
  within: 1d
  because: nothing in a guest with frozen file systems can write

- causes: stuck_lock
  effects: task_failure
  cause_rules: [lock-without, guest-locked]
  effect_rules: task-failed
  shared: guest
  within: 30d
  because: the guest was locked

- causes: task_failure
  effects: stuck_lock
  cause_rules: [backup-, guest-backup, migration-]
  shared: guest
  within: 10m
  because: a task that breaks off leaves its lock on the guest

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
  because: nobody gets a lock of /etc/pve without quorum

- causes: network_failure
  effects: [replication_failure, ha_failure]
  shared: any
  within: 1m
  because: the other node could not be reached

- causes: misconfiguration
  effects: network_failure
  cause_rules: [corosync-, knet-, links-share, token-, versions-differ]
  shared: any
  standing: true
  because: the configuration is among its causes (as it was collected; since when it stands so is not known)

- causes: misconfiguration
  effects: [quorum_loss, fencing, near_miss]
  cause_rules: [even-number, expected-votes, one-corosync, one-node, corosync-, knet-, links-share, token-, two-node, versions-differ]
  shared: any
  standing: true
  because: the configuration is among its causes (as it was collected; since when it stands so is not known)

- causes: misconfiguration
  effects: storage_failure
  cause_rules: ceph-packets
  effect_rules: ceph-
  shared: any
  within: 10m
  logged_late: 10m
  because: the large packets of its OSDs got lost on the way

- causes: misconfiguration
  effects: ha_failure
  cause_rules: [ha-rule, ha-names, ha-groups]
  shared: any
  standing: true
  because: the configuration is among its causes (as it was collected; since when it stands so is not known)

- causes: misconfiguration
  effects: ha_failure
  cause_rules: ha-without
  shared: guest
  standing: true
  because: the configuration is among its causes (as it was collected; since when it stands so is not known)

- causes: misconfiguration
  effects: [storage_failure, resource_exhaustion]
  cause_rules: [directory-not, storage-nearly, root-nearly]
  shared: same
  standing: true
  because: the configuration is among its causes (as it was collected; since when it stands so is not known)

- causes: [ha_replication_mismatch, stuck_lock]
  effects: [ha_failure, task_failure]
  cause_rules: [no-disk, foreign-copy, local-file, device-in, replica-not, memory-image, lock-blocks]
  effect_rules: [service-in-error, start-fails, recovery, guest-start]
  shared: guest
  standing: true
  because: as the configuration stood when it was collected, this guest could not start there
