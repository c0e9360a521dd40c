id: quorate-apart-by-status
class: quorum_loss
check: "Split-brain in the cluster status"
impact: {harm: split_brain}
component: cluster
title: "Split-brain: {node} and {apart.fields.other} were quorate in separate partitions"
summary: "`pvecm status` shows {node} as quorate with {apart.fields.votes} of {apart.fields.expected} expected votes, and {apart.fields.other} with {apart.fields.other_votes} of {apart.fields.other_expected}. Neither lists the other as a member. Each partition can change its own /etc/pve and start the same guests. The usual cause is that the expected votes were lowered (`pvecm expected`)."
headline:
  subject: "{node} and {apart.fields.other}"
  says: "were quorate in separate partitions (split-brain)"
  now: "are quorate in separate partitions (split-brain)"
  consequence: "Both partitions can change /etc/pve and start the same guests."
  weight: 40
criticality: catastrophic
severity_reason: "both partitions can change /etc/pve and start the same guests"
confidence: 0.9
course: outage
kind: state
per: node
find:
  - {as: apart, state: node.quorate_apart, on: same}
diagnose:
  - text: "Check that no guest is running on two nodes"
    on: "every node"
    command: "qm list; pct list"
avoid:
  - text: "Do not reconnect the partitions yet, because one side's changes to /etc/pve are lost when they merge"
    while: lasting
    forbids: ["reconnect nodes"]
  - text: "Do not start a guest that may be running in the other partition"
    while: lasting
fix:
  - text: "Choose the partition to keep. In the other one, back up /etc/pve and stop its guests. Then reconnect the partitions"
    aim: protect_data
    while: lasting
    urgency: overwritten
why: |
  `pvecm expected` lowers the number of votes that quorum requires. It is safe only if the missing nodes are powered
  off. Otherwise, two partitions can be quorate at the same time.
not_to_confuse:
  - "Status outputs from different days, between which the partitions may have merged."
references:
  - https://pve.proxmox.com/pve-docs/pvecm.1.html
examples:
  - name: one node alone with one expected vote, and the other two with three
    files:
      alpha/pvecm-status.txt: |
        Cluster information
        -------------------
        Name:             demo
        Config Version:   4

        Quorum information
        ------------------
        Date:             Sat Mar 14 02:13:07 2026
        Quorum provider:  corosync_votequorum
        Nodes:            1
        Node ID:          0x00000001
        Ring ID:          1.4c1
        Quorate:          Yes

        Votequorum information
        ----------------------
        Expected votes:   1
        Highest expected: 1
        Total votes:      1
        Quorum:           1
        Flags:            Quorate

        Membership information
        ----------------------
            Nodeid      Votes Name
        0x00000001          1 192.0.2.11 (local)
      beta/pvecm-status.txt: |
        Cluster information
        -------------------
        Name:             demo
        Config Version:   4

        Quorum information
        ------------------
        Date:             Sat Mar 14 02:15:40 2026
        Quorum provider:  corosync_votequorum
        Nodes:            2
        Node ID:          0x00000002
        Ring ID:          2.4d5
        Quorate:          Yes

        Votequorum information
        ----------------------
        Expected votes:   3
        Highest expected: 3
        Total votes:      2
        Quorum:           2
        Flags:            Quorate

        Membership information
        ----------------------
            Nodeid      Votes Name
        0x00000002          1 192.0.2.12 (local)
        0x00000003          1 192.0.2.13
    expect: {fires: {nodes: [alpha]}}
  - name: both list each other
    files:
      alpha/pvecm-status.txt: |
        Cluster information
        -------------------
        Name:             demo

        Quorum information
        ------------------
        Date:             Sat Mar 14 02:13:07 2026
        Quorum provider:  corosync_votequorum
        Nodes:            2
        Node ID:          0x00000001
        Ring ID:          1.4c1
        Quorate:          Yes

        Votequorum information
        ----------------------
        Expected votes:   3
        Highest expected: 3
        Total votes:      2
        Quorum:           2
        Flags:            Quorate

        Membership information
        ----------------------
            Nodeid      Votes Name
        0x00000001          1 192.0.2.11 (local)
        0x00000002          1 192.0.2.12
    expect: {fires: false}
  - name: no status
    lines:
      alpha: |
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
