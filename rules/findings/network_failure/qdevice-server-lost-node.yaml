id: qdevice-server-lost-node
class: network_failure
check: "Client timeouts on the QDevice server"
component: qdevice
title: "The QDevice server disconnected client {client.fields.client}"
summary: "The QDevice server received nothing from {client.fields.client} for {client.fields.ms} ms and disconnected it[[ at {client.start}]]. That node has no QDevice vote until it reconnects."
headline:
  subject: "The QDevice server"
  says: "disconnected an unresponsive node"
criticality: low
severity_reason: "the node lacks the QDevice vote only until it reconnects"
confidence: 0.9
course: event
per: node
merge: 10m
find:
  - {as: client, event: qnetd_client_timeout, on: same}
diagnose:
  - text: "Check that each node is connected to the QDevice"
    on: "every node"
    command: "corosync-qdevice-tool -sv"
    expect: "the output shows `State: Connected`."
avoid: []
fix:
  - text: "Restore the network path to the QDevice server (TCP port 5403) for any node that is not connected"
    aim: restore
    follows_check: true
    while: lasting
why: |
  A node that is disconnected from the QDevice server cannot count the QDevice vote. The loss of another node can then
  cost it its quorum.
not_to_confuse:
  - "A clean node shutdown, which closes the connection without a timeout."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_corosync_external_vote_support
examples:
  - name: a node falls silent
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync-qnetd[655]: Client ::ffff:192.0.2.12:51022 doesn't sent any message during 20000ms. Disconnecting
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: nothing of it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
