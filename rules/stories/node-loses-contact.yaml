id: node-loses-contact
title: A node lost its only corosync link
rules: node-cut-off
facts: corosync_link
when: [contact_lost, only_link]
unless: spare
sentences:
  - role: trigger
    text: "{contact_lost.at}, {nodes} lost contact on {nodes:its|their} only corosync link[[ ({interface})]][[{reason}]]."
    link: lost contact
    cite: [contact_lost, only_link]
examples:
  - name: the network configuration names the interface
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
    files:
      alpha/etc/network/interfaces: |
        iface eno2 inet static
            address 192.0.2.11/24
    expect:
      says:
        - "At 02:13:07, alpha lost contact on its only corosync link (eno2)."
      never: [shared switch, Corosync has only one link]
