id: path-lost
class: storage_failure
title: "{node} lost a path to {store.fields.storage}"
summary: "At least one path from {node} to {store.fields.storage} failed[[ (detected at {store.start})]][[: {store.fields.devices}]]. No loss of all paths was detected at that time.[[ Guests with disks on this storage: {store.fields.lying}.]]"
course: fault
headline:
  subject: "Storage {store.fields.storage}"
  says: "lost a path"
  since: "has had a failed path"
  now: "has a failed path"
  recovered: "regained a path"
  nodes_after: on
  reason: "a path to storage {store.fields.storage} failed"
impact: {effect: unknown, text: "Reduced path redundancy"}
check: "Multipath redundancy"
component: san
criticality: low
severity_reason: "path redundancy is reduced, but no loss of all paths was detected"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: store, state: storage.degraded, where: {kind: multipath, phase: ""}, on: same}
  - as: other
    absence: {any: [{state: storage.offline, where: {storage: "{store.fields.storage}"}, on: same, between: [store.start - 1m, store.start + 1m]}, {event: storage.lun_deleted, on: any, between: [store.start - 5m, store.start + 1m]}]}
    coverage: best_effort
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check the state of the multipath paths"
    on: "{node}"
    command: "multipath -ll"
    expect: "every path shows `active ready running`. A failed path shows `failed faulty`."
    allow: {program: "the tool is installed on nodes that use this type of storage"}
avoid: []
fix:
  - text: "Check the cable, switch port and storage controller of the failed path before another path fails"
    aim: restore
    urgency: unprotected
    while: lasting
why: |
  Guests keep running as long as one path works. If the last path fails, I/O to all disks on the storage stops.
not_to_confuse:
  - "A LUN that was deleted intentionally, which also makes its paths fail."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: one path of two
    files:
      alpha/multipath.txt: |2
        mpathf (36001405f00000000000000000000beef) dm-5 SAMPLE,disk
        size=50G features='0' hwhandler='1 alua' wp=rw
        `-+- policy='service-time 0' prio=50 status=active
          |- 3:0:0:5 sdq 65:0  failed faulty running
          `- 4:0:0:5 sdr 65:16 active ready running
    expect: {fires: {nodes: [alpha]}}
  - name: both paths work
    files:
      alpha/multipath.txt: |2
        mpathf (36001405f00000000000000000000beef) dm-5 SAMPLE,disk
        size=50G features='0' hwhandler='1 alua' wp=rw
        `-+- policy='service-time 0' prio=50 status=active
          |- 3:0:0:5 sdq 65:0  active ready running
          `- 4:0:0:5 sdr 65:16 active ready running
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
