# What leads to what: findings of one class cause findings of another, if time and nodes allow it.
#
# - `causes`, `effects`: The finding classes on each side of the link.
# - `cause_rules`, `effect_rules`: Restricts one side to rules whose IDs start with these prefixes.
# - `except_rules`: Excludes rules whose IDs start with these prefixes from both sides.
# - `cause_units`, `effect_units`: Restricts the findings of one side that are about a service to these systemd units.
# - `effect_error`: The effect must state an error with this `means` in errors.yaml. If both findings name guests, they must share one.
# - `shared`: What the findings must have in common: a node (`same`), a `guest`, a `vmid` (also that of a subject), a `storage`, a replication
#   `job`, a `device` or `unit` of one node, a cited `line`, or nothing (`any`). With `other`, the effect must be on a node that the cause does not
#   involve, and a disk that it lacks must have stayed on a node of the cause.
#   `dependency` is like `same`, unless the configuration shows that the storage or file system of the effect does not use the NIC,
#   bridge or disk of the cause. With `server`, two storages of a node have the same server.
# - `within`: The maximum time between the end of the cause and the start of the effect.
# - `after_recovery`: How long a cause that is known to be over can still have this effect, up to `within`. The default is 0,
#   or `within` in a file that never uses this key.
# - `while_it_lasts`: The effect ends with its cause. `within` then applies only to a cause without a duration.
# - `blocks_io`: The cause is a storage failure. Without a logged end, it lasts until the end of the logs. If it names guests, the effect must
#   involve one of them. Catastrophic command output without a time explains an effect that has no other link and no end.
# - `lasted`: The minimum duration of the cause.
# - `until_reset`: The cause began in the last 12 hours and ended with its boot, and the effect has no likely cause of its own.
# - `logged_late`: The maximum time by which the first line of the cause may follow its effects. Unless the path is `standing`, a fault that
#   ended over a minute before that line is not linked.
# - `standing`: The cause is a setting that applies at all times. It is linked if the effect lists it among its own causes, or if both involve
#   the same guest.
# - `undated`: The effect may also be an undated status. It is linked to the latest cause without a logged recovery.
# - `only_related`: The findings form one incident, but the report does not claim a causal link.
# - `because`: The mechanism that the report describes. It must be true for every pair of rules that the entry can link.
#
# Times: corosync may need up to 50 s to see a loss (corosync:exec/totemconfig.c), a watchdog fires 60 s after the last renewal and resets within
# 10 s more (pve-ha-manager:src/watchdog-mux.c), the master fences 60 s after it lost sight of a node. A card that stopped sending is reported when
# a packet has waited 5 s (by some drivers 10 s), as corosync misses its peers earlier: hence `logged_late: 15s`.
#
# A cause that is over explains nothing later. Set `after_recovery` only for a mechanism that acts late, such as a watchdog that is running out.

- causes: network_failure
  effects: [fencing, node_lost]
  cause_rules: lost-on
  effect_rules: [fenced-by, vanished, lost-to-ha, fence-pending]
  shared: same
  within: 3m
  because: the cluster gives up on a node that does not respond

- causes: task_failure
  effects: task_failure
  cause_rules: backup-task-failed
  effect_rules: backup-task-failed
  shared: line
  within: 1d
  after_recovery: 1d
  only_related: true
  because: one backup job can fail for a different reason on each guest

- causes: quorum_loss
  effects: quorum_loss
  cause_rules: lost-quorum
  effect_rules: [quorum-forced, both-halves]
  shared: same
  within: 1m
  only_related: true
  because: quorum was forced on a node that had lost it

- causes: quorum_loss
  effects: quorum_loss
  cause_rules: [quorum-forced, both-halves]
  effect_rules: [quorate-apart, quorum-forced]
  shared: any
  within: 1h
  after_recovery: 1h
  because: the forced quorum left two quorate partitions

- causes: network_failure
  effects: quorum_loss
  except_rules: [ssh-between, corosync-unlisted, qdevice-, quorum-forced, both-halves, quorate-apart]
  shared: any
  within: 1m
  while_it_lasts: true
  because: a node that loses contact with other nodes loses their votes

- causes: network_failure
  effects: quorum_loss
  cause_rules: qdevice-
  except_rules: [quorum-forced, both-halves, quorate-apart]
  shared: any
  within: 1m
  while_it_lasts: true
  because: a node that loses contact with the QDevice loses its vote

- causes: [fencing, node_lost, unclean_boot]
  effects: misconfiguration
  effect_rules: failback-to-failing-node
  shared: same
  within: 2m
  logged_late: 3m
  only_related: true
  because: HA had moved guests back to the node before it failed again

- causes: misconfiguration
  effects: quorum_loss
  cause_rules: qdevice-client-not-running
  effect_rules: lost-quorum
  shared: same
  within: 10s
  only_related: true
  because: a node gets the vote of the QDevice only through its client

- causes: network_failure
  effects: quorum_loss
  effect_rules: [quorum-forced, both-halves, quorate-apart]
  except_rules: [ssh-between, corosync-unlisted]
  shared: any
  within: 1m
  while_it_lasts: true
  only_related: true
  because: a network failure can separate the cluster into partitions

- causes: network_failure
  effects: network_failure
  cause_rules: [card-, nic-trouble, uplink-, all-ports, bond-lost]
  effect_rules: [cluster-split, flapping-link, lost-on, node-cut-off, one-end, retransmit, ring-missed, token-late]
  shared: same
  within: 1m
  logged_late: 15s
  after_recovery: 50s
  because: a NIC failure interrupts the corosync links that use the NIC

- causes: network_failure
  effects: network_failure
  cause_rules: [card-lost-link, uplink-lost, bond-lost]
  effect_rules: outage-of-uplink
  shared: same
  within: 30s
  logged_late: 15s
  because: a node loses all peers behind a NIC that has no link

- causes: network_failure
  effects: network_failure
  cause_rules: card-hung
  effect_rules: bond-lost
  shared: dependency
  within: 1m
  because: a bond cannot use a member whose NIC has stopped

- causes: network_failure
  effects: network_failure
  cause_rules: bond-member
  effect_rules: [cluster-split, flapping-link, lost-on, node-cut-off, one-end, retransmit, token-late]
  shared: same
  within: 15s
  logged_late: 2s
  because: a bond can lose packets for several seconds while the traffic moves to another member

- causes: network_failure
  effects: network_failure
  cause_rules: bond-lost
  effect_rules: bond-member
  shared: same
  within: 5s
  logged_late: 5s
  only_related: true
  because: a bond works again with one member, while the other can stay down

- causes: network_failure
  effects: network_failure
  cause_rules: [nic-trouble, uplink-, card-lost-link, card-hung]
  effect_rules: card-link-slow
  shared: same
  within: 1m
  after_recovery: 1m
  because: a NIC negotiates its speed again after it loses its link

- causes: network_failure
  effects: network_failure
  cause_rules: firewall-drops
  effect_rules: [cluster-split, lost-on, node-cut-off, one-end, corosync-finds]
  shared: same
  within: 1m
  logged_late: 15s
  because: corosync loses its links when a firewall drops its packets

# The recorder dates a fault by its first lost ping, and corosync notices it after its timeouts.
- causes: network_failure
  effects: network_failure
  cause_rules: recorded-
  except_rules: recorded-server
  effect_rules: [cluster-split, flapping-link, large-packets, lost-on, node-cut-off, one-end, outage-of-, path-mtu, qdevice-, retransmit, ring-missed, token-late]
  shared: same
  within: 1m
  logged_late: 30s
  while_it_lasts: true
  because: corosync depends on the network path that failed

- causes: network_failure
  effects: storage_failure
  cause_rules: recorded-
  except_rules: recorded-server
  effect_rules: [nas-, storage-offline, storage-hangs, storage-commands, slow-storage, iscsi, recorded-storage]
  shared: dependency
  within: 1m
  logged_late: 30s
  while_it_lasts: true
  because: a storage on a server depends on the network path that failed

- causes: network_failure
  effects: storage_failure
  cause_rules: recorded-server
  effect_rules: [nas-, storage-offline, storage-hangs, storage-commands, slow-storage, recorded-storage]
  shared: storage
  within: 1m
  logged_late: 30s
  while_it_lasts: true
  because: a share does not respond without its server

