# The key of a cluster is only random data, which its first node has generated (pve-cluster:src/PVE/API2/ClusterConfig.pm).
id: create-corosync-key
steps:
  - role: check
    text: Check that {node} is still the only member of its cluster, so that no other node has its key.
    on: "{node}"
    command: grep ring0_addr /etc/corosync/corosync.conf
    expect: one line.
    otherwise: Stop, and collect again from all nodes. A new key would not match theirs.
  - role: protect
    text: Keep what is left of the old key.
    on: "{node}"
    command: test ! -e /etc/corosync/authkey || cp -p --backup=numbered /etc/corosync/authkey /root/corosync-authkey
  - role: change
    text: Generate a new key.
    on: "{node}"
    command: corosync-keygen
