id: corosync-unlisted-sender
class: network_failure
check: "Corosync packets from unlisted addresses"
component: cluster
title: "Corosync[[ on {node}]] rejected packets from {packet.fields.ip}, which was not in its running node list"
summary: "Corosync[[ on {node}]] rejected packets from {packet.fields.ip} because that address was not in its running node list.[[ The problem was detected at {packet.start}.]] The sender can be a member with a new address, a node that was removed, or a node of another cluster."
headline:
  subject: "Corosync[[ on {node}]]"
  says: "rejected packets from {packet.fields.ip}"
  since: "has been rejecting packets from {packet.fields.ip}"
  now: "is rejecting packets from {packet.fields.ip}"
  because: "the address was not in the running node list"
  reason: "corosync[[ on {elsewhere}]] rejected packets from the unlisted address {packet.fields.ip}"
criticality: medium
severity_reason: "a member whose packets are rejected cannot join the cluster over that link"
confidence: 0.97
course: outage
per: node
find:
  - as: packet
    threshold: {event: knet_packet_rejected, on: same}
    count: 5
    in_excerpt: 1
    within: 1m
    for_each: ip
diagnose:
  - text: "Check whether {packet.fields.ip} belongs to a cluster member, and compare corosync.conf with the addresses that corosync is using"
    on: "{node}"
    command: "grep -E 'name:|ring[0-9]_addr|config_version' /etc/corosync/corosync.conf; corosync-cfgtool -n"
    expect: "both list the same addresses. An address that only corosync.conf lists takes effect when corosync is restarted."
avoid:
  - text: "Do not restart corosync on several nodes at once, because nodes with active HA fence themselves without quorum"
fix:
  - text: "If {packet.fields.ip} is the new address of a member, check that corosync.conf lists it on every node, then restart corosync on one node at a time"
    aim: restore
    caution: "If HA is in use, first stop pve-ha-lrm on all nodes and then pve-ha-crm, so that no node is fenced."
    follows_check: true
  - text: "If {packet.fields.ip} belongs to a removed node or to another cluster, stop corosync on the removed node or correct the node list of that cluster"
    aim: restore
    follows_check: true
why: |
  Corosync accepts packets only from the addresses in its node list. A reload does not change the address of an
  existing link, so a running corosync rejects the new address of a member until it is restarted.
not_to_confuse:
  - "Single rejected packets, which a port scan can cause."
  - "Packets that cannot be decrypted. These indicate a different key, not an unlisted address."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_edit_corosync_conf
examples:
  - name: two members have new addresses
    lines:
      alpha: |
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Packet rejected from 192.0.2.52:5405
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Packet rejected from 2001:db8::53:5406
        Mar 14 02:13:08 alpha corosync[1532]:   [KNET  ] rx: Packet rejected from 192.0.2.52:5405
        Mar 14 02:13:08 alpha corosync[1532]:   [KNET  ] rx: Packet rejected from 2001:db8::53:5406
    expect: {fires: {nodes: [alpha], count: 2}}
  - name: a port scan
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Packet rejected from 198.51.100.9:41000
        Mar 14 02:13:08 alpha corosync[1532]:   [KNET  ] rx: Packet rejected from 198.51.100.9:41001
        Mar 14 02:13:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
