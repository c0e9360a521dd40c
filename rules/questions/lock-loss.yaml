# Why did the node lose the lock that keeps its watchdog fed?
id: lock-loss
about: {as: end, state: node.ended, where: {manner: [unclean, open, unknown]}}
hypotheses:
  - name: network
    cause: network
    prior: -1.0
    for:
      - {weight: 4.1, because: "the node had corosync or NIC errors shortly before", state: node.network_trouble, on: same, where: {explained_by: ""}, between: [end.start - 10m, end.start]}
      - {weight: 3.5, because: "corosync kept losing messages or could not complete a membership while the node had quorum", state: node.lock_renewal, where: {mechanism: [membership_incomplete, retransmits, token_losses]}, on: same, between: [end.start, end.start]}
      - {weight: 0.9, because: "the node had lost its corosync links at the end of its log", state: node.lock_renewal, where: {mechanism: no_links}, on: same, between: [end.start, end.start]}
      - {weight: 0.9, because: "the node had no quorum shortly before", state: node.inquorate, where: {opened_by: {not: start}}, on: same, between: [end.start - 5m, end.start]}
      - {weight: 2.5, because: "the membership changed and the HA manager had been waiting for quorum just before", all: [{event: crm_status_changed, where: {from: wait_for_quorum}, on: same, between: [end.start - 2m, end.start]}, {event: [totem_membership_changed, corosync_sync_members], on: same, between: [end.start - 2m, end.start]}, {absence: {state: node.inquorate, on: same, between: [end.start - 5m, end.start]}, coverage: best_effort}]}
      - {weight: 2.0, because: "at least one other node lost corosync connectivity and quorum shortly before", state: node.network_trouble, on: other, where: {explained_by: "", quorum: lost, own_log: {not: "no"}}, between: [end.start - 3m, end.start]}
      - {weight: 3.0, because: "the recorder saw the network path to the other nodes fail", state: recorded.path, where: {roles: {has: peer}}, on: same, between: [end.start - 60s, end.start]}
      - {weight: 2.0, because: "a NIC of the node lost its link or hung", event: [nic_link_down, bond_slave_down, bond_all_slaves_down, nic_tx_hang], where: {state: {not: up}}, on: same, between: [end.start - 5m, end.start]}
      - weight: 1.5
        stated: true
        because: "the node logged the loss of its links, the loss of quorum and the expiry of its watchdog in that order"
        all:
          - {state: node.network_trouble, where: {explained_by: "", own_log: "yes", one_sided: "no", redundancy: lost}, on: same, between: [end.start - 2m, end.start]}
          - {state: node.lock_renewal, where: {mechanism: no_quorum}, on: same, between: [end.start, end.start]}
          - {event: watchdog_expired, on: same, between: [end.start - 30s, end.start + 1s]}
          - {absence: {state: node.paused, on: same, between: [end.start - 3m, end.start]}, coverage: best_effort}
    against:
      - {weight: 2.0, disproves: false, because: "the node's metrics show that its memory was nearly exhausted, and a stalled node appears disconnected", state: node.burdened, where: {how: memory}, on: same, between: [end.start - 30m, end.end]}
      - {weight: 2.5, disproves: false, because: "the node's metrics show an overload, and a stalled node appears disconnected", state: node.burdened, where: {how: [io, cpu]}, on: same, between: [end.start - 2m, end.start]}
      - {weight: 4.0, disproves: false, because: "corosync was not running on the node", state: node.lock_renewal, where: {mechanism: corosync_down}, on: same, between: [end.start, end.start]}
      - {weight: 2.0, because: "a service of the node had stopped or crashed shortly before", state: service.down, on: same, where: {ended: [crash, clean]}, between: [end.start - 5m, end.start]}
      - {weight: 2.5, because: "another node went down at that time, as its BMC recorded", state: node.bmc_record, where: {what: [power_lost, power_cycled, power_button, reset, os_stop, hardware, thermal]}, on: other, between: [end.start - 3m, end.start - 30s]}
      - {weight: 3.0, disproves: false, because: "quorum depended on a node whose log of that time is missing, and that node may have gone down", all: [{state: node.votes_lost, where: {how: unknown, faults: several}, on: same, between: [end.start - 20s, end.start]}, {state: node.lock_renewal, where: {mechanism: [no_quorum, stalled_then_no_quorum]}, on: same, between: [end.start, end.start]}]}
      - {weight: 5.0, because: "corosync on the node logged no error, as it would have after a network failure", state: node.lock_renewal, where: {mechanism: corosync_silent}, on: same, between: [end.start, end.start]}
    excluded_by:
      - {because: "the packets of the node arrived but could not be decrypted", state: node.key_refused, on: same, between: [end.start - 3m, end.start]}
      - {because: "corosync logged no link, token or quorum loss when the watchdog updates stopped", state: node.lock_renewal, where: {network: sound}, on: same, between: [end.start, end.start]}
      - {because: "the node lost quorum when other nodes went down or left the cluster cleanly", all: [{state: node.votes_lost, where: {how: [down, planned]}, on: same, between: [end.start - 20s, end.start]}, {state: node.lock_renewal, where: {mechanism: [no_quorum, stalled_then_no_quorum]}, on: same, between: [end.start, end.start]}]}
    decided_by: "the switch logs and port counters, and `ip -s link` and `ethtool -S` for the cluster NICs of all nodes"
  - name: others-down
    cause: others_down
    prior: -2.0
    for:
      - {weight: 5.0, because: "the node lost quorum when another node went down, according to that node's BMC", all: [{state: node.inquorate, on: same, between: [end.start - 3m, end.start - 30s]}, {state: node.bmc_record, where: {what: [power_lost, power_cycled, power_button, reset, os_stop, hardware, thermal]}, on: other, between: [end.start - 3m, end.start - 30s]}]}
      - {weight: 7.0, stated: true, because: "the node lost quorum when other nodes went down or left the cluster cleanly", all: [{state: node.votes_lost, where: {how: [down, planned]}, on: same, between: [end.start - 20s, end.start]}, {state: node.lock_renewal, where: {mechanism: [no_quorum, stalled_then_no_quorum]}, on: same, between: [end.start, end.start]}]}
      - {weight: 3.0, because: "one vote was already missing when the node lost contact with another node", all: [{state: node.votes_lost, where: {how: unknown, faults: several}, on: same, between: [end.start - 20s, end.start]}, {state: node.lock_renewal, where: {mechanism: [no_quorum, stalled_then_no_quorum]}, on: same, between: [end.start, end.start]}]}
      - {weight: 5.5, because: "all lost peers may have gone down together, because nothing shows that one of them kept running", state: node.network_trouble, where: {peer_may_be_down: all}, on: same, between: [end.start - 2m, end.start]}
    decided_by: "the logs of the node that went down first, and the votes of each node (`pvecm status`)"
  - name: storage-stall
    cause: storage_stall
    prior: -1.5
    for:
      - {weight: 3.0, because: "processes hung in the kernel or storage reported errors shortly before", event: [hung_task, zfs_pool_suspended, zfs_deadman, disk_io_error, filesystem_readonly, zfs_panic], on: same, between: [end.start - 10m, end.start]}
      - {weight: 7.5, because: "the node's metrics show that it was waiting for its disks at that time", state: node.burdened, where: {how: io}, on: same, between: [end.start - 2m, end.start]}
      - {weight: 1.5, because: "disk writes hung while links and quorum were sound", state: node.lock_renewal, where: {mechanism: disk_stalled}, on: same, between: [end.start, end.start]}
      - {weight: 1.0, because: "the LRM could not write its status or its loop took too long shortly before", event: [lrm_status_write_failed, ha_loop_too_long, ha_cluster_fs_unavailable], on: same, between: [end.start - 5m, end.start]}
    against:
      - {weight: 2.5, because: "the node lost quorum, which stalled storage does not usually cause", state: node.inquorate, where: {opened_by: {not: start}}, on: same, between: [end.start - 5m, end.start]}
    decided_by: "`zpool status`, `smartctl -a` for the root disks, and their latency history"
  - name: starved-host
    cause: starved_host
    prior: -1.5
    for:
      - {weight: 3.0, because: "corosync was not scheduled for a time", state: node.paused, on: same, between: [end.start - 5m, end.start]}
      - {weight: 6.5, because: "the node's metrics show a load far above its number of CPUs at that time", state: node.burdened, where: {how: cpu}, on: same, between: [end.start - 2m, end.start]}
      - {weight: 3.0, because: "the kernel reported a lockup or a stall", event: [soft_lockup, hard_lockup, rcu_stall], on: same, between: [end.start - 10m, end.start]}
    decided_by: "the node's load and memory graphs for the preceding minutes"
  - name: daemon-crash
    cause: daemon_crash
    prior: -1.5
    for:
      - {weight: 4.0, because: "a service on the node crashed shortly before", state: service.down, on: same, where: {ended: crash}, between: [end.start - 5m, end.start]}
      - {weight: 4.0, stated: true, because: "a watchdog client died without closing its watchdog", event: watchdog_client_died, on: same, between: [end.start - 3m, end.end]}
      - {weight: 6.0, stated: true, because: "pmxcfs was not running", state: node.lock_renewal, where: {mechanism: pmxcfs_dead}, on: same, between: [end.start, end.start]}
      - {weight: 2.0, because: "systemd reported a failed service", event: service_failed, on: same, between: [end.start - 5m, end.start]}
    decided_by: "the output of `coredumpctl list`"
  - name: service-hang
    cause: service_hang
    prior: -5.0
    for:
      - {weight: 7.5, because: "the watchdog updates stopped without any lock, link or quorum error", state: node.lock_renewal, where: {mechanism: daemon_silent}, on: same, between: [end.start, end.start]}
      - {weight: 7.5, because: "the other nodes lost the node while it was running, and its own corosync logged nothing", state: node.lock_renewal, where: {mechanism: corosync_silent}, on: same, between: [end.start, end.start]}
    against:
      - {weight: 3.5, disproves: false, because: "the node logged another fault that can stall its services", any: [{event: [zfs_pool_suspended, zfs_deadman, disk_io_error, filesystem_readonly, zfs_panic, soft_lockup, hard_lockup, rcu_stall, oom_kill, pmxcfs_db_error, clock_stepped, clock_jump], on: same, between: [end.start - 3m, end.start]}, {state: [node.paused, clock.stepped], on: same, between: [end.start - 3m, end.start]}, {state: node.burdened, where: {how: memory}, on: same, between: [end.start - 30m, end.end]}]}
    decided_by: "the node's load, memory and disk latency history, and whether anything stopped or traced pmxcfs, corosync or the HA services"
  - name: lock-taken
    cause: lock_taken
    prior: -5.0
    for:
      - {weight: 10.0, stated: true, because: "another node had acquired the lock of this node", state: node.lock_renewal, where: {mechanism: lock_taken}, on: same, between: [end.start, end.start]}
      - {weight: 5.0, because: "pmxcfs refused to renew the lock although the node had quorum", state: node.lock_renewal, where: {mechanism: lock_refused}, on: same, between: [end.start, end.start]}
      - {weight: 2.5, because: "the node had been running apart from the cluster with forced quorum", all: [{state: node.quorum_forced, on: same, between: [end.start - 2m, end.start]}, {state: node.lock_renewal, where: {mechanism: [lock_taken, lock_refused]}, on: same, between: [end.start, end.start]}]}
    decided_by: "the log of pve-ha-crm on the other nodes"
  - name: blocked-cluster-fs
    cause: daemon_crash
    prior: -1.5
    for:
      - {weight: 3.5, because: "pmxcfs could not send its cluster messages", event: [pmxcfs_cpg_failed, pmxcfs_cpg_retry], on: same, between: [end.start - 3m, end.start]}
      - {weight: 0.5, because: "the cluster membership had changed just before", event: totem_membership_changed, on: same, between: [end.start - 3m, end.start]}
    against:
      - {weight: 3.5, because: "quorum was lost, which alone blocks pmxcfs", any: [{state: node.inquorate, on: same, between: [end.start - 5m, end.start]}, {event: crm_status_changed, where: {from: wait_for_quorum}, on: same, between: [end.start - 2m, end.start]}]}
      - {weight: 3.5, because: "corosync was down in the preceding minutes, and pmxcfs depends on it", state: service.down, on: same, where: {unit: corosync, ended: [crash, clean]}, between: [end.start - 5m, end.start]}
    asks_for: node_log
    decided_by: "the pve-cluster journal and the corosync version on all nodes (3.1.5-pve2 and 3.1.10-pve3 fix such hangs)"
  - name: slow-membership
    cause: configuration
    prior: -2.0
    for:
      - {weight: 5.0, because: "the token and consensus timeouts are so long that healthy nodes can miss their lock renewal", event: totem_token_lost, where: {token_ms: {above: 15000}}, on: any, between: [end.start - 3m, end.start]}
    decided_by: "totem.token and totem.token_coefficient in corosync.conf, and the number of nodes"
  - name: out-of-memory
    cause: out_of_memory
    prior: -2.0
    for:
      - {weight: 8.5, because: "the node's metrics show that its memory was nearly exhausted beforehand", state: node.burdened, where: {how: memory}, on: same, between: [end.start - 30m, end.end]}
      - {weight: 4.0, because: "the OOM killer terminated a cluster daemon", event: oom_kill, where: {comm: [corosync, pmxcfs, pve-ha-lrm, pve-ha-crm, watchdog-mux]}, on: same, between: [end.start - 5m, end.start]}
    asks_for: node_log
    decided_by: "the kernel log of the preceding minutes"
  - name: full-disk
    cause: disk_full
    prior: -1.5
    for:
      - {weight: 5.5, stated: true, because: "pmxcfs had no free space for its database, which prevents lock renewal", event: pmxcfs_db_error, where: {error: {contains: full}}, on: same, between: [end.start - 3m, end.start]}
    decided_by: "the monitoring history of free space on the root file system"
  - name: clock-step
    cause: clock_step
    prior: -2.0
    for:
      - {weight: 3.0, because: "the clock was stepped, and watchdog-mux uses the wall clock", event: [clock_stepped, clock_jump], on: same, between: [end.start - 3m, end.start]}
      - {weight: 4.0, because: "the clock was stepped forward by more than 50 seconds, which can be enough to expire the watchdog", event: clock_stepped, where: {seconds: {above: 50}}, on: same, between: [end.start - 3m, end.start]}
      - {weight: 7.0, stated: true, because: "the clock was manually set forward by more than 50 seconds, which can be enough to expire the watchdog", state: clock.stepped, where: {shown_by: typed, seconds: {above: 50}}, on: same, between: [end.start - 3m, end.start]}
    asks_for: node_log
    decided_by: "the log of chrony or systemd-timesyncd"
  - name: operator
    cause: operator
    prior: -2.0
    for:
      # A stop that was over before the last update of the watchdog did not make it expire.
      - {weight: 4.0, because: "corosync was stopped cleanly shortly before, and stayed stopped", state: service.down, on: same, where: {unit: corosync, ended: clean}, min: 30s, between: [end.start - 60s, end.start]}
      - weight: 3.0
        stated: true
        because: "the node logged the stop of corosync, the loss of its HA lock and the expiry of its watchdog in that order"
        all:
          - {state: service.down, where: {unit: corosync, ended: clean}, on: same, min: 30s, between: [end.start - 60s, end.start]}
          - {state: node.lock_renewal, where: {mechanism: corosync_down}, on: same, between: [end.start, end.start]}
          - {event: ha_lock_lost, on: same, between: [end.start - 90s, end.start]}
          - {event: watchdog_expired, on: same, between: [end.start - 30s, end.start + 1s]}
    excluded_by:
      - {because: "corosync was running again, but its key did not match", state: node.key_refused, on: same, between: [end.start - 3m, end.start]}
    decided_by: "the shell history and the task log of the node"
  - name: wrong-key
    cause: corosync_key
    prior: -6.0
    for:
      - {weight: 11.0, stated: true, because: "the corosync key or cipher of the node differed from that of its peers", state: node.key_refused, on: same, between: [end.start - 3m, end.start]}
    decided_by: "the checksum of /etc/corosync/authkey on all nodes"
  - name: broken-setup
    cause: corosync_setup
    prior: -9.0
    for:
      - {weight: 18.0, stated: true, because: "the corosync unit, configuration or key of the node kept it out of the cluster", state: node.unfit_to_join, on: same, between: [end.start - 3m, end.start]}
    decided_by: "the files in /etc/corosync on all nodes"
  - name: unknown
    cause: unknown
    prior: 0.0
    asks_for: node_log
    decided_by: "the node's journal up to its last line (`journalctl -b -1`)"
