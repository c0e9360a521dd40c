id: quorum-lost
title: Nodes lost quorum
rules: lost-quorum
facts: quorum
when: quorum_lost
sentences:
  - text:
      - "Between {quorum_lost.time} and {last_turn.time}, {nodes} lost quorum in turn[[, each with {loss.fields.votes} of {loss.fields.expected} votes ({loss.fields.needed} needed)]][[{reason}]]."
      - "{quorum_lost.at}, {nodes} lost quorum (the last at {last_loss.time})[[ with {loss.fields.votes} of {loss.fields.expected} votes ({loss.fields.needed} needed)]][[{reason}]]."
      - "{quorum_lost.at}, {nodes} lost quorum with {loss.fields.votes} of {loss.fields.expected} votes ({loss.fields.needed} needed)[[{reason}]]."
      - "{quorum_lost.at}, {nodes} lost quorum[[{reason}]]."
    link: lost quorum
    topic: failure
  - text: "Without quorum, /etc/pve is read-only, so guests cannot be started, changed or migrated."
    when: is_main
    covers: [etc-pve-read-only, lrm-status-blocked]
    topic: explanation
  - text: "HA was disarmed, and it does not fence nodes in that state."
    when: is_disarmed
    topic: explanation
examples:
  - name: one of three nodes is alone
    base: three-nodes
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 3 has no active links
        Mar 14 02:13:09 alpha corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect:
      says:
        - "At 02:13:14, alpha lost quorum with 1 of 3 votes (2 needed)"
        - "/etc/pve is read-only"
      never: [disarmed]
  - name: two nodes lose quorum in the same second
    base: three-nodes
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:08 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:08 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:08 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:08 beta corosync[1532]:   [KNET  ] host: host: 1 has no active links
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Members[1]: 2
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect:
      says: ["At 02:13:14, alpha and beta"]
  - name: two nodes lose quorum seconds apart
    base: three-nodes
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:08 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:08 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:08 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:08 beta corosync[1532]:   [KNET  ] host: host: 1 has no active links
        Mar 14 02:13:21 beta corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:21 beta corosync[1532]:   [QUORUM] Members[1]: 2
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect:
      says: ["At 02:13:14, alpha and beta lost quorum (the last at 02:13:21)"]
  - name: two nodes lose quorum in turn
    base: three-nodes
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:08 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:08 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        Mar 14 02:13:38 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up
        Mar 14 02:13:40 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:40 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
        Mar 14 02:13:49 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:49 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
        Mar 14 02:14:28 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up
      beta: |
        Mar 14 02:00:21 beta corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:08 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:08 beta corosync[1532]:   [KNET  ] host: host: 1 has no active links
        Mar 14 02:13:38 beta corosync[1532]:   [KNET  ] rx: host: 1 link: 0 is up
        Mar 14 02:13:49 beta corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:49 beta corosync[1532]:   [KNET  ] host: host: 1 has no active links
        Mar 14 02:13:55 beta corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:55 beta corosync[1532]:   [QUORUM] Members[1]: 2
        Mar 14 02:14:28 beta corosync[1532]:   [KNET  ] rx: host: 1 link: 0 is up
        Mar 14 02:14:30 beta corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:14:30 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect:
      says: ["Between 02:13:14 and 02:13:55", "each with 1 of 3 votes"]
      never: ["At 02:13:14, alpha and beta"]
