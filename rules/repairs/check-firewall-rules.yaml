id: check-firewall-rules
steps:
  - role: check
    text: Review the rules under Datacenter > Firewall and those of each node. Keep a console open for the next step.
    expect: they allow corosync between the nodes, and the ports 22 and 8006 from your network.
    otherwise: Correct them first, because they could lock you out or cut off a node.
