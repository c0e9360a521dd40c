id: qdevice-lost
class: network_failure
check: "Lost QDevice connections"
impact: {harm: none}
component: qdevice
title: "{node} had no contact with the QDevice"
summary: "The connection from {node} to the QDevice failed[[ at least {lost.fields.repeated} times]].[[ The problem was detected at {lost.start}.]][[ Errors were still being logged {lost.duration} later, at {lost.end}.]][[ At collection, the connection to QDevice host {status.fields.server} was in the state “{status.fields.state}”.]]"
headline:
  says: "had no contact with the QDevice"
  since: "has had no contact with the QDevice"
  since_many: "have had no contact with the QDevice"
  now: "has no contact with the QDevice"
  now_many: "have no contact with the QDevice"
  reason: "the connection to the QDevice failed"
criticality: medium
severity_reason: "without the QDevice vote, the loss of one node can cost the cluster its quorum"
criticality_when:
  - {to: info, because: "only the first attempts after the start of corosync failed", when: {state: qdevice.lost, where: {at_start: "yes"}, on: same, between: [lost.start, lost.start]}}
confidence: 0.95
course: outage
intermittent: {repeated: {above: 1}}
per: node
merge: 30s
find:
  - {as: lost, state: qdevice.lost, on: same}
  - {as: status, snapshot: qdevice_status, on: same, pick: last, optional: true}
causes:
  - {name: network, cause: network, prior: 0.5, decided_by: "the uptime of the QDevice server and the network path to its TCP port 5403"}
  - {name: unknown, cause: unknown, prior: 0.0, decided_by: "the journal of corosync-qnetd on its host"}
diagnose:
  - text: "Check that {node} is connected to the QDevice"
    on: "{node}"
    command: "corosync-qdevice-tool -sv"
    where: {status.fields.state: ""}
    expect: "the output shows `State: Connected`. Otherwise, check the QDevice server and the network path to it."
    urgency: unprotected
  - text: "Check that {node} can reach QDevice host {status.fields.server}"
    on: "{node}"
    command: "ping -c 3 {status.fields.server}"
    where: {status.fields.state: [Connecting, Connect failed]}
    expect: "three replies. If they arrive, check corosync-qnetd on that host and the firewall for its port (5403 by default)."
    urgency: unprotected
avoid:
  - text: "Do not reboot a node while the QDevice is unreachable, because the remaining nodes may lose quorum"
    urgency: unprotected
fix:
  - text: "Start the QDevice server, or restore the network path to it (TCP port 5403)"
    aim: restore
    while: lasting
prevent:
  - text: "Monitor the connection to the QDevice, and check its vote before you shut down a node"
why: |
  The QDevice provides the tie-breaking vote in a cluster with an even number of nodes. Without it, the cluster
  tolerates fewer node failures.
not_to_confuse:
  - "Connection attempts while corosync is starting."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_corosync_external_vote_support
examples:
  - name: it tries again for minutes
    lines:
      alpha: |
        Mar 14 02:12:07 alpha corosync[1532]:   [VOTEQ ] lost contact with quorum device Qdevice
        Mar 14 02:12:52 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:13:02 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:13:12 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:13:22 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:13:32 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:13:42 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:13:52 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:14:02 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:14:12 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:14:22 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:14:32 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:14:42 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:14:52 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:15:02 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:15:12 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:15:22 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:15:32 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:15:42 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:15:52 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:16:02 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:16:12 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:16:22 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:16:32 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:16:42 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:16:52 alpha corosync-qdevice[1611]: Connect timeout
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: qnetd is gone
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:13:07 alpha corosync-qdevice[1611]: Server didn't send echo reply message on time
        Mar 14 02:13:08 alpha corosync[1532]:   [VOTEQ ] lost contact with quorum device Qdevice
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: no device
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[1532]:   [MAIN  ] Corosync Cluster Engine 3.1.7 starting up
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no corosync line
    lines:
      alpha: |
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
