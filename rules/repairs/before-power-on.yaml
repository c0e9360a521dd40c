# After an HA recovery, a job reverses and runs as soon as the old node is online
# (pve-guest-common:src/PVE/ReplicationState.pm). The logs may end before that recovery.
id: before-power-on
steps:
  - {include: guard-local-mode, when: local_nodes}
  - role: check
    when: may_be_overwritten
    unless: is_quorum_missing
    text: Check that no replication job can overwrite newer data[[ on {every_returning_node}]] after the rejoin.
    on: "{any_node}"
    command: pvesr list
    expect: "no guest that is recovered or moved from there has an enabled job, unless you have renamed its disks there."
    otherwise: Run `pvesr disable` for each, and turn off HA failback and rebalancing. Undo that once you have saved those disks. Wait until `pvesr status` on their nodes shows none as `SYNCING`, and then continue.
    changes: ["safe_to_rejoin {returning_node}"]
  - role: check
    when: [may_be_overwritten, is_quorum_missing]
    text: Before the nodes reconnect, check that no replication job can overwrite newer data on one of them.
    on: "{any_node}"
    command: pvesr list
    expect: "no guest that was recovered or moved from a separated node has an enabled job."
    otherwise: Run `pvesr disable` for each, and turn off HA failback and rebalancing. Undo that once you have saved the disks on that node. Without quorum, stop pvescheduler on the other nodes, and start it again once the jobs are disabled. Then continue.
