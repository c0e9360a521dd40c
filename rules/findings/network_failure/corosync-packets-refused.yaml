id: corosync-packets-refused
class: network_failure
check: "Corosync packet authentication"
component: cluster
title: "Corosync[[ on {node}]] rejected packets that it could not authenticate"
summary: "Corosync[[ on {node}]] rejected packets[[ from {packet.fields.peer}]] that it could not authenticate or decrypt.[[ The problem was detected at {packet.start}.]] The sender likely uses a different key or different encryption settings."
headline:
  subject: "Corosync[[ on {node}]]"
  says: "rejected packets that it could not authenticate"
  since: "has been rejecting packets that it cannot authenticate"
  now: "is rejecting packets that it cannot authenticate"
  consequence: "The sender likely uses a different key."
  lead: "The sender likely uses a different key."
  reason: "corosync[[ on {elsewhere}]] rejected packets that failed authentication"
criticality: medium
severity_reason: "a node with a different key cannot join the cluster"
confidence: 0.85
course: outage
intermittent: true
per: node
merge: 1h
find:
  - {as: packet, event: corosync_auth_failure, on: same}
  - {as: unnamed, absence: {state: node.key_refused, on: any, between: [packet.start - 5s, packet.start + 5s]}, coverage: best_effort}
causes:
  - {name: configuration, cause: configuration, prior: 1.5, decided_by: "the checksum of /etc/corosync/authkey on all nodes"}
diagnose:
  - text: "Compare the corosync key and encryption settings of all nodes"
    on: "{node}"
    command: "openssl dgst -sha256 /etc/corosync/authkey && grep -A9 '^totem' /etc/corosync/corosync.conf"
    expect: "the checksum, `secauth` and `crypto_cipher` are the same on every node."
avoid: []
fix:
  - text: "Identify the sender of the rejected packets. Look for a node with an old key, a removed node that is running again, or a second cluster on the same network"
    aim: restore
why: |
  Corosync discards packets that fail authentication. A node with a different key cannot join the cluster.
not_to_confuse:
  - "A few rejected packets while the key or the encryption settings are being changed."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#pvecm_cluster_network
examples:
  - name: a removed node runs again
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] rx: Unable to decrypt packet from 192.0.2.14:5405 (size 1088)!
        Mar 14 02:13:09 alpha corosync[1532]:   [KNET  ] rx: Unable to decrypt packet from 192.0.2.14:5405 (size 1088)!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: packets come late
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
