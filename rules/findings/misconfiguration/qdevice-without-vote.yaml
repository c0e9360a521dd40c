id: qdevice-without-vote
class: misconfiguration
title: "The QDevice does not vote for {node}"
summary: "`pvecm status`[[ on {node}]] shows the QDevice as registered but not voting (NV). Without its vote, the loss of a node can cost the cluster its quorum.[[ At collection, the connection to QDevice host {status.fields.server} was in the state “{status.fields.state}”.]]"
check:
  name: "QDevice vote for the local node in pvecm status"
  denied_by_classes: [quorum_loss, network_failure]
  second_input: {kind: quorum_status, name: "output of `pvecm status`"}
predicts: no_quorum
component: qdevice
course: fault
headline:
  subject: "The QDevice"
  says: "cast no vote[[ (corosync-{server.fields.server} is not running)]]"
  since: "has cast no vote[[ (corosync-{server.fields.server} is not running)]]"
  now: "casts no vote[[ (corosync-{server.fields.server} is not running)]]"
  consequence: "The loss of one more node can cost the cluster its quorum."
  reason: "the QDevice cast no vote[[ for {elsewhere}]]"
proof: [risk, server]
criticality: medium
severity_reason: "the cluster tolerates fewer node failures without the QDevice's vote"
confidence: 0.95
per: node
find:
  - {as: risk, state: config.votes, where: {what: silent_qdevice}, on: same}
  - {as: server, event: qnetd_not_running, on: any, optional: true}
  - {as: status, snapshot: qdevice_status, on: same, pick: last, optional: true}
diagnose:
  - text: "Check that {node} can reach the QDevice host"
    on: "{node}"
    command: "corosync-qdevice-tool -sv"
    where: {status.fields.state: ""}
    expect: "the output shows `State: Connected` and `(cast vote)`. Otherwise, check the QDevice host and the network path to its port 5403."
  - text: "Check that {node} can reach QDevice host {status.fields.server}"
    on: "{node}"
    command: "ping -c 3 {status.fields.server}"
    where: {status.fields.state: [Connecting, Connect failed]}
    expect: "three replies. If they arrive, check corosync-qnetd on that host and the firewall for its port (5403 by default)."
avoid:
  - text: "Do not reboot a node while the QDevice is not voting, because the remaining nodes may lose quorum"
fix:
  - text: "Restore the QDevice host or the network path to it, and start corosync-qnetd there if it is stopped"
    aim: prevent
why: |
  The QDevice breaks the tie in a cluster with an even number of nodes. Without its vote, the cluster loses quorum when
  half of the nodes fail.
not_to_confuse:
  - "The flags `A,V`, which mark a voting QDevice, and `NR`, which marks one that is not registered on the node."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_corosync_external_vote_support
examples:
  - name: the device gives no vote
    files:
      alpha/pvecm-status.txt: |
        Membership information
        ----------------------
            Nodeid      Votes    Qdevice Name
        0x00000001          1   A,NV,NMW 192.0.2.11 (local)
        0x00000002          1   A,NV,NMW 192.0.2.12
        0x00000000          0            Qdevice (votes 1)
    expect: {fires: {nodes: [alpha]}}
  - name: its server is stopped
    files:
      alpha/pvecm-status.txt: |
        Membership information
        ----------------------
            Nodeid      Votes    Qdevice Name
        0x00000001          1   A,NV,NMW 192.0.2.11 (local)
        0x00000002          1   A,NV,NMW 192.0.2.12
        0x00000000          0            Qdevice (votes 1)
      witness/terminal.txt: |
        root@witness:~# corosync-qnetd-tool -l
        corosync-qnetd-tool: Can't connect to qnetd socket (is QNetd running?): No such file or directory
    expect: {fires: {nodes: [alpha]}}
  - name: the device votes
    files:
      alpha/pvecm-status.txt: |
        Membership information
        ----------------------
            Nodeid      Votes    Qdevice Name
        0x00000001          1    A,V,NMW 192.0.2.11 (local)
        0x00000002          1    A,V,NMW 192.0.2.12
        0x00000000          1            Qdevice
    expect: {fires: false}
  - name: no status
    lines:
      alpha: |
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
