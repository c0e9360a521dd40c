id: outage-of-quorum
class: quorum_loss
title: "{node} had no quorum"
summary: "{node} had no quorum[[ from {outage.start}]][[ until {outage.end}]]."
check: {name: "Other losses of quorum", fallback: true}
course: outage
headline:
  says: "had no quorum"
  since: "has had no quorum"
  since_many: "have had no quorum"
  now: "has no quorum"
  now_many: "have no quorum"
  recovered: "regained quorum"
  node_state: "no_quorum"
  reason: "the node[[ {elsewhere}]] had no quorum"
criticality: high
severity_reason: "without quorum no guest can be started, and a node with active HA is fenced"
confidence: 0.95
breaks: "{capability}"
find:
  - {as: outage, state: outage.quorum}
diagnose:
  - text: "Check the members and the votes[[ on {node}]]"
    on: "{node}"
    command: "pvecm status"
why: |
  Without quorum, /etc/pve is read-only.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
always_tells: It words an outage that no other rule explains, and is never listed as passed or not run.
examples:
  - name: quorum is lost for three minutes
    lines:
      alpha: |
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:16:20 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: quorum is lost for seconds
    lines:
      alpha: |
        Mar 14 02:00:25 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
        Mar 14 02:13:14 alpha corosync[1532]:   [QUORUM] This node is within the non-primary component and will NOT provide any services.
        Mar 14 02:13:20 alpha corosync[1532]:   [QUORUM] This node is within the primary component and will provide service.
    expect: {fires: false}
