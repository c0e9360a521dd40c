id: fence-pending
class: node_lost
check: "Pending fencing"
component: ha
title: "HA lost {node} and marked it for fencing"
summary: "The HA manager lost contact with {node} and marked it for fencing.[[ The first state change was logged at {claim.at}.]] No completion of the fencing was detected. HA recovers the node's guests only after fencing completes."
headline:
  says: "stopped responding to the HA manager"
  many: "stopped responding to the HA manager"
  since: "has been out of contact with the HA manager"
  since_many: "have been out of contact with the HA manager"
  now: "is waiting to be fenced"
  now_many: "are waiting to be fenced"
  consequence: "No completion of the fencing was detected."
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
diagnose:
  - text: "Check whether HA has finished fencing {node}"
    on: "any node"
    command: "ha-manager status"
    expect: "the services of {node} show `started` on another node. The state `fence` means that HA is still waiting."
avoid:
  - text: "Do not start the HA guests of {node} manually, because a guest that runs on two nodes can corrupt its disks"
fix:
  - text: "Collect the logs of {node} and analyze them together with these"
    aim: diagnose
    on: "your own machine"
    command: "pveforensics analyze --ssh root@{node}"
    reaches: "{node}"
why: |
  The HA manager can recover the guests of a node only after it acquires the node's lock. That lock expires two minutes
  after its last renewal.
not_to_confuse:
  - "A planned shutdown, after which the HA manager logs the same messages."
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