- causes: network_failure
  effects: service_failure
  cause_rules: [cluster-split, flapping-link, node-cut-off, one-end, retransmit, token-late]
  effect_rules: recorded-pmxcfs
  shared: any
  within: 1m
  logged_late: 30s
  while_it_lasts: true
  because: pmxcfs waits while corosync cannot deliver its messages

- causes: service_failure
  effects: service_failure
  cause_rules: recorded-pmxcfs
  effect_rules: recorded-web
  shared: same
  within: 1m
  logged_late: 5s
  while_it_lasts: true
  because: pveproxy reads /etc/pve for each request

# Ceph reports slow operations on every OSD that waits for the slow node.
- causes: network_failure
  effects: storage_failure
  cause_rules: card-link-slow
  effect_rules: [ceph-unhealthy, ceph-osd-unheard]
  shared: any
  within: 10m
  while_it_lasts: true
  because: a slow link delays any Ceph traffic that uses the NIC

- causes: network_failure
  effects: storage_failure
  cause_rules: card-link-slow
  effect_rules: [slow-storage, storage-commands]
  shared: dependency
  within: 10m
  while_it_lasts: true
  because: a slow link delays any storage traffic that uses the NIC

- causes: network_failure
  effects: network_failure
  cause_rules: [nic-trouble, uplink-lost]
  effect_rules: card-hung
  shared: same
  within: 1m
  logged_late: 1m
  only_related: true
  after_recovery: 1m
  because: a driver resets the link of a NIC that hangs

- causes: network_failure
  effects: network_failure
  cause_rules: bond-switched
  effect_rules: [cluster-split, flapping-link, lost-on, node-cut-off, one-end, token-late]
  shared: same
  within: 20s
  only_related: true
  after_recovery: 20s
  because: a bond can lose packets for several seconds after it changes its active interface

- causes: network_failure
  effects: [network_failure, quorum_loss]
  cause_rules: fabric-
  effect_rules: [cluster-split, flapping-link, lost-on, node-cut-off, one-end, token-late, lost-quorum]
  shared: any
  within: 30s
  logged_late: 45s
  because: corosync cannot reach a node over a fabric that has lost the route to it

- causes: ha_replication_mismatch
  effects: [ha_failure, task_failure]
  cause_rules: ha-start-without
  effect_rules: [service-in-error, start-fails, guest-start, container-start]
  shared: guest
  within: 15m
  undated: true
  because: a guest cannot start without its disk, and HA sets the error state after repeated failures

- causes: network_failure
  effects: [network_failure, quorum_loss, storage_failure]
  cause_rules: bond-without
  effect_rules: [cluster-split, flapping-link, lost-on, node-cut-off, one-end, lost-quorum, nas-, storage-offline, iscsi]
  shared: dependency
  within: 2m
  logged_late: 95s
  because: a bond without an LACP partner may carry no traffic, and the kernel reports this up to 90 s late

- causes: network_failure
  effects: [network_failure, quorum_loss, storage_failure, service_failure]
  cause_rules: [switch-lost, links-lost]
  effect_rules: [card-, nic-trouble, uplink-, bond-lost, bond-member, outage-of-uplink, qdevice-, cluster-split, flapping-link, lost-on, node-cut-off, one-end, lost-quorum, nas-, storage-offline, storage-commands, iscsi, path-lost, ceph-, guest-not]
  shared: same
  within: 3m
  logged_late: 5s
  after_recovery: 1m
  because: a failed switch or cable interrupts all traffic that passes through it

- causes: network_failure
  effects: [network_failure, quorum_loss, storage_failure]
  cause_rules: [nic-name-changed, bridge-without-port]
  effect_rules: [corosync-finds-nobody, start-without, nas-, storage-offline, iscsi]
  shared: dependency
  within: 2m
  while_it_lasts: true
  because: a bridge without its port carries no traffic to other hosts

- causes: network_failure
  effects: [task_failure, storage_failure]
  cause_rules: booted-without-network
  effect_rules: [guest-start-failed, nas-, storage-offline, iscsi]
  shared: same
  logged_late: 1m
  while_it_lasts: true
  because: guests need their bridge to start, and network storages need the address of the node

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
  cause_rules: [card-, nic-trouble, uplink-, all-ports, bond-lost]
  effect_rules: [nas-, storage-offline, iscsi, ceph-unreachable]
  shared: dependency
  within: 2m
  logged_late: 15s
  after_recovery: 1m
  because: a NIC failure interrupts any storage traffic that uses the NIC

- causes: network_failure
  effects: storage_failure
  cause_rules: [uplink-, bond-lost, card-hung, bridge-without-port, nic-name-changed]
  effect_rules: ceph-osd-unheard
  shared: same
  within: 1m
  logged_late: 15s
  while_it_lasts: true
  because: OSDs cannot exchange heartbeats without their network

- causes: storage_failure
  effects: storage_failure
  cause_rules: ceph-osd-unheard
  effect_rules: [ceph-unhealthy, ceph-unreachable, storage-commands]
  shared: any
  within: 1m
  logged_late: 30s
  because: requests to Ceph wait for an OSD that its peers cannot reach

- causes: network_failure
  effects: storage_failure
  cause_rules: [card-, nic-trouble, uplink-, all-ports, bond-lost]
  effect_rules: path-lost
  shared: dependency
  within: 1m
  logged_late: 15s
  because: a multipath path fails with the NIC that it uses

- causes: network_failure
  effects: storage_failure
  cause_rules: flapping-link
  effect_rules: path-lost
  shared: same
  within: 1m
  logged_late: 15s
  only_related: true
  because: a spare corosync link often shares its NIC with a storage path

- causes: network_failure
  effects: storage_failure
  cause_rules: [cluster-split, node-cut-off]
  effect_rules: [nas-, storage-offline, iscsi]
  shared: same
  within: 2m
  because: a network failure can interrupt both the cluster links and the storage traffic if they share a path

# Kronosnet probes the path in steps, and reports the result minutes after the first large packet was lost.
- causes: network_failure
  effects: network_failure
  cause_rules: path-mtu
  effect_rules: retransmits-never-arrive
  shared: same
  within: 5m
  logged_late: 10m
  because: corosync keeps retransmitting the messages that are too large for the path

- causes: network_failure
  effects: storage_failure
  cause_rules: [path-mtu, retransmits-never-arrive]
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
  because: a node starts without quorum while the missing votes remain unreachable

# A node waits for quorum from the start of corosync, which is some seconds before it meets its peers.
- causes: [service_failure, network_failure]
  effects: quorum_loss
  cause_rules: [corosync-exits, corosync-key]
  effect_rules: start-without
  shared: same
  within: 1m
  logged_late: 1m
  because: a node that cannot join the cluster has no quorum

- causes: service_failure
  effects: quorum_loss
  cause_rules: corosync
  except_rules: [quorum-forced, both-halves, quorate-apart]
  shared: same
  within: 1m
  logged_late: 12s  # A restart costs quorum when corosync stops. It exits again a moment after its start if it cannot run.
  because: a node cannot be quorate without a working corosync

- causes: service_failure
  effects: network_failure
  cause_rules: corosync-crashed
  except_rules:
    [card-, nic-trouble, uplink-, all-ports, bond-, switch-, links-lost, address-, network-, path-mtu, large-packets, damaged-, firewall-,
     fabric-, ssh-]
  shared: any
  within: 1m
  because: a stopped or stalled corosync looks like a network failure to its peers

- causes: service_failure
  effects: network_failure
  cause_rules: corosync-paused
  except_rules:
    [card-, nic-trouble, uplink-, all-ports, bond-, switch-, links-lost, address-, network-, path-mtu, large-packets, damaged-, firewall-,
     fabric-, ssh-]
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
  except_rules: [quorum-forced, both-halves, quorate-apart]
  shared: other
  within: 1m
  while_it_lasts: true
  because: a node that leaves the cluster takes its vote with it

- causes: hardware_error
  effects: planned_shutdown
  cause_rules: thermal-shutdown
  effect_rules: orderly-shutdown
  shared: same
  within: 1m
  after_recovery: 1m
  because: the kernel shuts the node down at a critical temperature

