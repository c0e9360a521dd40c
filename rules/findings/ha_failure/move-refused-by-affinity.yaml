id: move-refused-by-affinity
class: ha_failure
title: "HA refused to move {guests} to {refused.fields.target}"
summary: "HA refused to move {guests} to {refused.fields.target}[[ at {refused.start}]]. A negative resource affinity rule[[ ({apart.fields.rule})]] keeps it apart from {refused.fields.other}, which was on that node or moving to it."
headline:
  subject: "HA"
  says: "refused to move {guests} to {refused.fields.target}"
  because: "a negative affinity rule[[ ({apart.fields.rule})]] keeps it apart from {refused.fields.other}"
  reason: "HA refused to move {guests}"
check: "Moves refused by an HA affinity rule"
component: ha
course: event
criticality: low
severity_reason: "the guest stayed on its node and was not interrupted"
confidence: 0.95
per: node
merge: 10m
find:
  - {as: refused, event: ha_move_refused_by_affinity, on: same}
  - {as: apart, state: guest.kept_apart, where: {guest: "{refused.fields.sid}", other: "{refused.fields.other}"}, on: any, optional: true}
guests: "{refused.fields.sid}"
causes:
  - {name: configuration, cause: configuration, prior: 3.0, decided_by: "the rules in /etc/pve/ha/rules.cfg"}
diagnose:
  - text: "Check which rule separates the two guests"
    on: "any node"
    command: "ha-manager rules config"
avoid: []
fix:
  - text: "Select another target node for {guests}, or first move {refused.fields.other} away from {refused.fields.target}"
    aim: restore
why: |
  A negative resource affinity rule keeps its guests on separate nodes. HA enforces it for manual migrations too. If the
  rule has as many guests as the cluster has nodes, none of them can move until the rule is disabled.
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: the target runs the other guest
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: crm command 'migrate vm:105 beta' error - service 'ct:193' on node 'beta' in negative affinity with service 'vm:105'
    expect: {fires: {nodes: [alpha]}}
  - name: a positive rule moves both guests
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: crm command 'migrate vm:105 beta' - migrate service 'ct:193' to node 'beta' (service 'ct:193' in positive affinity with service 'vm:105')
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:25:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
