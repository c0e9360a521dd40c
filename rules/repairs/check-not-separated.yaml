# The manual separates a node with `rm -r /etc/corosync/*`, and the logs may not reach back to its local mode.
id: check-not-separated
steps:
  - role: check
    unless: [local_nodes, is_only_member]
    text: Confirm that {node} should rejoin the cluster. Separating a node also deletes its files in /etc/corosync.
    expect: nobody has separated it, or has run `pmxcfs -l` there.
    otherwise: Stop until you have saved the directory /var/lib/pve-cluster on all nodes, because a rejoin discards the changes to /etc/pve on one side. If the separation is intended, finish it instead.