- causes: planned_shutdown
  effects: quorum_loss
  except_rules: [quorum-forced, both-halves, quorate-apart, start-without]
  shared: same
  within: 1m
  because: a node that stops corosync has no quorum until it rejoins the other nodes

# A restart does not explain why the node finds no peers afterward.
- causes: [planned_shutdown, unclean_boot, kernel_crash]
  effects: quorum_loss
  effect_rules: start-without
  shared: same
  within: 1m
  only_related: true
  because: the node has to rejoin the cluster after a restart

- causes: [fencing, node_lost]
  effects: quorum_loss
  cause_rules: [fenced-by-peers, restarted-unlogged]
  effect_rules: start-without
  shared: same
  within: 1m
  only_related: true
  because: the node has to rejoin the cluster after a restart

- causes: [planned_shutdown, unclean_boot, kernel_crash]
  effects: network_failure
  effect_rules:
    [cluster-split, flapping-link, lost-on, node-cut-off, retransmit, token-late, corosync-finds, link-disconnected]
  shared: any
  within: 1m
  because: corosync loses contact with a node that stops or leaves the cluster

# The loss of one connection follows only from the stop of one of its two ends.
- causes: [planned_shutdown, unclean_boot, kernel_crash]
  effects: network_failure
  effect_rules: one-end
  shared: same
  within: 1m
  because: corosync loses contact with a node that stops or leaves the cluster

- causes: [fencing, node_lost]
  effects: network_failure
  cause_rules: [fenced-by-peers, vanished]
  effect_rules: lost-on
  shared: same
  within: 1m
  logged_late: 1m
  only_related: true
  because: both concern the loss of one node

- causes: [fencing, unclean_boot, kernel_crash]
  effects: network_failure
  effect_rules: ring-missed
  shared: same
  within: 1m
  logged_late: 15s
  because: corosync loses contact with a node that goes down

- causes: [planned_shutdown, unclean_boot, kernel_crash]
  effects: node_lost
  shared: same
  within: 1m
  because: a node that is down or has left the cluster is unreachable for its peers

- causes: planned_shutdown
  effects: [service_failure, task_failure]
  effect_rules:
    [backup-broke, backup-interrupted, backup-task, guest-backup, migration-broke, migration-failed, task-failed,
     guest-not, pvestatd, pmxcfs-without]
  except_rules: [corosync-stopped, left-cleanly, removed-while]
  shared: same
  within: 1m
  while_it_lasts: true
  because: a shutdown interrupts the services and tasks that are running on the node

- causes: planned_shutdown
  effects: service_failure
  cause_rules: corosync-stopped
  effect_rules: [corosync-, pmxcfs-]
  shared: same
  within: 1m
  only_related: true
  because: both concern the cluster services of one node

- causes: planned_shutdown
  effects: ha_failure
  effect_rules: [stuck-in-freeze, stuck-in-fence, recovery-without, migration-fails, node-kept]
  shared: any
  within: 1m
  because: HA cannot use a node that is shutting down or has left the cluster

- causes: planned_shutdown
  effects: replication_failure
  effect_rules: [job-fail, transfer-broke, zsync]
  except_rules: [corosync-stopped, left-cleanly, removed-while]
  shared: any
  within: 1m
  because: replication fails if its source or target is shutting down or is down

- causes: planned_shutdown
  cause_rules: corosync-stopped
  effects: fencing
  shared: same
  within: 3m
  lasted: 30s  # After a mere restart, the fence is due to whatever kept the node from rejoining.
  after_recovery: 70s
  because: without corosync, the LRM cannot renew its lock, and the watchdog expires after 60 s

- causes: quorum_loss
  effects: fencing
  except_rules: [quorum-forced, both-halves, quorate-apart]
  shared: same
  within: 3m
  after_recovery: 70s
  because: without quorum, the LRM cannot renew its lock, and the watchdog expires after 60 s

- causes: [quorum_loss, node_lost]
  effects: ha_failure
  cause_rules: [lost-quorum, vanished]
  effect_rules: recovered-without-majority
  shared: any
  within: 10m
  after_recovery: 10m
  because: once quorum is forced, HA recovers the guests of nodes that it cannot reach

- causes: ha_failure
  effects: fencing
  cause_rules: recovered-without-majority
  shared: any
  within: 2m
  after_recovery: 70s
  because: when two quorate partitions merge, one of them loses its HA locks and is reset

# Without the log of the forced node, its reset after the merge is the evidence for the forced quorum.
- causes: ha_failure
  effects: node_lost
  cause_rules: recovered-without-majority
  shared: line
  within: 24h
  after_recovery: 24h
  because: when two quorate partitions merge, one of them loses its HA locks and is reset

- causes: quorum_loss
  effects: [fencing, ha_failure, ha_replication_mismatch]
  cause_rules: [quorum-forced, both-halves, quorate-apart]
  shared: any
  within: 3m
  after_recovery: 3m
  because: with two quorate partitions, HA in each one acts without knowing what the other does

- causes: quorum_loss
  effects: unclean_boot
  except_rules: [quorum-forced, both-halves, quorate-apart]
  shared: same
  within: 1m
  while_it_lasts: true
  lasted: 10m
  because: a node that stays without quorum for a long time is often reset manually

# The status write fails at once, so an outage that has ended does not explain it.
- causes: [quorum_loss, network_failure]
  effects: near_miss
  effect_rules: lrm-status-blocked
  except_rules: [quorum-forced, both-halves, quorate-apart, ssh-between, corosync-unlisted]
  shared: same
  within: 2m
  while_it_lasts: true
  because: the HA services cannot write to /etc/pve while their node has no quorum or no stable membership

- causes: quorum_loss
  effects: near_miss
  except_rules: [quorum-forced, both-halves, quorate-apart, lrm-status-blocked]
  shared: same
  within: 2m
  after_recovery: 70s
  because: without quorum, the HA services cannot write to /etc/pve or renew their locks

- causes: network_failure
  effects: fencing
  except_rules: [ssh-between, corosync-unlisted, ring-missed]
  shared: same
  within: 3m
  after_recovery: 70s
  because: a node that loses contact with its peers can be unable to renew its HA lock in time

- causes: network_failure
  effects: near_miss
  except_rules: [ssh-between, corosync-unlisted, lrm-status-blocked]
  shared: same
  within: 2m
  after_recovery: 70s
  because: a node that loses contact with its peers can be unable to renew its HA lock in time

- causes: network_failure
  effects: node_lost
  except_rules: [ssh-between, corosync-unlisted, qdevice-]
  shared: same
  within: 2m
  after_recovery: 50s
  because: a node whose corosync links fail is unreachable for its peers

- causes: service_failure
  effects: [fencing, near_miss]
  cause_rules: [corosync, pmxcfs, base-service, daemon]
  except_rules: daemon-reports
  shared: same
  within: 3m
  after_recovery: 2m
  cause_units: [corosync, pve-cluster, pve-ha-crm, pve-ha-lrm, watchdog-mux, networking, openvswitch-switch, ovs-vswitchd, frr]
  because: the HA lock and the watchdog updates depend on the cluster services of the node

- causes: storage_failure
  effects: service_failure
  effect_rules: [pvestatd, daemon]
  effect_units: [pvestatd, pvedaemon, pveproxy, pvescheduler, pve-guests, pve-ha-lrm, pve-storage]
  except_rules:
    [boot-loader, ceph-bluestore, ceph-told, pool-degraded, pool-found, pool-of-another, thin-pool-filling, volume-, snapshot-over,
     path-failed, replica-damaged, data-]
  shared: same
  within: 5m
  because: a service can stall or fail while storage that it uses is slow or unavailable

# The cluster services keep their files on the root file system, so a share or a backup server cannot stop them.
- causes: storage_failure
  effects: service_failure
  effect_rules: [pmxcfs, corosync, daemon]
  except_rules:
    [boot-loader, ceph-, pool-degraded, pool-found, pool-of-another, thin-pool-filling, volume-, snapshot-over,
     path-failed, replica-damaged, data-, nas-, share-, storage-offline, storage-refuses, backup-server, pmxcfs-stopped]
  shared: same
  within: 5m
  because: a service can stall or fail while storage that it uses is slow or unavailable

