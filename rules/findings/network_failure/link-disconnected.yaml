id: link-disconnected
class: network_failure
check: "Disconnected corosync links"
component: cluster
title: "At least one corosync link on {node} was disconnected"
summary: "The output of `corosync-cfgtool`[[ on {node}]] shows at least one link to another node as disconnected. That output does not show when the link was lost, or whether the link or the other node failed."
headline:
  says: "had at least one disconnected corosync link"
  now: "has at least one disconnected corosync link"
  now_many: "have disconnected corosync links"
  reason: "a corosync link[[ of {elsewhere}]] was disconnected"
criticality: high
severity_reason: "a node is unreachable, or reachable with less redundancy"
confidence: 0.95
course: outage
per: node
merge: 1d
find:
  - {as: links, snapshot: link_status, rows: {connected: "no", enabled: {not: "no"}}, on: same}
  - {as: stopped, absence: {any: [{state: service.down, where: {unit: corosync, ended: clean}, on: other, between: [links.start, links.end]}, {state: [node.ended, node.unreachable], where: {manner: clean}, on: other, between: [links.start, links.end]}]}, coverage: best_effort}
  - {as: logged, absence: {event: knet_link_down, on: any, between: [links.start - 1d, links.end]}, coverage: best_effort}
diagnose:
  - text: "Check the corosync links on each node"
    on: "every node"
    command: "corosync-cfgtool -n"
    expect: "every link shows `connected`. If all links to one node are down, that node is down or isolated. If one link is down to all nodes, its network has failed."
avoid:
  - text: "Do not restart corosync until you have checked the links on the other nodes"
fix:
  - text: "Start the node that is down, or fix the NIC, cable, switch port or VLAN of the disconnected link"
    aim: restore
    caution: "If HA has recovered a replicated guest from a missing node, disable its replication job first. Otherwise, the job overwrites the newer data on that node."
    acts: ["reconnect nodes"]
    while: lasting
why: |
  A node with one remaining corosync link has no redundancy. A node with no connected link is isolated from the cluster.
not_to_confuse:
  - "The `localhost` entry, which is the node itself."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_redundancy
examples:
  - name: a peer is missing on a link
    files:
      alpha/corosync-cfgtool.txt: |
        Local node ID 1, transport knet
        LINK ID 0 udp
        	addr	= 192.0.2.11
        	status:
        		nodeid:          1:	localhost
        		nodeid:          2:	connected
        		nodeid:          3:	disconnected
    expect: {fires: true}
  - name: all are connected
    files:
      alpha/corosync-cfgtool.txt: |
        Local node ID 1, transport knet
        LINK ID 0 udp
        	addr	= 192.0.2.11
        	status:
        		nodeid:          1:	localhost
        		nodeid:          2:	connected
    expect: {fires: false}
  - name: the log tells when the link went down, which says more
    lines:
      alpha: |
        Mar 14 02:00:25 alpha corosync[1411]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:12:00 alpha corosync[1411]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/20260314T022000Z-corosync-cfgtool.txt: |
        Local node ID 1, transport knet
        LINK ID 0 udp
        	addr	= 192.0.2.11
        	status:
        		nodeid:          1:	localhost
        		nodeid:          2:	disconnected
    expect: {fires: false}
  - name: the other node's corosync was stopped on purpose
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:12:00 beta corosync[1532]:   [CFG   ] Node 2 was shut down by sysadmin
        Mar 14 02:12:01 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine exiting normally
        Mar 14 02:40:00 beta CRON[2201]: (root) CMD (true)
      alpha: |
        Mar 14 02:00:25 alpha corosync[1411]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/20260314T022000Z-corosync-cfgtool.txt: |
        Local node ID 1, transport knet
        LINK ID 0 udp
        	addr	= 192.0.2.11
        	status:
        		nodeid:          1:	localhost
        		nodeid:          2:	disconnected
    expect: {fires: false}
  - name: no status of the links
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
