id: quorum-forced-beside-others
class: quorum_loss
check: "Quorum forced on an isolated node"
impact: {harm: split_brain}
component: cluster
title: "Split-brain: quorum was forced on {node} while the other nodes were quorate"
summary: "{node} was cut off and had lost quorum. It became quorate again[[ at {back.end}]] because the expected votes were lowered[[ from {forced.fields.computed} to {forced.fields.shown}]] (`pvecm expected`). The other partition[[ ({apart.fields.observers})]] was also quorate. Each partition could then change its own /etc/pve and start the same guests."
headline:
  says: "entered a split-brain"
  since: "has been in a split-brain with the other nodes"
  since_many: "have been in a split-brain with the other nodes"
  now: "is in a split-brain with the other nodes"
  now_many: "are in a split-brain with the other nodes"
  recovered: "rejoined the cluster"
  because: "quorum was forced[[ on {forced.fields.members}]] (`pvecm expected`)"
  consequence: "Both partitions can change /etc/pve and start the same guests."
  weight: 115
criticality: catastrophic
severity_reason: "both partitions can change /etc/pve and start the same guests"
confidence: 0.9
course: outage
per: node
merge: {within: 1h, on: same}
find:
  - as: forced
    any:
      - {state: node.quorum_contradiction, where: {by: corosync.conf}, on: same}
      - {state: node.quorum_forced, on: same}
  - {as: apart, state: node.unreachable, where: {side: quorate, manner: [vanished, unknown]}, on: same, between: [forced.start, forced.start]}
  - {as: back, state: node.inquorate, where: {closed_by: gained}, on: same, between: [apart.start - 1m, forced.start], pick: last}
  - {as: joined, event: corosync_members, on: same, between: [apart.end - 1s, apart.end + 1s], optional: true}
proof: [forced, apart]
start: back.end
end: apart.end
diagnose:
  - text: "Check that no guest is running on two nodes"
    on: "every node"
    command: "qm list; pct list"
  - text: "Check who lowered the expected votes, because corosync does not log the user"
    on: "{node}"
    command: "grep -H 'pvecm e' /root/.bash_history; journalctl --no-pager -t sshd -t sshd-session -t login -t sudo | tail -n 40"
avoid:
  - text: "Do not reconnect the partitions yet, because one side's changes to /etc/pve are lost when they merge"
    while: lasting
    forbids: ["reconnect nodes"]
  - text: "Do not start a guest that may be running in the other partition"
    while: lasting
fix:
  - text: "Back up /etc/pve on {node}, and stop only those of its guests that are also running in the other partition. Then reconnect the partitions"
    aim: protect_data
    while: lasting
    urgency: overwritten
why: |
  `pvecm expected` lowers the number of votes that quorum requires. It is safe only if the missing nodes are powered
  off. Otherwise, two partitions can be quorate at the same time.
not_to_confuse:
  - "A planned `pvecm expected` while the other nodes are powered off."
references:
  - https://pve.proxmox.com/pve-docs/pvecm.1.html
examples:
  - name: the others have quorum and miss it
    lines:
      alpha: |
        2026-03-14T02:00:00+01:00 alpha pmxcfs[1411]: [status] notice: node has quorum
        2026-03-14T02:05:00+01:00 alpha pmxcfs[1411]: [status] notice: node lost quorum
        2026-03-14T02:15:00+01:00 alpha pmxcfs[1411]: [status] notice: node has quorum
        2026-03-14T02:40:00+01:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        2026-03-14T02:00:00+01:00 beta pmxcfs[1411]: [status] notice: node has quorum
        2026-03-14T02:05:00+01:00 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        2026-03-14T02:05:00+01:00 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        2026-03-14T02:05:00+01:00 beta corosync[1532]:   [TOTEM ] A new membership (2.8) was formed. Members left: 1
        2026-03-14T02:05:00+01:00 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        2026-03-14T02:40:00+01:00 beta CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/corosync/corosync.conf: |
        totem {
          cluster_name: demo
          config_version: 7
          version: 2
        }
        nodelist {
          node {
            name: alpha
            nodeid: 1
            ring0_addr: 192.0.2.11
          }
          node {
            name: beta
            nodeid: 2
            ring0_addr: 192.0.2.12
          }
          node {
            name: gamma
            nodeid: 3
            ring0_addr: 192.0.2.13
          }
        }
        quorum {
          provider: corosync_votequorum
        }
      alpha/pvecm-status.txt: |
        Cluster information
        -------------------
        Name:             demo
        Config Version:   7
        Transport:        knet

        Quorum information
        ------------------
        Date:             Sat Mar 14 02:20:00 2026
        Quorum provider:  corosync_votequorum
        Nodes:            1
        Node ID:          0x00000001
        Ring ID:          1.1a
        Quorate:          Yes

        Votequorum information
        ----------------------
        Expected votes:   1
        Highest expected: 1
        Total votes:      1
        Quorum:           1
        Flags:            Quorate
    expect: {fires: {nodes: [alpha]}}
  - name: the others never lost it
    lines:
      alpha: |
        2026-03-14T02:00:00+01:00 alpha pmxcfs[1411]: [status] notice: node has quorum
        2026-03-14T02:05:00+01:00 alpha pmxcfs[1411]: [status] notice: node lost quorum
        2026-03-14T02:15:00+01:00 alpha pmxcfs[1411]: [status] notice: node has quorum
        2026-03-14T02:40:00+01:00 alpha CRON[2201]: (root) CMD (true)
      beta: |
        2026-03-14T02:00:00+01:00 beta pmxcfs[1411]: [status] notice: node has quorum
        2026-03-14T02:40:00+01:00 beta CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/corosync/corosync.conf: |
        totem {
          cluster_name: demo
          config_version: 7
          version: 2
        }
        nodelist {
          node {
            name: alpha
            nodeid: 1
            ring0_addr: 192.0.2.11
          }
          node {
            name: beta
            nodeid: 2
            ring0_addr: 192.0.2.12
          }
          node {
            name: gamma
            nodeid: 3
            ring0_addr: 192.0.2.13
          }
        }
        quorum {
          provider: corosync_votequorum
        }
      alpha/pvecm-status.txt: |
        Cluster information
        -------------------
        Name:             demo
        Config Version:   7
        Transport:        knet

        Quorum information
        ------------------
        Date:             Sat Mar 14 02:20:00 2026
        Quorum provider:  corosync_votequorum
        Nodes:            1
        Node ID:          0x00000001
        Ring ID:          1.1a
        Quorate:          Yes

        Votequorum information
        ----------------------
        Expected votes:   1
        Highest expected: 1
        Total votes:      1
        Quorum:           1
        Flags:            Quorate
    expect: {fires: false}
  - name: a log of one daemon and no status dump
    lines:
      alpha: |
        2026-03-14T02:13:07+01:00 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
    expect: {could_not_check: true}