# The kernel reports a dead server or a hung task up to 3 min after the first I/O began to wait.
- causes: storage_failure
  effects: service_failure
  cause_rules:
    [nas-, storage-offline, storage-commands, share-mount, mount-killed, iscsi, san-lost, ceph-unreachable, pool-suspended, raid-volume,
     slow-storage, disk-slows, thin-pool-full, thin-pool-metadata, thin-pool-damaged, device-without]
  effect_rules: guest-not
  shared: same
  within: 2m
  while_it_lasts: true
  logged_late: 3m
  blocks_io: true
  because: a VM can stop responding while its QEMU process waits for storage I/O

# A hung task need not wait for storage, so its reason names none.
- causes: storage_failure
  effects: service_failure
  cause_rules: tasks-hang
  effect_rules: guest-not
  shared: same
  within: 2m
  while_it_lasts: true
  logged_late: 3m
  blocks_io: true
  because: a VM can stop responding while a process that it depends on hangs in the kernel

- causes: storage_failure
  effects: task_failure
  cause_rules: tasks-hang
  effect_rules: [guest-action, guest-start, container-start]
  shared: same
  logged_late: 3m
  only_related: true
  because: the kernel reports a hung task two minutes or more after it began to hang

- causes: storage_failure
  effects: service_failure
  cause_rules: nas-
  effect_rules: guest-not
  shared: same
  logged_late: 10m
  blocks_io: true
  only_related: true
  because: an NFS client can retry for minutes before it reports the server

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
  because: during a backup without fleecing, guest writes wait for the backup server

# An error that follows the hang explains it only if the guest was being backed up. Its finding then cites that error.
- causes: storage_failure
  effects: service_failure
  cause_rules: backup-server
  effect_rules: guest-not
  shared: line
  within: 1m
  logged_late: 2m
  because: during a backup without fleecing, guest writes wait for the backup server

# Nothing logs a manual reset, so no cause is claimed.
- causes: storage_failure
  effects: unclean_boot
  cause_rules: [nas-, storage-offline, share-mount, iscsi-lost, san-lost, pool-suspended]
  effect_rules: boot-without
  shared: same
  within: 1m
  while_it_lasts: true
  lasted: 30s
  until_reset: true
  only_related: true
  because: a node whose storage hangs often cannot shut down cleanly and is reset

- causes: service_failure
  effects: unclean_boot
  cause_rules: [pmxcfs-blocked, services-blocked, daemon-waits]
  effect_rules: boot-without
  shared: same
  within: 1m
  while_it_lasts: true
  lasted: 30s
  until_reset: true
  only_related: true
  because: a node whose services hang often cannot shut down cleanly and is reset

- causes: storage_failure
  effects: [service_failure, node_lost, unclean_boot]
  cause_rules: disks-saturated
  effect_rules: [corosync-paused, vanished, boot-without]
  shared: same
  within: 1m
  because: a node whose processes wait for its disks can stop responding

- causes: storage_failure
  effects: [fencing, near_miss]
  except_rules:
    [boot-loader, backup-server, ceph-bluestore, ceph-told, pool-degraded, pool-found, pool-of-another, thin-pool-filling, volume-,
     snapshot-over, path-failed, replica-damaged, data-, share-full, storage-refuses]
  shared: same
  within: 5m
  after_recovery: 70s
  because: HA services that wait for storage I/O cannot renew their locks or update the watchdog

- causes: [planned_shutdown, unclean_boot, fencing, kernel_crash, node_lost]
  effects: storage_failure
  effect_rules: ceph-
  except_rules: [ceph-bluestore, ceph-told, corosync-stopped, removed-while]
  shared: other
  within: 5m
  because: any Ceph monitors and OSDs on a node are unavailable while that node is down or unreachable

# The monitors can notice the loss of a node before corosync does.
- causes: node_lost
  effects: storage_failure
  effect_rules: ceph-unhealthy
  except_rules: [corosync-stopped, removed-while]
  shared: other
  within: 1m
  logged_late: 30s
  because: any Ceph monitors and OSDs on a node are unavailable while that node is down or unreachable

- causes: task_failure
  effects: task_failure
  effect_rules: backup-storage-still-full
  shared: line
  within: 1h
  after_recovery: 1h
  only_related: true
  because: the storage on which the backup failed is still full

# The usage of a storage is known only at collection, so it cannot precede the backup.
- causes: task_failure
  effects: storage_failure
  cause_rules: backup-task-failed
  effect_rules: share-full
  shared: storage
  within: 1h
  undated: true
  only_related: true
  because: the storage on which the backup failed is full

- causes: storage_failure
  effects: storage_failure
  cause_rules: [iscsi-lost, path-]
  effect_rules: iscsi-session-down
  shared: same
  within: 5m
  blocks_io: true
  undated: true
  only_related: true
  because: the list of sessions shows the same loss of an iSCSI connection

- causes: storage_failure
  effects: storage_failure
  cause_rules: ceph-key-refused
  effect_rules: [storage-command-failed, storage-offline]
  shared: same
  within: 10s
  because: a Ceph storage cannot be opened without an accepted key

- causes: storage_failure
  effects: storage_failure
  cause_rules: [nas-not-responding, storage-offline, iscsi-lost]
  effect_rules: [nas-not-responding, storage-offline, iscsi-lost]
  shared: server
  undated: true
  only_related: true
  because: both storages are on the same server

- causes: resource_exhaustion
  effects: service_failure
  cause_rules: [guest-out-of-memory, out-of-memory]
  effect_rules: inside-service-failed
  shared: guest
  within: 10s
  after_recovery: 10s
  logged_late: 2s
  because: a service fails when the OOM killer terminates its process

- causes: storage_failure
  effects: service_failure
  cause_rules: [container-disk-was-full, container-volume-full, container-started-without-share]
  effect_rules: inside-service-failed
  shared: guest
  within: 1m
  logged_late: 1m
  because: a service fails when it cannot write or lacks its files

- causes: storage_failure
  effects: storage_failure
  cause_rules: [container-disk-was-full, container-volume-full]
  effect_rules: share-full
  shared: line
  undated: true
  only_related: true
  because: the node and the container show the same full volume

- causes: replication_failure
  effects: storage_failure
  cause_rules: target-full
  effect_rules: share-full
  shared: guest
  undated: true
  only_related: true
  because: the job ran out of space, and the storage of its guest is full

- causes: storage_failure
  effects: storage_failure
  cause_rules: [nas-not-responding, storage-offline, storage-refuses-login]
  effect_rules: container-started-without-share
  shared: line
  within: 10m
  after_recovery: 10m
  because: a container starts even if the share behind its bind mount is not mounted

- causes: storage_failure
  effects: [task_failure, replication_failure]
  shared: storage
  within: 5m
  because: a task or replication job fails when a storage that it uses has failed

- causes: service_failure
  effects: service_failure
  cause_rules: guest-process-crashed
  effect_rules: outage-of-guest
  shared: guest
  within: 15s
  after_recovery: 15s
  because: a VM goes down with its QEMU process

- causes: hardware_error
  effects: service_failure
  cause_rules: passed-device-stuck
  effect_rules: [guest-process-crashed, guest-halted-by-kvm, guest-stopped-by-kvm]
  shared: same
  within: 1m
  only_related: true
  because: QEMU can fail when a device that is passed through stops responding

- causes: storage_failure
  effects: storage_failure
  cause_rules: lun-errors
  effect_rules: [filesystem-damaged, guest-paused, path-, pool-, slow-storage, thin-pool-damaged]
  shared: dependency
  within: 10m
  because: whatever is stored on a LUN fails with its requests

- causes: [hardware_error, storage_failure]
  effects: [task_failure, replication_failure]
  cause_rules: [disk-errors, disk-vanished, disks-fail, several-disks, lun-errors, pool-found, filesystem-damaged]
  effect_error: io_error
  shared: same
  within: 2m
  after_recovery: 2m
  logged_late: 5s
  because: a disk that fails a request passes the I/O error on to the task that made it

- causes: storage_failure
  effects: [task_failure, replication_failure]
  cause_rules: data-
  effect_error: io_error
  shared: guest
  standing: true
  logged_late: 5s
  because: each read of a damaged block fails with an I/O error

