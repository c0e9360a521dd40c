id: pmxcfs-offline-by-status
split_from: offline-by-status
class: service_failure
title: "pmxcfs (/etc/pve)[[ on {node}]] is not connected to the cluster"
summary: "Corosync lists {node} as a member, but pmxcfs on the other nodes does not. The node is running, and its pve-cluster service is stopped, cannot write its database or has lost its cluster connection."
check: "Corosync members whose pmxcfs is offline"
impact: {interrupts: cluster}
component: cluster
course: outage
kind: state
headline:
  subject: "pmxcfs (/etc/pve)[[ on {node}]]"
  says: "was not connected to the cluster"
  since: "has not been connected to the cluster"
  now: "is not connected to the cluster"
  consequence: "Corosync on the node is running."
  reason: "pmxcfs[[ on {elsewhere}]] was not connected to the cluster"
criticality: high
severity_reason: "guests on the node cannot be managed from the cluster"
confidence: 0.85
per: node
find:
  - {as: seen, state: node.without_pmxcfs, on: same}
  - as: unexplained  # The node's own files give the reason.
    absence:
      any:
        - {state: [service.stopped, service.hung], on: same, between: [seen.start - 5m, seen.start + 5m]}
        - {state: [service.down, service.blocked], where: {unit: pve-cluster}, on: same, between: [seen.start - 5m, seen.start + 5m]}
    coverage: best_effort
  - as: settled  # A node that has just rejoined connects some seconds later, unless its pmxcfs left again.
    any:
      - {state: node.without_pmxcfs, where: {logged: "yes"}, on: same}
      - {absence: {state: node.unreachable, on: same, between: [seen.start - 1m, seen.start + 1m]}, coverage: best_effort}
diagnose: []
avoid: []
fix: []
why: |
  The web interface and `/etc/pve/.members` show a node as online only while its pmxcfs is connected. Without pmxcfs, ssh
  on that node also refuses the keys of root, because they are stored in /etc/pve.
not_to_confuse:
  - "A node that is down or isolated, which `pvecm status` does not list."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pmxcfs.html
