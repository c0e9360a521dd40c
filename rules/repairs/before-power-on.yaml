# After an HA recovery, a job reverses and runs as soon as the old node is online
# (pve-guest-common:src/PVE/ReplicationState.pm). The logs may end before that recovery.
id: before-power-on
steps:
  - role: check
    when: may_be_overwritten
    text: Before the node[[ {returning_node}]] rejoins, check that no replication job can overwrite newer data on it.
    on: "{any_node}"
    command: pvesr list
    expect: "no guest that HA recovers from that node has an enabled job. A recovery reverses its direction."
    otherwise: >-
      Disable each such job with `pvesr disable`, and turn off HA failback and rebalancing. Enable them again
      only after you have saved the guest's disks on that node. Without quorum, stop pvescheduler on the other
      nodes until you can disable the jobs.