- causes: storage_failure
  effects: task_failure
  cause_rules: thin-pool-full
  effect_rules: migration-failed
  shared: any
  within: 30s
  because: a disk migration fails when its target pool fills up

- causes: storage_failure
  effects: task_failure
  cause_rules: [thin-pool-full, thin-pool-metadata]
  effect_rules: [backup-task-failed, guest-backup-failed]
  shared: vmid
  within: 1m
  only_related: true
  because: the backup of a guest failed while the pool with its disks was full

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
  after_recovery: 7d
  because: a thin pool that runs out of space can be left with metadata that needs a repair

- causes: storage_failure
  effects: storage_failure
  cause_rules: [thin-pool-full, thin-pool-metadata, thin-pool-damaged, share-full, nas-, iscsi-lost, san-lost, pool-suspended]
  effect_rules: filesystem-damaged
  shared: guest
  within: 1m
  because: the kernel stops a file system when the storage below it fails a write

- causes: storage_failure
  effects: task_failure
  cause_rules: [filesystem-damaged, thin-pool-damaged]
  effect_rules: [guest-start, container-start, container-mount]
  shared: guest
  within: 1m
  because: a guest cannot start without write access to its disks

- causes: kernel_crash
  effects: service_failure
  effect_rules: guest-not
  except_rules: kernel-panicked
  shared: same
  within: 2m
  logged_late: 1m
  because: a VM stops responding if one of its threads is stuck in the kernel or was ended by it

- causes: service_failure
  effects: stuck_lock
  cause_rules: pmxcfs-blocked
  effect_rules: cfs-lock
  shared: same
  within: 1m
  because: a cluster lock is a directory in /etc/pve, which a blocked pmxcfs cannot create

- causes: clock_jump
  cause_rules: clock-stepped
  effects: [fencing, near_miss]
  shared: same
  within: 2m
  after_recovery: 70s
  because: watchdog-mux uses the wall clock, so a forward step looks like a missed update

- causes: resource_exhaustion
  effects: service_failure
  effect_rules:
    [base-service, corosync-, daemon-, pmxcfs-, pvestatd, guest-not, guest-process, worker-, broken-upgrade,
     report-commands, reload-]
  except_rules: [guest-out-of, swap-not, ceph-monitor, pmxcfs-stopped]
  shared: same
  within: 5m
  because: a shortage of memory, disk space or another resource can make a service fail

# A backup that fills a file system fails before any other program notices the lack of space.
- causes: task_failure
  effects: resource_exhaustion
  cause_rules: [backup-task, guest-backup]
  effect_rules: file-system
  shared: same
  within: 2m
  only_related: true
  because: a backup failed on the node at the time when a file system ran out of space

# `df` shows a full file system only at collection, so the effect must name a full disk as its cause.
- causes: resource_exhaustion
  effects: [service_failure, fencing]
  cause_rules: root-full
  effect_rules: [pmxcfs-blocked, self-fence]
  shared: same
  standing: true
  logged_late: 1d
  because: pmxcfs cannot write its database while the root file system is full

- causes: service_failure
  effects: service_failure
  cause_rules: [pmxcfs-stopped, pmxcfs-not-running, pmxcfs-database, daemon-crashed, daemon-start-limit]
  cause_units: pve-cluster
  effect_rules: [pvestatd, daemon-, unit-in-bad-state, proxy-without, scheduled-jobs, firewall-not]
  effect_units: [pvestatd, pvedaemon, pveproxy, spiceproxy, pvescheduler, pve-firewall, proxmox-firewall, pve-guests, pve-ha-crm, pve-ha-lrm]
  shared: same
  within: 1m
  logged_late: 5s
  because: the Proxmox VE services cannot read their configuration without pmxcfs

- causes: service_failure
  effects: service_failure
  cause_rules: [pmxcfs-stopped, daemon-crashed, daemon-start-limit]
  cause_units: pve-cluster
  effect_rules: [pmxcfs-not-running, pmxcfs-offline]
  shared: same
  undated: true
  because: the pve-cluster service provides pmxcfs

# The restart only brings such a fault to light, but the node is out of service from its end until the repair.
- causes: [planned_shutdown, fencing, unclean_boot]
  effects: service_failure
  effect_rules: [daemon-crashed, daemon-start-limit, base-service, corosync-crashed, corosync-setup, corosync-exits, pmxcfs-database, emergency-mode]
  effect_units: [pve-cluster, corosync, networking]
  shared: same
  within: 3m
  only_related: true
  because: the node did not return to service, because a service that it needs failed during its start

# A dead LRM is dated by its last status, which it writes every few seconds.
- causes: [planned_shutdown, fencing, unclean_boot, node_lost, network_failure]
  effects: ha_failure
  effect_rules: lrm-dead
  except_rules: [qdevice-, corosync-unlisted, ring-missed, bond-member, ssh-between]
  shared: same
  within: 1m
  logged_late: 20s
  because: an LRM cannot update its status while its node is down or cut off

- causes: service_failure
  effects: ha_failure
  cause_rules: [pmxcfs-stopped, daemon-crashed, daemon-start-limit, inactive-daemon, corosync-crashed]
  cause_units: [pve-ha-lrm, pve-cluster, corosync]
  effect_rules: lrm-dead
  shared: same
  logged_late: 20s
  because: the status of an LRM is updated only while pve-ha-lrm, pve-cluster and corosync are running

- causes: resource_exhaustion
  effects: [fencing, near_miss, unclean_boot]
  except_rules: [guest-out-of, swap-not, ceph-monitor, reset-by]
  shared: same
  within: 5m
  after_recovery: 70s
  because: a shortage of memory, disk space or another resource can stall a node or its HA services

- causes: resource_exhaustion
  effects: service_failure
  cause_rules: ceph-monitor
  effect_rules: daemon-
  shared: same
  within: 1m
  because: a Ceph monitor exits and does not start while its file system is nearly full

- causes: resource_exhaustion
  effects: storage_failure
  cause_rules: ceph-monitor
  effect_rules: ceph-
  shared: line
  within: 30d
  logged_late: 1m
  because: a Ceph monitor that has stopped is missing from the monitor quorum

- causes: resource_exhaustion
  effects: task_failure
  cause_rules: out-of
  effect_rules: guest-start
  shared: guest
  within: 5s
  logged_late: 30s
  because: a start fails if the OOM killer terminates a process of the starting guest

- causes: resource_exhaustion
  effects: stuck_lock
  cause_rules: out-of
  effect_rules: lock-without
  shared: same
  within: 1m
  because: a task that the OOM killer terminates cannot remove its guest lock

# Command output shows the shortage only at collection, so the hang must cite it and name it as a cause.
- causes: resource_exhaustion
  effects: storage_failure
  cause_rules: [pressure-high, memory-nearly]
  effect_rules: tasks-hang
  shared: line
  standing: true
  logged_late: 1d
  because: a process hangs while it waits for swap or for the kernel to reclaim memory

- causes: resource_exhaustion
  effects: [resource_exhaustion, storage_failure, task_failure]
  cause_rules: memory-short
  except_rules:
    [file-system, root-full, backups-on, ceph-monitor, conntrack, neighbour, corosync-cannot, thin-pool, volume-,
     share-full, device-without]
  shared: same
  within: 5m
  because: a memory shortage can slow all processes, cause timeouts and end in an OOM kill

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
  effects: [kernel_crash, unclean_boot, fencing, node_lost]
  except_rules: [disk-unhealthy, raid-degraded, reset-by]
  shared: same
  within: 10m
  because: a hardware fault can stall or crash a node

- causes: hardware_error
  effects: storage_failure
  cause_rules: [disk-, disks-, several-disks, raid-, usb-hub, pcie-, interrupt-, device-, unrecognized-]
  except_rules:
    [nas-, iscsi, share-, backup-server, storage-refuses, thin-pool-fill, thin-pool-full, thin-pool-metadata,
     volume-group-full, volume-group-twice, device-without, snapshot-over, pool-of-another, ceph-told]
  shared: dependency
  within: 10m
  because: storage can fail or slow down when one of its disks or controllers fails

- causes: hardware_error
  effects: resource_exhaustion
  cause_rules: [disk-errors, disk-vanished, disk-controller, disks-, several-disks]
  effect_rules: swap-not
  shared: same
  within: 10m
  logged_late: 1m
  because: swap I/O fails with the disk that holds the swap space

