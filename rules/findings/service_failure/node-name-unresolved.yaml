id: node-name-unresolved
class: service_failure
title: "{node} could not resolve the name {name.fields.name}"
summary: "A lookup of the name {name.fields.name}[[ on {node}]] failed[[ at {name.start}]]: “{name.fields.reason}”."
check: "Lookup errors for node names"
course: fault
headline:
  says: "could not resolve the name {name.fields.name}"
  since: "has been unable to resolve the name {name.fields.name}"
  since_many: "have been unable to resolve the name {name.fields.name}"
  now: "cannot resolve the name {name.fields.name}"
criticality: low
severity_reason: "only operations that need this name are affected"
confidence: 0.9
per: node
merge: 1d
find:
  - {as: name, event: node.name_unresolved, on: same}
  # Without an entry in /etc/hosts, a node has an address only while it is a member.
  - {as: members, absence: {state: node.unreachable, where: {manner: clean}, on: other, between: [name.start, name.start]}, coverage: best_effort}
  - {as: shut_down, absence: {state: node.ended, where: {manner: clean}, on: other, between: [name.start, name.start]}, coverage: best_effort}
diagnose:
  - text: "Check how the name resolves on the node"
    on: "{node}"
    command: "getent hosts {name.fields.name}; grep -n {name.fields.name} /etc/hosts"
    while: lasting
avoid: []
fix:
  - text: "Add the name and its address to /etc/hosts on every node"
    aim: restore
why: |
  Consoles, migrations and API calls fail if they need a name that does not resolve. Quorum is not affected if
  corosync.conf uses IP addresses.
not_to_confuse:
  - "A node that is down. Its name still resolves."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: a node that only corosync knows
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pveproxy[1520]: hostname lookup 'beta' failed - failed to get address info for: beta: Name or service not known
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: nothing of it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pveproxy[1520]: starting 3 worker(s)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
