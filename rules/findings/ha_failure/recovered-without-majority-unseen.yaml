id: recovered-without-majority-unseen
class: ha_failure
title: "HA recovered {guests} from {twice.fields.other} to {node} without proof that {twice.fields.other} was down"
summary: "HA considered {twice.fields.other} fenced and recovered {guests} to {node} at about {twice.start}. That fence is in doubt, because {twice.fields.basis}. The logs do not show whether it ran on both nodes.[[ If {twice.fields.other} had stopped, the guest was down for about {twice.fields.wait}.]]"
phrases:
  twice.fields.basis:
    logged: "quorum was forced on {twice.fields.forced} (`pvecm expected`)"
    inferred: "quorum was likely forced on {twice.fields.other}, which rejoined with the same pmxcfs PID"
headline:
  subject: "{guests}"
  says: "may have run on two nodes at once"
  because: "{twice.fields.basis}"
  # The loss of quorum is the outage that is known to have happened, so it leads.
check: "HA recovery under forced quorum"
component: ha
course: event
impact: {effect: unknown, text: "Recovered to {node}. It is unknown whether it was still running on {twice.fields.other}[[ or had been down for about {twice.fields.wait}]]"}
criticality: high
severity_reason: "a guest that runs on two nodes can corrupt its disks"
confidence: 0.8
per: node
find:
  - {as: twice, state: guest.doubled, where: {by: forced_unseen}, on: same}
end: twice.start
guests: "{twice.fields.guest}"
diagnose:
  - text: "Check that no guest is running on two nodes"
    on: "every node"
    command: "qm list; pct list"
avoid:
  - text: "Do not stop a guest until you have seen it running on two nodes"
fix:
  - text: "If a guest did run on two nodes, check its file systems and databases before you delete older backups"
    aim: protect_data
    urgency: doubtful
why: |
  HA considers a node fenced once it holds the lock of that node. After `pvecm expected`, each partition has its own
  copy of the locks, so both sides recover the guests of the other side while those are still running.
not_to_confuse:
  - "Quorum forced while the other nodes are powered off. Their logs end before the recovery."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: the old node kept running
    base: three-nodes
    lines:
      gamma: |
        Mar 14 02:00:00 gamma corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:00:00 gamma corosync[1532]:   [QUORUM] Members[3]: 1 2 3
        Mar 14 02:00:01 gamma pmxcfs[1411]: [status] notice: node has quorum
        Mar 14 02:05:00 gamma corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:05:00 gamma corosync[1532]:   [QUORUM] Members[1]: 3
        Mar 14 02:05:30 gamma corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:05:30 gamma corosync[1532]:   [QUORUM] Members[1]: 3
        Mar 14 02:08:00 gamma pve-ha-crm[1880]: recover service 'vm:100' from fenced node 'alpha' to node 'gamma'
        Mar 14 02:08:10 gamma pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 02:20:00 gamma CRON[2201]: (root) CMD (true)
      alpha: |
        Mar 14 02:00:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
        Mar 14 02:00:01 alpha pmxcfs[1411]: [status] notice: node has quorum
        Mar 14 02:01:00 alpha pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 02:05:00 alpha corosync[1532]:   [QUORUM] Members[2]: 1 2
        Mar 14 02:20:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: only the log of the forced node
    base: three-nodes
    lines:
      gamma: |
        Mar 14 02:00:00 gamma corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:00:00 gamma corosync[1532]:   [QUORUM] Members[3]: 1 2 3
        Mar 14 02:00:01 gamma pmxcfs[1411]: [status] notice: node has quorum
        Mar 14 02:05:00 gamma corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:05:00 gamma corosync[1532]:   [QUORUM] Members[1]: 3
        Mar 14 02:05:30 gamma corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:05:30 gamma corosync[1532]:   [QUORUM] Members[1]: 3
        Mar 14 02:08:00 gamma pve-ha-crm[1880]: recover service 'vm:100' from fenced node 'alpha' to node 'gamma'
        Mar 14 02:08:10 gamma pve-ha-lrm[1900]: service status vm:100 started
        Mar 14 02:20:00 gamma CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [gamma]}}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