- causes: storage_failure
  effects: storage_failure
  cause_rules: disk-controller-taken
  effect_rules: [filesystem-damaged, pool-suspended, pool-degraded]
  shared: same
  within: 2m
  because: a node loses all disks of a controller that is passed through to a VM

- causes: storage_failure
  effects: hardware_error
  cause_rules: disk-controller-taken
  effect_rules: [disk-errors, disk-vanished, disks-, several-disks]
  shared: same
  within: 2m
  because: a node loses all disks of a controller that is passed through to a VM

- causes: hardware_error
  effects: service_failure
  cause_rules: programs-crash
  effect_rules: worker-crashed
  shared: same
  only_related: true
  because: a faulty CPU core can crash any process

- causes: hardware_error
  effects: service_failure
  cause_rules: programs-crash
  effect_rules: [daemon-crashed, base-service]
  shared: line
  only_related: true
  because: a faulty CPU core can crash any process

- causes: hardware_error
  effects: storage_failure
  cause_rules: [memory-, machine-check, programs-crash, hardware-error]
  effect_rules: [data-, pool-found, filesystem-damaged, replica-damaged]
  shared: same
  within: 10m
  because: faulty memory or a faulty CPU can corrupt data on its way to or from the disks

- causes: hardware_error
  effects: hardware_error
  cause_rules: disk-unhealthy
  effect_rules: [disk-errors, disk-vanished]
  shared: device
  within: 30d
  because: a disk with SMART warnings can later fail I/O or disappear

- causes: hardware_error
  effects: hardware_error
  cause_rules: [disk-controller, disk-errors]
  effect_rules: [several-disks, disks-fail, disk-unhealthy, disk-vanished]
  shared: same
  within: 30s
  logged_late: 30s
  only_related: true
  because: disk errors of one node at one time usually have one cause

# An unclean boot is dated by its last log line, which can be minutes before the fault that the BMC records.
- causes: hardware_error
  effects: unclean_boot
  cause_rules: bmc-names
  shared: same
  within: 10m
  logged_late: 10m
  because: a hardware or temperature fault can stop a node without a clean shutdown

- causes: service_failure
  effects: [fencing, near_miss]
  cause_rules: corosync-exits
  shared: other
  within: 3m
  after_recovery: 70s
  because: a node that joins and leaves at once can block pmxcfs on the other nodes, so that HA cannot renew its locks

- causes: kernel_crash
  effects: storage_failure
  cause_rules: [kernel-oops, zfs-panic]
  effect_rules: [slow-storage, tasks-hang, processes-blocked]
  shared: same
  within: 10m
  because: a kernel thread that crashes keeps its locks, and other tasks then wait for them indefinitely

- causes: kernel_crash
  effects: unclean_boot
  cause_rules: [kernel-oops, zfs-panic]
  shared: same
  within: 1h
  because: a node can hang some time after a kernel crash and then needs a reset

- causes: kernel_crash
  effects: [unclean_boot, node_lost, fencing]
  shared: same
  within: 10m
  because: a kernel crash or lockup can stop the node without a clean shutdown

- causes: unclean_boot
  effects: [kernel_crash, unclean_boot]
  cause_rules: nodes-fall
  shared: same
  because: a guest that brings down one node can bring down the next node that runs it

- causes: [fencing, unclean_boot, node_lost]
  effects: ha_failure
  except_rules:
    [migration-fails, moved-back, stop-fails, stuck-in-queue, stuck-in-freeze, watchdog-not-fed, rounds-fail,
     recovered-without-majority, lrm-]
  shared: any
  within: 10m
  after_recovery: 2m
  because: HA tries to fence a node that it has lost and to recover its guests

- causes: [fencing, unclean_boot, kernel_crash, node_lost]
  effects: ha_replication_mismatch
  effect_rules: [came-back, ran-on-old, newer-data, running-on-two]
  shared: other
  within: 15m
  after_recovery: 3m
  because: HA restarts a replicated guest from its last replica when the node of the guest fails

- causes: [planned_shutdown, fencing, unclean_boot, kernel_crash, node_lost]
  effects: ha_replication_mismatch
  effect_rules: started-without
  shared: other
  within: 15m
  after_recovery: 3m
  because: a guest that is taken over from a lost node arrives without its local disks

- causes: [fencing, unclean_boot, kernel_crash, node_lost]
  effects: ha_replication_mismatch
  effect_rules: ha-start-without
  shared: guest
  within: 15m
  after_recovery: 3m
  only_related: true
  because: HA tried to start a guest of the lost node

- causes: [ha_replication_mismatch, storage_failure]
  cause_rules: started-without
  effects: [ha_failure, task_failure]
  shared: guest
  within: 2h
  because: a guest cannot start on a node that does not have its disk

- causes: [ha_replication_mismatch, storage_failure]
  cause_rules: started-without
  effects: task_failure
  effect_rules: migration-failed
  shared: line
  logged_late: 30m
  only_related: true
  because: a live migration of the same guest had failed for lack of the same disk

- causes: ha_replication_mismatch
  cause_rules: started-without
  effects: ha_replication_mismatch
  effect_rules: [came-back, newer-data]
  shared: guest
  within: 24h
  after_recovery: 1m
  only_related: true
  because: the guest was started on its replica once the missing disk no longer prevented that

# Only a logged failure shows that replication failed before the recovery. A failing status can be its result.
# A job that keeps failing is retried, and so logs its error, at least every 30 minutes.
- causes: replication_failure
  effects: ha_replication_mismatch
  effect_rules: [came-back, ran-on-old, newer-data]
  cause_rules: [job-failed, target-, transfer-broke, replication-held]
  shared: guest
  within: 30m
  after_recovery: 30m
  because: a replica falls behind while its replication is not working

- causes: ha_replication_mismatch
  effects: ha_replication_mismatch
  cause_rules: [ran-on-old, came-back]
  effect_rules: [came-back, newer-data]
  shared: guest
  within: 1m
  after_recovery: 1m
  only_related: true
  because: a guest that returns from a replica to its original disks leaves its newer data behind

- causes: [replication_failure, replication_divergence]
  effects: ha_replication_mismatch
  effect_rules: [came-back, ran-on-old, newer-data]
  except_rules: [job-failed, target-, transfer-broke, replication-held]
  shared: guest
  standing: true
  only_related: true
  because: both concern the replica of one guest

- causes: storage_failure
  effects: task_failure
  cause_rules: backup-server-full
  effect_rules: [backup-broke, backup-task, guest-backup]
  shared: vmid
  within: 10m
  logged_late: 2m
  because: a backup fails if the backup server cannot write its chunks

- causes: storage_failure
  effects: storage_failure
  cause_rules: storage-plugin-error
  effect_rules: storage-plugin-error
  shared: other
  within: 1m
  only_related: true
  because: storage plugins reported errors on several nodes at the same time

- causes: storage_failure
  effects: task_failure
  cause_rules: backup-server-full
  effect_rules: [backup-broke-off-on-server, backup-server-job]
  shared: line
  within: 10m
  logged_late: 2m
  because: the tasks of a backup server fail if they cannot write to the datastore

- causes: task_failure
  effects: task_failure
  cause_rules: backup-broke-off-on-server
  effect_rules: [backup-task, guest-backup]
  shared: vmid
  within: 2m
  logged_late: 2m
  only_related: true
  because: the backup server and the node logged the failure of the same backup

- causes: hardware_error
  effects: storage_failure
  cause_rules: [disk-, disks-, several-disks, raid-, memory-]
  effect_rules: backup-server-damaged
  shared: same
  within: 1d
  logged_late: 10m
  only_related: true
  because: faulty disks or memory in a backup server can damage its chunks

# The log of a replication run is dated by its start.
- causes: [fencing, unclean_boot, kernel_crash]
  effects: evidence_gap
  effect_rules: replication-log-unfinished
  shared: same
  logged_late: 5m
  because: a reset or crash interrupts a running replication job

- causes: evidence_gap
  effects: replication_divergence
  cause_rules: replication-log-unfinished
  effect_rules: disks-of-different
  shared: job
  undated: true
  because: a replication run that stops between two disks leaves only one of them updated

