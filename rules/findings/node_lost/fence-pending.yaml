id: fence-pending
class: node_lost
check: "Pending fencing"
component: ha
title: "HA lost {node} and marked it for fencing"
summary: "The HA manager lost {node}[[ at {claim.start}]] and marked it for fencing. The logs do not show that fencing completed. HA does not recover the node's guests until it does."
headline:
  says: "became unreachable for the HA manager"
  since: "has been unreachable for the HA manager"
  since_many: "have been unreachable for the HA manager"
  now: "is waiting to be fenced"
  now_many: "are waiting to be fenced"
  consequence: "The logs do not show that fencing completed."
  reason: "the HA manager lost the node[[ {elsewhere}]]"
criticality: high
severity_reason: "HA cannot recover the node's guests until fencing completes"
confidence: 0.85
course: outage
per: node
find:
  - {as: claim, state: node.fence_claimed, where: {acknowledged: "no", planned: "no", own_log: "no"}, on: same}
  - {as: seen, absence: {state: node.unreachable, on: same, between: [claim.start - 5m, claim.start + 1m]}, coverage: best_effort}
start: claim.start
end: claim.end
look:
  - text: "See whether HA has fenced {node} by now"
    on: "any node"
    command: "ha-manager status"
    expect: "`fence` behind a service: still waiting. `started` on another node: it was recovered."
hold:
  - text: "Leave the guests of {node} to HA until it has fenced the node: a guest that runs twice destroys its disk"
press:
  - text: "Collect the logs of {node}, which tell why, and analyze them together with these"
    on: "your own machine"
    command: "pveforensics collect | ssh root@{node} sh -s -- -o - > {node}.tgz"
    reaches: "{node}"
why: |
  The manager may take a node's guests over only once it holds the node's lock, which runs out two minutes after its last renewal.
not_to_confuse:
  - "A planned power-off, after which the manager prints the same words."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_fencing
examples:
  - name: the lines end before the fence is acknowledged
    lines:
      beta: |
        Mar 14 02:12:20 beta pve-ha-crm[1880]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 02:13:20 beta pve-ha-crm[1880]: node 'alpha': state changed from 'unknown' => 'fence'
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: it is acknowledged
    lines:
      beta: |
        Mar 14 02:12:20 beta pve-ha-crm[1880]: node 'alpha': state changed from 'online' => 'unknown'
        Mar 14 02:13:20 beta pve-ha-crm[1880]: node 'alpha': state changed from 'unknown' => 'fence'
        Mar 14 02:14:20 beta pve-ha-crm[1880]: fencing: acknowledged - got agent lock for node 'alpha'
    expect: {fires: false}
  - name: no word of HA
    lines:
      beta: |
        Mar 14 02:20:00 beta CRON[2201]: (root) CMD (true)
    expect: {could_not_check: true}
