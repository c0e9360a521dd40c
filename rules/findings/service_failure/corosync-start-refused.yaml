id: corosync-start-refused
class: service_failure
title: "A start of corosync failed[[ on {node}]] because another instance was already running"
summary: "A start of corosync failed[[ on {node}]][[ at {refused.start}]] because another instance was already running. The logs do not show whether that instance works."
check: "Refused starts of corosync"
component: cluster
course: event
headline:
  subject: "A start of corosync"
  says: "failed"
  nodes_after: on
  because: "another instance was already running"
  consequence: "The logs do not show whether that instance works."
criticality: low
severity_reason: "a second instance exits without affecting the first one"
confidence: 0.9
per: node
merge: 1h
find:
  - {as: refused, event: corosync_already_running, on: same}
  - as: working
    absence: {any: [{event: corosync_members, on: same}, {state: service.down, where: {unit: corosync}, on: same, between: [refused.start - 1m, refused.end + 1m]}]}
    coverage: best_effort
diagnose:
  - text: "Check which corosync process is running, and whether the node has quorum"
    on: "{node}"
    command: "systemctl status corosync --no-pager; ps -C corosync -o pid,lstart,args; pvecm status"
    expect: "the only corosync process is the `Main PID` of the service, and the output shows `Quorate: Yes`. In that case, no action is required."
avoid:
  - text: "Do not stop the running corosync process while HA is active on {node}, because the node would be fenced"
fix: []
why: |
  Only one corosync process can run on a node. A second start is harmless if the first process belongs to the service.
  A process that was started manually or left over keeps the service from starting.
not_to_confuse:
  - "A crash of corosync, after which no instance is running."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: nothing shows that the first instance works
    lines:
      alpha: |
        Mar 14 02:00:21 alpha corosync[48811]:   [MAIN  ] Another Corosync instance is already running.
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: the first instance has members
    lines:
      alpha: |
        Mar 14 02:00:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
        Mar 14 02:00:21 alpha corosync[48811]:   [MAIN  ] Another Corosync instance is already running.
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (6.1 seconds)
    expect: {could_not_check: true}