# A job without a common snapshot keeps logging that error, so a failure after days without it has another cause.
- causes: replication_divergence
  effects: replication_failure
  cause_rules: no-common
  effect_rules: job-failed
  shared: guest
  within: 1d
  logged_late: 30s
  because: incremental replication needs a snapshot that source and target have in common

- causes: replication_failure
  effects: task_failure
  cause_rules: target-key
  effect_rules: migration-failed
  shared: line
  within: 15m
  after_recovery: 15m
  logged_late: 15m
  only_related: true
  because: replication and migration reach their target over the same SSH connection

- causes: task_failure
  effects: ha_failure
  cause_rules: migration-failed
  effect_rules: migration-fails
  shared: guest
  within: 1m
  because: HA reports the result of the migration task that it started

- causes: task_failure
  effects: service_failure
  cause_rules: migration-failed
  effect_rules: guest-paused-by-migration
  shared: line
  within: 1m
  because: a VM stays paused on the target if its migration cannot resume it

# The status of a job is dated by its last successful run, which precedes the fault.
- causes: replication_divergence
  effects: replication_failure
  cause_rules: no-common
  effect_rules: [job-failing, replica-is]
  undated: true
  shared: guest
  within: 7d
  logged_late: 1d
  because: incremental replication needs a snapshot that source and target have in common

- causes: replication_divergence
  effects: replication_divergence
  cause_rules: no-common
  effect_rules: replica-diverged
  shared: job
  within: 7d
  undated: true
  only_related: true
  because: the job's error and the snapshot lists show the same missing common snapshot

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
  except_rules:
    [notification-, migration-met, guest-files, cfs-lock, lock-file, guest-start, container-start, guest-action]
  shared: same
  within: 1m
  after_recovery: 1m
  because: a reset or crash aborts running tasks and can leave their locks behind

- causes: [fencing, unclean_boot, kernel_crash]
  effects: service_failure
  effect_rules: broken-upgrade
  shared: same
  within: 1m
  logged_late: 1h
  because: a reset or crash interrupts a running package upgrade

- causes: [fencing, unclean_boot, kernel_crash, node_lost]
  effects: replication_failure
  effect_rules: [job-fail, transfer-broke, zsync]
  shared: other
  within: 1m
  because: replication fails while the node at the other end is down or unreachable

# The finding of a fence that only the peers report ends with its acknowledgment, while the node is still down.
- causes: fencing
  effects: replication_failure
  cause_rules: fenced-by-peers
  effect_rules: [job-fail, transfer-broke, zsync]
  shared: other
  within: 5m
  because: replication fails while the node at the other end is down or unreachable

# An SSH connection to a node that has just gone down can fail before corosync misses that node.
- causes: network_failure
  effects: replication_failure
  cause_rules: lost-on
  effect_rules: [job-failed, transfer-broke]
  shared: other
  within: 1m
  logged_late: 15s
  because: replication fails while the node at the other end is down or unreachable

- causes: storage_failure
  effects: [storage_failure, task_failure]
  cause_rules: destroyed-storage
  shared: line
  within: 30d
  because: nothing can use a storage that was destroyed

- causes: task_failure
  effects: task_failure
  cause_rules: [restore-erased, started-after-failed-restore]
  effect_rules: [task-failed, guest-start]
  shared: guest
  within: 1d
  only_related: true
  because: a restore deletes the disks of a guest before it reads the backup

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

- causes: stuck_lock
  effects: task_failure
  cause_rules: [lock-without, guest-locked]
  effect_rules: [guest-start, container-start, guest-action, migration-failed, backup-task-failed]
  shared: guest
  within: 5s
  logged_late: 5s
  because: a guest lock blocks other tasks for that guest

- causes: service_failure
  effects: service_failure
  cause_rules: services-blocked
  effect_rules: [base-service-failed, daemon-crashed, daemon-start-limit, daemon-reports, unit-in-bad-state, ordering-cycle]
  shared: unit
  within: 30d
  logged_late: 1m
  undated: true
  because: a service cannot start while something that it needs is broken

- causes: service_failure
  effects: [service_failure, ha_failure]
  cause_rules: services-blocked
  cause_units: pve-cluster
  effect_rules: [pmxcfs-not-running, pmxcfs-offline, proxy-without, pvestatd, scheduled-jobs, firewall-not, lrm-dead]
  shared: same
  within: 30d
  logged_late: 1m
  undated: true
  because: the Proxmox VE services cannot read their configuration without pmxcfs

- causes: service_failure
  effects: [service_failure, misconfiguration]
  cause_rules: services-blocked
  effect_rules: [perl-modules, package-missing, broken-upgrade, proxy-without, emergency-mode]
  shared: same
  within: 10m
  logged_late: 1d
  undated: true
  only_related: true
  because: the logs and the collected state show the same fault

- causes: storage_failure
  effects: stuck_lock
  effect_rules: lock-held
  shared: storage
  within: 7d
  after_recovery: 7d
  logged_late: 10m
  because: a backup keeps its guest locked while it waits for its storage

- causes: stuck_lock
  effects: [task_failure, stuck_lock]
  cause_rules: lock-held
  effect_rules: [task-failed, guest-start, container-start, guest-action, migration-failed, backup-task-failed, guest-locked, lock-file]
  shared: guest
  within: 5s
  logged_late: 15s
  because: a guest lock blocks other tasks for that guest

- causes: task_failure
  effects: stuck_lock
  cause_rules: [backup-, migration-]
  effect_rules: lock-held
  shared: line
  within: 30d
  after_recovery: 30d
  logged_late: 1d
  because: an aborted task can leave its lock on the guest

- causes: service_failure
  effects: stuck_lock
  cause_rules: guest-not-answering
  effect_rules: [lock-held, lock-without]
  shared: line
  within: 30d
  after_recovery: 30d
  because: a task that times out on QEMU can leave its lock on the guest

- causes: network_failure
  effects: [task_failure, network_failure]
  cause_rules: guest-ports
  effect_rules: [guest-start, guest-action, task-failed, guest-ports]
  shared: same
  within: 5s
  logged_late: 1m
  only_related: true
  because: a guest cannot start while its bridge is missing

- causes: network_failure
  effects: network_failure
  cause_rules: [no-route-out, corosync-address-missing]
  effect_rules: guests-without-network
  shared: same
  within: 10m
  undated: true
  only_related: true
  because: the node and its guests share one network configuration

- causes: network_failure
  effects: service_failure
  cause_rules: guest-traffic-not-forwarded
  effect_rules: web-clients-blocked
  shared: line
  within: 10m
  undated: true
  only_related: true
  because: one packet filter blocks both the guests and the node

- causes: service_failure
  effects: service_failure
  cause_rules: web-clients-were-blocked
  effect_rules: firewall-logger-not-reloaded
  shared: line
  within: 1m
  only_related: true
  because: the firewall reloads its logger after it has loaded the rules

- causes: service_failure
  effects: task_failure
  cause_rules: guest-down-for-backup
  effect_rules: guest-start-failed
  shared: guest
  while_it_lasts: true
  because: a backup locks its guest until it ends

- causes: service_failure
  effects: task_failure
  cause_rules: guest-down-for-backup
  effect_rules: [backup-task-aborted, guest-backup-failed]
  shared: guest
  within: 1m
  after_recovery: 1m
  only_related: true
  because: a backup that is stopped starts its guest again

- causes: service_failure
  effects: task_failure
  cause_rules: [services-blocked, guests-under-former-name]
  effect_rules: [guest-not-running, guest-start-failed]
  shared: guest
  within: 30d
  logged_late: 1m
  undated: true
  because: a node starts a guest only if its services work and find the guest's configuration

- causes: network_failure
  effects: [network_failure, quorum_loss, service_failure]
  cause_rules: corosync-address-missing
  effect_rules: [node-cut-off, lost-on-the-network, link-disconnected, corosync-finds-nobody, corosync-setup-failed, lost-quorum, start-without]
  shared: same
  within: 30d
  logged_late: 15s
  undated: true
  because: corosync cannot use a link whose address the node does not have

