id: node-loses-last-link
title: A node lost the last of its corosync links
rules: node-cut-off
when: spare
sentences:
  - role: trigger
    text: "{trouble.at}, {nodes} lost {nodes:its|their} last corosync link[[ (link {trouble.fields.numbers})]]."
    link: last corosync link
  - text: "Link {spare.fields.numbers} had already been down {spare.since}, so no other link could take over."
    unless: is_first # The hint of the rule then says this.
    at: trouble
  - text: "To determine the cause, check the NICs, cables, switch ports and VLANs of each corosync link of {nodes}."
    at: trouble
    topic: next_test
examples:
  - name: link 1 fails an hour after link 0
    base: three-nodes
    lines:
      alpha: |
        Mar 14 01:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 01:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 01:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 01:13:07 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 0 is down
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 1 is down
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 2 has no active links
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 3 link: 1 is down
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] host: host: 3 has no active links
        Mar 14 02:13:09 alpha corosync[1532]:   [TOTEM ] Token has not been received in 2737 ms
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] Members[1]: 1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect:
      says:
        - "At 02:13:07, alpha lost its last corosync link (link 1)."
        - "Link 0 had already been down since 01:13:07"
