# What kept an armed node from renewing its lock for so long, although it recovered?
id: lock-held-up
about: {as: close, state: [node.watchdog_expiring, ha.lost_agent_lock]}
hypotheses:
  - name: network
    cause: network
    prior: 0.0
    # A loss of quorum follows from the same corosync errors, so together they make the cause likely, not confirmed.
    for:
      - {weight: 2.5, because: "the node had corosync or NIC errors at that time", state: node.network_trouble, where: {explained_by: ""}, on: same, between: [close.start - 2m, close.end]}
      - {weight: 0.5, because: "the node also had no quorum", all: [{state: node.inquorate, on: same, between: [close.start - 2m, close.end]}, {state: node.network_trouble, where: {explained_by: ""}, on: same, between: [close.start - 2m, close.end]}]}
    decided_by: "the switch logs for that time"
  - name: storage-stall
    cause: storage_stall
    prior: -0.5
    for:
      - {weight: 3.0, because: "tasks hung, storage failed, or the HA loop took too long", event: [hung_task, disk_io_error, zfs_pool_suspended, ha_loop_too_long], on: same, between: [close.start - 5m, close.end]}
    asks_for: node_log
    decided_by: "the kernel log for the preceding minutes"
  - name: starved-host
    cause: starved_host
    prior: -0.5
    for:
      - {weight: 3.0, because: "corosync or the kernel reported that the node stalled", event: [corosync_sched_miss, totem_process_pause, soft_lockup, rcu_stall], on: same, between: [close.start - 5m, close.end]}
    decided_by: "the load and memory history of the node"
  - name: unknown
    cause: unknown
    prior: 0.5
    asks_for: node_log
    decided_by: "the journal for the preceding two minutes"