- causes: [network_failure, service_failure]
  effects: [network_failure, quorum_loss, service_failure, fencing, node_lost, ha_failure]
  cause_rules: [corosync-setup-broken, corosync-traffic-blocked]
  effect_rules: [node-cut-off, lost-on-the-network, link-disconnected, cluster-split, one-end-unknown, corosync-finds-nobody, corosync-crashed,
    corosync-exits, corosync-key, pmxcfs-without-corosync, lost-quorum, start-without, self-fence, cut-off-running, lrm-dead]
  shared: same
  within: 30d
  logged_late: 15s
  undated: true
  because: a node is a member of the cluster only while its corosync runs and reaches its peers

- causes: misconfiguration
  effects: [task_failure, replication_failure]
  cause_rules: node-closed-to-transfers
  effect_rules: [migration-failed, job-fail, target-key-unknown]
  shared: any
  within: 5m
  logged_late: 1m
  because: migration and replication reach their target through SSH, in the network that is set for them

# The obstacle cites the newest transfers whose target and error fit it.
- causes: misconfiguration
  effects: [task_failure, replication_failure]
  cause_rules: node-closed-to-transfers
  effect_rules: [migration-failed, job-failed, target-key-unknown]
  shared: line
  within: 30d
  because: migration and replication reach their target through SSH, in the network that is set for them

- causes: service_failure
  effects: service_failure
  cause_rules: perl-modules
  effect_rules: [reload-, daemon-start-limit, daemon-crashed]
  shared: same
  within: 10s
  logged_late: 2s
  only_related: true
  because: a daemon cannot start or reload while its Perl modules fail to compile

- causes: task_failure
  effects: task_failure
  cause_rules: backup-task-aborted
  effect_rules: [guest-backup, backup-broke]
  shared: same
  within: 1m
  logged_late: 1m
  because: the backup that is running fails when its job is stopped

- causes: service_failure
  effects: task_failure
  cause_rules: [daemon-, inactive-daemon, pmxcfs-, scheduled-jobs, services-]
  cause_units: [pvescheduler, pve-cluster]
  effect_rules: scheduled-backup
  shared: same
  within: 7d
  because: backup jobs start only while pvescheduler is running and can read them

- causes: task_failure
  effects: stuck_lock
  cause_rules: [backup-, guest-backup, migration-]
  shared: guest
  within: 10m
  after_recovery: 10m
  because: an aborted task can leave its lock on the guest

- causes: quorum_loss
  effects: [task_failure, replication_failure]
  except_rules: [quorum-forced, both-halves, quorate-apart, notification-, target-]
  shared: same
  because: tasks and jobs that write to /etc/pve fail without quorum

- causes: quorum_loss
  effects: task_failure
  cause_rules: lost-quorum
  effect_rules: guest-not-running
  shared: same
  while_it_lasts: true
  only_related: true
  because: a node that boots without quorum does not start its guests until quorum returns

- causes: quorum_loss
  effects: service_failure
  cause_rules: lost-quorum
  effect_rules: guest-process-ended
  shared: same
  while_it_lasts: true
  only_related: true
  because: a guest that stops on a node without quorum cannot be started until quorum returns

- causes: quorum_loss
  effects: ha_failure
  except_rules: [quorum-forced, both-halves, quorate-apart, recovered-without]
  shared: any
  because: HA cannot manage the guests of a node that has no quorum

- causes: quorum_loss
  effects: ha_failure
  effect_rules: recovered-without-fence
  except_rules: [quorum-forced, both-halves, quorate-apart]
  shared: other
  because: HA assumes that the watchdog has reset a node without quorum, and then recovers its guests

- causes: service_failure
  effects: ha_failure
  effect_rules: frozen-after-reboot
  shared: line
  logged_late: 1h
  because: HA unfreezes a guest only when the LRM of its node runs again

- causes: quorum_loss
  effects: ha_failure
  effect_rules: queued-without-quorum
  shared: same
  within: 1h
  undated: true
  only_related: true
  because: only a node with quorum can be the HA master

- causes: service_failure
  effects: storage_failure
  effect_rules: ceph-unhealthy
  shared: line
  within: 15m
  logged_late: 5s
  undated: true
  because: an OSD is down while its service is not running

- causes: hardware_error
  effects: service_failure
  cause_rules: [disk-errors, disk-vanished, disk-controller]
  effect_rules: [base-service-failed, daemon-start-limit]
  shared: same
  within: 1m
  because: a service, such as a Ceph OSD, can fail when a disk that it uses fails

- causes: ha_failure
  effects: ha_failure
  cause_rules: [lrm-restart-hangs, lrm-left-stopped]
  effect_rules: lrm-dead
  shared: same
  within: 1h
  only_related: true
  because: both concern the HA agent of one node

- causes: service_failure
  effects: ha_failure
  effect_rules: stuck-in-fence
  shared: line
  logged_late: 3m
  because: only a running HA master can complete a recovery

- causes: service_failure
  effects: ha_failure
  cause_rules: watchdog-not-available
  effect_rules: stuck-in-queue
  shared: any
  within: 1h
  undated: true
  because: a CRM cannot become the HA master without a working watchdog

- causes: ha_failure
  effects: ha_failure
  cause_rules: [start-fails, stop-fails]
  effect_rules: service-in-error
  shared: guest
  within: 5m
  because: HA puts a guest into the error state when it cannot start or stop it

- causes: quorum_loss
  effects: stuck_lock
  effect_rules: cfs-lock
  except_rules: [quorum-forced, both-halves, quorate-apart]
  shared: same
  because: a node cannot acquire a cluster lock without quorum

- causes: network_failure
  effects: [replication_failure, ha_failure]
  except_rules:
    [qdevice-, start-fails, stop-fails, watchdog-not-fed, moved-back, recovered-without, target-, copy-newer,
     moved-off, replication-state, corosync-unlisted, ring-missed, bond-member, lrm-]
  shared: any
  within: 1m
  because: HA and replication need a working network between the nodes

- causes: misconfiguration
  effects: service_failure
  cause_rules: corosync-configuration-refused
  effect_rules: [corosync-crashed, corosync-setup, corosync-exits]
  shared: same
  standing: true
  because: at its next start, corosync loads the configuration that it rejected while it was running

- causes: misconfiguration
  effects: network_failure
  cause_rules: [corosync-, knet-, links-share, token-, versions-differ]
  except_rules: corosync-beside
  shared: any
  standing: true
  because: the collected configuration makes this failure more likely, although the time at which it was set is unknown

# A missing redundant link does not explain why a configuration keeps a starting node out.
- causes: misconfiguration
  effects: [quorum_loss, fencing, near_miss]
  cause_rules: [one-corosync, links-share]
  except_rules: start-without
  shared: any
  standing: true
  because: the collected configuration makes this failure more likely, although the time at which it was set is unknown

- causes: misconfiguration
  effects: [quorum_loss, fencing, near_miss]
  cause_rules: [even-number, expected-votes, one-node, corosync-, knet-, token-, two-node, versions-differ]
  except_rules: corosync-beside
  shared: any
  standing: true
  because: the collected configuration makes this failure more likely, although the time at which it was set is unknown

# Other traffic can delay the packets of a running cluster. It explains no refused key or configuration.
- causes: misconfiguration
  effects: [network_failure, quorum_loss, fencing, near_miss]
  cause_rules: corosync-beside
  except_rules: [corosync-exits, corosync-key, corosync-packets-refused, corosync-setup, start-without]
  shared: any
  standing: true
  because: the collected configuration makes this failure more likely, although the time at which it was set is unknown

- causes: network_failure
  effects: quorum_loss
  cause_rules: corosync-packets-refused
  shared: same
  within: 1m
  logged_late: 15s
  because: nodes that reject each other's packets cannot form a cluster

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
  because: the collected configuration can prevent this guest from starting on some or all nodes

# The status of a job is dated by its last successful run, so it covers every failure that was logged since.
- causes: replication_failure
  effects: replication_failure
  cause_rules: job-failed
  effect_rules: job-failing-by-state
  shared: job
  within: 0s
  logged_late: 1d
  only_related: true
  because: the status of a job reports its last failed run

- causes: task_failure
  effects: task_failure
  cause_rules: guest-left-frozen
  effect_rules: backup-task-failed
  shared: guest
  within: 10m
  only_related: true
  because: one backup left the file systems frozen and failed
