id: fewer-votes-than-nodes
class: node_lost
check: "Missing votes in the cluster status"
component: cluster
title: "{seen.fields.count} missing from the cluster"
summary: "{seen.fields.count} missing from the cluster[[ at {seen.start}]]. `pvecm status`[[ on {node}]] counts {seen.fields.votes} of {seen.fields.expected} votes[[, and {seen.fields.needed} are needed]]. That output does not show when or why the votes were lost."
headline:
  subject: "The cluster"
  says: "had only {seen.fields.votes} of {seen.fields.expected} votes"
  now: "has only {seen.fields.votes} of {seen.fields.expected} votes"
  consequence: "At least one node is missing[[, and quorum needs {seen.fields.needed} votes]]."
phrases:
  seen.fields.count: {"1": "One vote was", "2": "Two votes were", "3": "Three votes were", "4": "Four votes were", "5": "Five votes were", "6": "Six votes were", "7": "Seven votes were"}
criticality: medium
severity_reason: "the cluster is quorate, but not all of its votes are present"
confidence: 0.9
course: outage
kind: state
per: node
merge: {within: 1d, on: any}
find:
  - {as: seen, state: node.short_of_votes, on: same}
  - {as: unexplained, absence: {any: [{state: node.unreachable, on: any}, {state: node.ended, on: any}, {state: node.fence_claimed, on: any}]}, coverage: best_effort}
diagnose:
  - text: "Compare the cluster members with the nodes in corosync.conf"
    on: "{node}"
    command: "pvecm nodes; cat /etc/pve/corosync.conf"
    expect: "every `nodeid` in corosync.conf appears in the member list."
avoid:
  - text: "Do not shut down another node until all nodes have rejoined, because the cluster may lose quorum"
fix:
  - text: "Start the missing node or restore its network connection. If it was decommissioned, remove it from the cluster"
    aim: restore
    caution: "If HA recovered replicated guests from that node, first disable their replication jobs (`pvesr list`), which would overwrite its newer data."
why: |
  A cluster stays quorate while it has a majority of the votes. If it has no vote to spare, the loss of one more node
  makes /etc/pve read-only, and nodes with active HA are fenced.
not_to_confuse:
  - "A missing QDevice vote, which `pvecm status` shows as `NV` or as 0 votes."
  - "A planned shutdown of a node."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_quorum
examples:
  - name: three of four are there
    files:
      alpha/pvecm-status.txt: |
        Quorum information
        ------------------
        Date:             Sat Mar 14 10:00:00 2026
        Quorum provider:  corosync_votequorum
        Nodes:            3
        Node ID:          0x00000001
        Ring ID:          1.8a
        Quorate:          Yes

        Votequorum information
        ----------------------
        Expected votes:   4
        Highest expected: 4
        Total votes:      3
        Quorum:           3
        Flags:            Quorate

        Membership information
        ----------------------
            Nodeid      Votes Name
        0x00000001          1 192.0.2.11 (local)
        0x00000003          1 192.0.2.13
        0x00000004          1 192.0.2.14
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the last status has them all
    files:
      alpha/terminal.txt: |
        root@alpha:~# pvecm status
        Votequorum information
        ----------------------
        Expected votes:   3
        Total votes:      2
        Quorum:           2
        Flags:            Quorate

        Membership information
        ----------------------
            Nodeid      Votes Name
        0x00000001          1 192.0.2.11 (local)
        0x00000003          1 192.0.2.13
        root@alpha:~# pvecm status
        Votequorum information
        ----------------------
        Expected votes:   3
        Total votes:      3
        Quorum:           2
        Flags:            Quorate

        Membership information
        ----------------------
            Nodeid      Votes Name
        0x00000001          1 192.0.2.11 (local)
        0x00000002          1 192.0.2.12
        0x00000003          1 192.0.2.13
    expect: {fires: false}
  - name: no word of the votes
    lines:
      beta: |
        Mar 14 02:20:00 beta pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
