id: node-lost
title: A node dropped out, and its own log is missing
rules: [fenced-by-peers-word, vanished]
facts: lost_node
when: vanished
sentences:
  - role: trigger
    text:
      - {text: "{vanished.at}, {nodes} dropped out of the cluster{reason}.", when: cause}
      - "{vanished.at}, {nodes} dropped out of the cluster without announcing a shutdown."
    link: dropped out
  - text: "HA had to wait for the lock of {nodes} before it could recover guests."
    when: fence_confirmed
    link: wait for the lock
    topic: explanation
examples:
  - name: HA fences the node
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:13:20 beta pve-ha-crm[2061]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 02:14:10 beta pve-ha-crm[2061]: node 'alpha': state changed from 'unknown' => 'fence'
        Mar 14 02:15:20 beta pve-ha-crm[2061]: fencing: acknowledged - got agent lock for node 'alpha'
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect:
      says:
        - "At 02:13:14, alpha dropped out of the cluster"
        - "At 02:15:20, The HA manager confirmed the fencing of alpha"
      never: [watchdog]
  - name: without HA, nothing is fenced
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect:
      says:
        - "without announcing a shutdown"
      never: [fencing]
