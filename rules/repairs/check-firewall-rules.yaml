id: check-firewall-rules
steps:
  - role: check
    text: Review the firewall rules of the datacenter and of each node. Keep a console open for the next step.
    on: "{any_node}"
    command: grep -s . /etc/pve/firewall/cluster.fw /etc/pve/nodes/*/host.fw
    expect: There are no rules, or they allow the ports 22 and 8006 from your network and, in a cluster, corosync between the nodes. By default, only the local network of the nodes has that access.
    otherwise: Correct them, because they could lock you out or cut off a node. Then repeat this check.
