id: member-unresponsive
class: service_failure
title: "{node} is unresponsive, although it is a corosync member"
summary: "Corosync lists {node} as a member, but the SSH login of `collect` failed, and its LRM no longer updates its status. The bundle has no logs of {node}."
check: {name: "Cluster members that could not be collected", fallback: true}
impact: {interrupts: cluster}
course: fault
kind: state
headline:
  subject: "{node}"
  says: "was unresponsive"
  many: "were unresponsive"
  since: "has been unresponsive"
  since_many: "have been unresponsive"
  now: "is unresponsive"
  now_many: "are unresponsive"
  consequence: "Corosync is running there, but SSH logins fail and the LRM timestamp is stale."
criticality: high
severity_reason: "the guests of the node can be neither managed nor migrated"
confidence: 0.95
per: node
find:
  - {as: login, state: node.uncollected, where: {member: "yes", lrm: stale, problem: {not: [hung, host_key]}}, on: same}
  - {as: unexplained, absence: {state: node.without_pmxcfs, on: same}, coverage: best_effort}
diagnose:
  - text: "On the console, check pve-cluster, the root file system and the latest errors"
    on: "the console of {node}"
    command: "systemctl status pve-cluster --no-pager; df -h /; journalctl -p err -n 30 --no-pager"
    expect: "pve-cluster is active, and the file system has free space."
    urgency: "off"
avoid:
  - text: "Do not start the guests of {node} on another node, because they may still be running"
fix:
  - text: "Run the script of `pveforensics collect` on the console of {node}, and analyze its archive together with this one"
    aim: diagnose
why: |
  Corosync runs from locked memory, so it keeps its vote when the system disk or pmxcfs fails. Both the SSH keys of root
  and the status of the LRM are stored in /etc/pve.
not_to_confuse:
  - "A firewall that blocks SSH (member-behind-firewall). The LRM of such a node keeps updating its status."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: the login is refused and the LRM is stale
    base: three-nodes
    files:
      alpha/collect/cluster.tsv: "# pveforensics collect 0.1.0 --cluster\noutcome\twhat\twhy\nmissing\tgamma\troot@192.0.2.3: Permission denied (publickey).\n"
      alpha/pvecm-status.txt: |
        Quorum information
        ------------------
        Date:             Sat Mar 14 02:20:00 2026
        Nodes:            3
        Node ID:          0x00000001
        Quorate:          Yes

        Membership information
        ----------------------
            Nodeid      Votes Name
        0x00000001          1 alpha (local)
        0x00000002          1 beta
        0x00000003          1 gamma
      alpha/ha-manager-status.txt: |
        quorum OK
        master alpha (active, Sat Mar 14 02:20:00 2026)
        lrm alpha (active, Sat Mar 14 02:20:00 2026)
        lrm gamma (old timestamp - dead?, Sat Mar 14 02:10:00 2026)
    expect: {fires: {nodes: [gamma], count: 1}}
  - name: the login is refused, but the LRM works
    base: three-nodes
    files:
      alpha/collect/cluster.tsv: "# pveforensics collect 0.1.0 --cluster\noutcome\twhat\twhy\nmissing\tgamma\troot@192.0.2.3: Permission denied (publickey).\n"
      alpha/pvecm-status.txt: |
        Quorum information
        ------------------
        Date:             Sat Mar 14 02:20:00 2026
        Nodes:            3
        Node ID:          0x00000001
        Quorate:          Yes

        Membership information
        ----------------------
            Nodeid      Votes Name
        0x00000001          1 alpha (local)
        0x00000002          1 beta
        0x00000003          1 gamma
      alpha/ha-manager-status.txt: |
        quorum OK
        master alpha (active, Sat Mar 14 02:20:00 2026)
        lrm alpha (active, Sat Mar 14 02:20:00 2026)
        lrm gamma (active, Sat Mar 14 02:20:00 2026)
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
