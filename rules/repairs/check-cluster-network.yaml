# A link that flaps is `connected` most of the time, so only the journal shows it.
id: check-cluster-network
steps:
  - role: check
    text: Check that the cluster network is stable, because active HA resets a node that loses quorum.
    on: "{node}"
    command: corosync-cfgtool -n; journalctl -u corosync --since=-6h --no-pager | grep -E 'is down|non-primary|Token has not' | tail
    allow: {time: it shows the state of the network now}
    expect: every other running node is listed, and each link shows `connected`. Any log lines are from before you fixed their cause.
    otherwise: Stop until the cluster network is stable. Only HA has to wait, so you can start other services in the meantime.
