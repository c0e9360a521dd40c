id: not-recovered-while-disarmed
split_from: stuck-in-freeze
class: ha_failure
title: "HA {stuck.fields.waiting} disarmed and did not recover {guests} from {node}"
summary: "{node} {stuck.fields.missing}, and HA {stuck.fields.waiting} disarmed[[ in the resource mode {stuck.fields.mode}]]. In that state, HA does not fence {node} or start {guests} on another node."
headline:
  subject: "{guests}"
  says: "was not recovered because HA {stuck.fields.waiting} disarmed"
  many: "were not recovered because HA {stuck.fields.waiting} disarmed"
  since: "has not been recovered by the disarmed HA stack"
  since_many: "have not been recovered by the disarmed HA stack"
  now: "cannot be recovered while HA is disarmed"
  now_many: "cannot be recovered while HA is disarmed"
  # The loss of the node leads, and this follows as its consequence.
  weight: -30
phrases:
  stuck.fields.waiting: {"yes": "is", "no": "was"}
  stuck.fields.missing: {"yes": "has not rejoined the cluster", "no": "went down"}
check: "HA guests on a lost node while HA is disarmed"
component: ha
course: fault
impact: {effect: unknown, text: "Not recovered from {node} because HA {stuck.fields.waiting} disarmed"}
criticality: high
severity_reason: "disarmed HA does not recover the guests of a lost node"
confidence: 0.9
per: node
merge: {within: 1h, on: same}
find:
  - {as: stuck, state: guest.stuck, where: {ha: disarmed}, on: same}
  - {as: unplanned, state: node.unreachable, where: {manner: vanished}, on: same, between: [stuck.start, stuck.start + 10m]}
guests: "{stuck.fields.guest}"
diagnose:
  - text: "Check on the console or the BMC of {node} whether it is still running {guests}"
    where: {missing: "yes"}
avoid:
  - text: "Do not arm HA or start {guests} on another node while {node} may be running outside the cluster. A disarmed node does not fence itself. Even if {node} is off, power it on first if you can, because a replica lacks the writes since its last sync"
    where: {missing: "yes"}
fix:
  - text: "Bring {node} back into the cluster, or confirm that it is powered off. Then arm HA again with `ha-manager crm-command arm-ha`"
    caution: "Wait until the cluster network is stable, because active HA resets a node that loses quorum."
    aim: restore
    follows_check: true
    while: lasting
    where: {missing: "yes"}
  - text: "Check that the maintenance is complete. Then arm HA again with `ha-manager crm-command arm-ha`"
    caution: "Wait until the cluster network is stable, because active HA resets a node that loses quorum."
    aim: restore
    while: lasting
    where: {missing: "no"}
why: |
  `disarm-ha` releases the watchdogs of all nodes, for example for work on the cluster network. A node that is cut off
  then keeps running its guests, and the guests of a node that fails stay down.
not_to_confuse:
  - "A node that was shut down cleanly during the maintenance."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: only the status shows that HA is disarmed
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    files:
      beta/ha-manager-status.txt: |
        quorum OK
        master beta (active, Sat Mar 14 02:30:04 2026) - disarmed, resource mode: ignore
        lrm alpha (old timestamp - dead?, Sat Mar 14 02:13:02 2026)
        service vm:140 (alpha, ignore)
    expect: {fires: {nodes: [alpha]}}
  - name: only an LRM logs that HA is disarmed
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:05:10 beta pve-ha-crm[2061]: service 'vm:140': state changed from 'started' to 'freeze'
        Mar 14 02:05:20 beta pve-ha-lrm[2070]: HA disarm requested, releasing agent lock and watchdog
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    files:
      beta/etc/pve/nodes/alpha/qemu-server/140.conf: |
        name: shop
        memory: 2048
        cores: 2
        ostype: l26
    expect: {fires: {nodes: [alpha]}}
  - name: the watchdog was armed again before the loss
    base: three-nodes
    lines:
      beta: |
        Mar 14 02:05:10 beta pve-ha-crm[2061]: service 'vm:140': state changed from 'started' to 'freeze'
        Mar 14 02:05:20 beta pve-ha-lrm[2070]: HA disarm requested, releasing agent lock and watchdog
        Mar 14 02:09:00 beta pve-ha-lrm[2070]: watchdog active
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync members[2]: 2 3
        Mar 14 02:13:14 beta corosync[1532]:   [QUORUM] Sync left[1]: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] A new membership (2.1e) was formed. Members left: 1
        Mar 14 02:13:14 beta corosync[1532]:   [TOTEM ] Failed to receive the leave message. failed: 1
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    files:
      beta/etc/pve/nodes/alpha/qemu-server/140.conf: |
        name: shop
        memory: 2048
        cores: 2
        ostype: l26
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      beta: |
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
