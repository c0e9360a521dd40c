id: queued-without-quorum
split_from: stuck-in-queue
class: ha_failure
title: "{guests} stayed queued in HA on a node without quorum"
summary: "`ha-manager status` shows no quorum and lists {guests} as queued. HA does not start or manage any guest on a node without quorum."
headline:
  subject: "{guests}"
  says: "stayed queued in HA"
  since: "has been queued in HA"
  since_many: "have been queued in HA"
  now: "is stuck in the HA state queued"
  now_many: "are stuck in the HA state queued"
  # The status does not date the queue, which can be older than the loss of quorum, so that is not given as its cause.
  consequence: "HA does not process a queued guest without quorum."
  # The loss of quorum leads.
  weight: -30
check: "HA services that are queued on a node without quorum"
component: ha
course: fault
kind: state
impact: {effect: unknown, text: "Queued in HA"}
criticality: high
severity_reason: "HA does not start guests on a node without quorum"
confidence: 0.9
per: node
merge: {within: 1h, on: any}
find:
  - {as: stuck, state: guest.stuck, where: {ha: queued, lacks_quorum: "yes"}, on: same}
guests: "{stuck.fields.guest}"
diagnose:
  - text: "Check that HA has processed {guests} after quorum has returned"
    on: "any node"
    command: "ha-manager status"
    expect: "the output shows `quorum OK` and an active master, and no service is queued."
avoid: []
fix: []
why: |
  A service is queued from when it is added to HA until the master processes it. Only a node with quorum can be the master.
not_to_confuse:
  - "An isolated node with an outdated copy of the HA status. The status on a node with quorum is current."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: the node has no quorum
    files:
      beta/ha-manager-status.txt: |
        quorum No quorum on node 'beta'!
        master alpha (old timestamp - dead?, Sat Mar 14 01:50:00 2026)
        lrm beta (old timestamp - dead?, Sat Mar 14 01:50:02 2026)
        service vm:140 (beta, queued)
    expect: {fires: {nodes: [beta]}}
  - name: the master has processed the service in the quorate partition
    files:
      beta/ha-manager-status.txt: |
        quorum No quorum on node 'beta'!
        lrm beta (old timestamp - dead?, Sat Mar 14 01:50:02 2026)
        service vm:140 (alpha, queued)
      alpha/ha-manager-status.txt: |
        quorum OK
        master alpha (active, Sat Mar 14 08:14:20 2026)
        lrm alpha (active, Sat Mar 14 08:14:19 2026)
        service vm:140 (alpha, started)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      beta: |
        Mar 14 02:20:00 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