examples:
  - name: corosync lists the offline node
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\n"
      alpha/etc/pve/.members: '{"nodename": "alpha", "version": 5, "cluster": {"name": "lab", "version": 2, "nodes": 2, "quorate": 1}, "nodelist": {"alpha": {"id": 1, "online": 1, "ip": "10.0.0.1"}, "beta": {"id": 2, "online": 0, "ip": "10.0.0.2"}}}'
      alpha/pvecm-nodes.txt: |
        Membership information
        ----------------------
            Nodeid      Votes Name
                 1          1 alpha (local)
                 2          1 beta
    expect: {fires: {nodes: [beta]}}
  - name: a node lists even itself as offline
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\n"
      alpha/etc/pve/.members: '{"nodename": "alpha", "version": 2, "cluster": {"name": "lab", "version": 2, "nodes": 2, "quorate": 1}, "nodelist": {"alpha": {"id": 1, "online": 0}, "beta": {"id": 2, "online": 0}}}'
      alpha/pvecm-nodes.txt: |
        Membership information
        ----------------------
            Nodeid      Votes Name
                 1          1 alpha (local)
                 2          1 beta
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a peer contradicts the node that lists itself as offline
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\n"
      alpha/etc/pve/.members: '{"nodename": "alpha", "version": 2, "cluster": {"name": "lab", "version": 2, "nodes": 2, "quorate": 1}, "nodelist": {"alpha": {"id": 1, "online": 0}, "beta": {"id": 2, "online": 0}}}'
      beta/etc/pve/.members: '{"nodename": "beta", "version": 2, "cluster": {"name": "lab", "version": 2, "nodes": 2, "quorate": 1}, "nodelist": {"alpha": {"id": 1, "online": 1}, "beta": {"id": 2, "online": 1}}}'
      alpha/pvecm-nodes.txt: |
        Membership information
        ----------------------
            Nodeid      Votes Name
                 1          1 alpha (local)
                 2          1 beta
    expect: {fires: false}
  - name: corosync misses the node too
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\n"
      alpha/etc/pve/.members: '{"nodename": "alpha", "version": 5, "cluster": {"name": "lab", "version": 2, "nodes": 2, "quorate": 1}, "nodelist": {"alpha": {"id": 1, "online": 1, "ip": "10.0.0.1"}, "beta": {"id": 2, "online": 0, "ip": "10.0.0.2"}}}'
      alpha/pvecm-nodes.txt: |
        Membership information
        ----------------------
            Nodeid      Votes Name
                 1          1 alpha (local)
    expect: {fires: false}
  - name: a member has left the database group
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\n"
      alpha/var/log/syslog: |
        2026-03-14T02:05:00+00:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        2026-03-14T02:06:00+00:00 alpha kernel: vmbr0: port 2(tap100i0) entered forwarding state
        2026-03-14T02:07:00+00:00 alpha CRON[950]: pam_unix(cron:session): session closed for user root
        2026-03-14T02:10:00+00:00 alpha pmxcfs[900]: [dcdb] notice: members: 1/900, 2/800, 3/700
        2026-03-14T02:18:00+00:00 alpha pmxcfs[900]: [dcdb] notice: members: 1/900, 3/700
        2026-03-14T02:19:55+00:00 alpha pmxcfs[900]: [dcdb] notice: data verification successful
      alpha/etc/pve/.members: '{"nodename": "alpha", "version": 5, "cluster": {"name": "lab", "version": 2, "nodes": 3, "quorate": 1}, "nodelist": {"alpha": {"id": 1, "online": 1}, "beta": {"id": 2, "online": 1}, "gamma": {"id": 3, "online": 1}}}'
      alpha/pvecm-status.txt: |
        Quorum information
        ------------------
        Date:             Sat Mar 14 02:20:00 2026
        Quorum provider:  corosync_votequorum
        Nodes:            3
        Node ID:          0x00000001
        Quorate:          Yes

        Membership information
        ----------------------
            Nodeid      Votes Name
        0x00000001          1 alpha (local)
        0x00000002          1 beta
        0x00000003          1 gamma
    expect: {fires: {nodes: [beta]}}
  - name: the member has returned to the database group
    files:
      alpha/collect/manifest.tsv: "# pveforensics collect 0.1.0 on alpha\n# began 2026-03-14T02:20:00+0000\noutcome\twhat\twhy\n"
      alpha/var/log/syslog: |
        2026-03-14T02:05:00+00:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        2026-03-14T02:06:00+00:00 alpha kernel: vmbr0: port 2(tap100i0) entered forwarding state
        2026-03-14T02:07:00+00:00 alpha CRON[950]: pam_unix(cron:session): session closed for user root
        2026-03-14T02:10:00+00:00 alpha pmxcfs[900]: [dcdb] notice: members: 1/900, 2/800, 3/700
        2026-03-14T02:18:00+00:00 alpha pmxcfs[900]: [dcdb] notice: members: 1/900, 3/700
        2026-03-14T02:19:55+00:00 alpha pmxcfs[900]: [dcdb] notice: members: 1/900, 2/850, 3/700
      alpha/etc/pve/.members: '{"nodename": "alpha", "version": 5, "cluster": {"name": "lab", "version": 2, "nodes": 3, "quorate": 1}, "nodelist": {"alpha": {"id": 1, "online": 1}, "beta": {"id": 2, "online": 1}, "gamma": {"id": 3, "online": 1}}}'
      alpha/pvecm-status.txt: |
        Quorum information
        ------------------
        Date:             Sat Mar 14 02:20:00 2026
        Quorum provider:  corosync_votequorum
        Nodes:            3
        Node ID:          0x00000001
        Quorate:          Yes

        Membership information
        ----------------------
            Nodeid      Votes Name
        0x00000001          1 alpha (local)
        0x00000002          1 beta
        0x00000003          1 gamma
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
