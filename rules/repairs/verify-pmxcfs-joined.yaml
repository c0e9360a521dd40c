id: verify-pmxcfs-joined
steps:
  - role: verify
    text: Verify that pmxcfs has rejoined too.
    on: "{node}"
    command: timeout -k 5 10 grep quorate /etc/pve/.members
    expect: '`"quorate": 1` within a minute.'
    otherwise: >-
      If corosync has quorum, run `systemctl restart pve-cluster` on this node only, and verify again.
      An armed HA watchdog resets the node if that takes 60 seconds.
