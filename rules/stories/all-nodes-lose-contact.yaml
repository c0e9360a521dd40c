id: all-nodes-lose-contact
title: All nodes lost their corosync connections at once
rules: cluster-split-completely
facts: corosync_link
when: contact_lost
unless: because
sentences:
  - role: trigger
    text:
      - {text: "{contact_lost.at}, {nodes} lost contact on their only corosync link[[ ({interface})]].", when: only_link}
      - "{contact_lost.at}, {nodes} lost corosync connectivity to each other."
    link: [lost contact, lost corosync connectivity]
  - text: "Link {spare.fields.numbers} had already been down {spare.since}, so no other link could take over."
    unless: is_first # The hint of the rule then says this.
    at: contact_lost
  - text: "The simultaneous loss points to a shared switch, whose log is needed to confirm this."
    when: is_first
    unless: has_other_suspect
    replaces: [unknown]
    basis: likely
    topic: explanation
examples:
  - name: the link has the same interface on all nodes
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
      gamma: |
        Mar 14 02:00:21 gamma corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 gamma corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:07 gamma corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:07 gamma corosync[1532]:   [KNET  ] host: host: 1 has no active links
        Mar 14 02:13:07 gamma corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:07 gamma corosync[1532]:   [KNET  ] host: host: 2 has no active links
        Mar 14 02:13:09 gamma corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:14 gamma corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:14 gamma corosync[1532]:   [QUORUM] Members[1]: 3
        Mar 14 02:30:00 gamma CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/network/interfaces: |
        iface eno2 inet static
            address 192.0.2.11/24
      beta/etc/network/interfaces: |
        iface eno2 inet static
            address 192.0.2.12/24
      gamma/etc/network/interfaces: |
        iface eno2 inet static
            address 192.0.2.13/24
    expect:
      says:
        - "At 02:13:07, all 3 nodes lost contact on their only corosync link (eno2)."
        - "points to a shared switch"
      never: [Corosync has only one link]
  - name: the interface of one node says nothing about the others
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
      gamma: |
        Mar 14 02:00:21 gamma corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:00:25 gamma corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:07 gamma corosync[1532]:   [KNET  ] link: host: 1 link: 0 is down
        Mar 14 02:13:07 gamma corosync[1532]:   [KNET  ] host: host: 1 has no active links
        Mar 14 02:13:07 gamma corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:13:07 gamma corosync[1532]:   [KNET  ] host: host: 2 has no active links
        Mar 14 02:13:09 gamma corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:14 gamma corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:14 gamma corosync[1532]:   [QUORUM] Members[1]: 3
        Mar 14 02:30:00 gamma CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/network/interfaces: |
        iface eno2 inet static
            address 192.0.2.11/24
    expect:
      says:
        - "on their only corosync link."
      never: [eno2]
