# Every repair that falls back to a backup includes this, unless it has steps for the replica.
id: mind-replica
cautions:
  - when: replica_nodes
    text: >-
      {guest} has a replica on {replica_nodes}, which can be newer than any backup. Compare their ages before you restore a backup,
      and use the newer one. Until then, do not delete the replication job or give the guest a new disk, because that can destroy the replica.
