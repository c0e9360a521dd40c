# advice/plan/command_effects.toml puts this before every command that can take an address away from corosync.
id: guard-cluster-link
cautions:
  - text: If the node has quorum in a cluster, keep its corosync addresses, and stop pve-ha-lrm and pve-ha-crm during the change. Otherwise, HA can reset it.
    when: is_membership_unknown
    unless: is_pending
steps:
  # A node that was outside the cluster may have rejoined since the collection.
  - role: check
    when: is_cluster_node
    unless: is_pending
    text: Check that the change cannot cut {node} off from the cluster, because active HA would then reset it.
    on: "{node}"
    command: corosync-cfgtool -s
    expect: the change affects neither the address nor the interfaces of a link that is `connected`.
    otherwise: If the change would remove that address, stop. For any other change, stop pve-ha-lrm and then pve-ha-crm, and start both once the cluster network is stable again. Then continue.
