id: quorum-told-two-ways
class: evidence_gap
title: "The evidence about the quorum of {node} is contradictory"
summary: "The log or status of {node} shows it as {dispute.fields.shown}[[ at {dispute.start}]], but according to {dispute.fields.by} it was {dispute.fields.computed}. One of the two may come from a different time or configuration."
phrases:
  dispute.fields.by: {votes: "the votes of its partition", dump: "saved command output", "its own votes": "the votes in the same output"}
course: event
criticality: info
severity_reason: "this is a gap in the evidence, not a proven failure"
confidence: 0.9
check: "Contradictory evidence about quorum"
component: cluster
per: node
merge: 10m
find:
  - {as: dispute, state: node.quorum_contradiction, where: {by: [votes, dump, "its own votes"]}, on: same}
diagnose:
  - text: "Check the votes on {node}, and compare the corosync configuration version on all nodes"
    on: "{node}"
    command: "pvecm status; grep config_version /etc/pve/corosync.conf /etc/corosync/corosync.conf"
    expect: "both files have the same `config_version` on every node."
avoid:
  - text: "Do not change votes until all nodes agree on the members and the configuration version"
    forbids: ["pvecm expected"]
fix:
  - text: "Collect the logs of {node} and analyze them together with these logs"
    aim: diagnose
    on: "your own machine"
    command: "pveforensics analyze --ssh root@{node}"
    reaches: "{node}"
why: |
  Quorum is determined by votes. If the log, command output and corosync.conf disagree, a node may have used another
  configuration, the expected votes may have been overridden, or the files may be from different times. Conclusions
  about quorum may then be wrong.
not_to_confuse:
  - "A node that has just started with `wait_for_all`, which can have enough votes without being quorate."
  - "A QDevice, a tie breaker or `last_man_standing`, which can make a smaller partition quorate."
references:
  - https://manpages.debian.org/bookworm/corosync/votequorum.5.en.html
examples:
  - name: a status dump says that there is quorum while the log says that there is none
    lines:
      alpha: |
        2026-03-14T02:00:00+01:00 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        2026-03-14T02:13:14+01:00 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        2026-03-14T02:13:14+01:00 alpha pmxcfs[1411]: [status] notice: node lost quorum
        2026-03-14T02:35:00+01:00 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        2026-03-14T02:40:00+01:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/pvecm-status.txt: |
        Quorum information
        ------------------
        Date:             Sat Mar 14 02:20:00 2026
        Quorum provider:  corosync_votequorum
        Nodes:            3
        Node ID:          0x00000001
        Ring ID:          1.1a
        Quorate:          Yes

        Votequorum information
        ----------------------
        Expected votes:   3
        Highest expected: 3
        Total votes:      3
        Quorum:           2
        Flags:            Quorate
    expect: {fires: {nodes: [alpha]}}
  - name: dump and log agree
    lines:
      alpha: |
        2026-03-14T02:00:00+01:00 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        2026-03-14T02:01:00+01:00 alpha pmxcfs[1411]: [status] notice: node has quorum
        2026-03-14T02:40:00+01:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/pvecm-status.txt: |
        Quorum information
        ------------------
        Date:             Sat Mar 14 02:20:00 2026
        Quorum provider:  corosync_votequorum
        Nodes:            3
        Node ID:          0x00000001
        Ring ID:          1.1a
        Quorate:          Yes

        Votequorum information
        ----------------------
        Expected votes:   3
        Highest expected: 3
        Total votes:      3
        Quorum:           2
        Flags:            Quorate
    expect: {fires: false}
  - name: a log of one daemon that says nothing of quorum
    lines:
      alpha: |
        2026-03-14T02:13:07+01:00 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
    expect: {could_not_check: true}
