id: corosync-finds-nobody
class: network_failure
check: "Corosync cluster formation"
component: cluster
title: "Corosync[[ on {node}]] could not form a cluster"
summary: "Corosync[[ on {node}]] reported[[ at {alone.start}]] that it could not form a cluster. The usual causes are a firewall, traffic that passes in only one direction, or a different authentication key."
headline:
  says: "could not form a cluster"
  since: "has been unable to form a cluster"
  now: "cannot form a cluster"
  reason: "corosync[[ on {elsewhere}]] could not form a cluster"
criticality: high
severity_reason: "a node without a cluster membership has no quorum"
confidence: 0.9
course: outage
per: node
merge: 10m
find:
  - {as: alone, event: totem_cannot_form_cluster, on: same}
diagnose:
  - text: "Check the corosync links on {node}"
    on: "{node}"
    command: "corosync-cfgtool -n"
    expect: "every link shows `connected`. Any other state means the fault persists."
  - text: "Check whether the firewall is enabled on {node}"
    on: "{node}"
    command: "pve-firewall status"
avoid:
  - text: "Do not restart corosync on the other nodes, because they could lose quorum"
fix:
  - text: "Allow UDP ports 5405 to 5412 in both directions between all nodes, on every corosync link"
    aim: restore
    while: lasting
why: |
  Corosync logs this message after repeated attempts to form a membership have failed. A node without a membership has
  no quorum, and its /etc/pve is read-only.
not_to_confuse:
  - "The first node to start after a full cluster shutdown, which waits for the other nodes."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network
examples:
  - name: nothing comes through
    lines:
      alpha: |
        Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Totem is unable to form a cluster because of an operating system or network fault (reason: totem is continuously in gather state). The most common cause of this message is that the local firewall is configured improperly.
    expect: {fires: {nodes: [alpha]}}
  - name: a late token
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
