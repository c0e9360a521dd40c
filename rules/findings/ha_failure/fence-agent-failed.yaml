id: fence-agent-failed
class: ha_failure
title: "A hardware fencing attempt failed[[ on {node}]]"
summary: "HA[[ on {node}]] could not fence a node with a fence device[[ at {failed.start}]]: “{failed.quote}”."
headline:
  subject: "A hardware fencing attempt"
  says: "failed"
  nodes_after: on
  detail: "{failed.quote}"
check: "Failures of single fence agents"
component: ha
course: event
criticality: medium
severity_reason: "HA does not recover the guests of a node until it is fenced"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: failed, event: ha_fence_agent_failed, on: same}
  - {as: others_remain, absence: {event: ha_fencing_failed, on: same, between: [failed.start, failed.end + 10m]}, coverage: best_effort}
diagnose:
  - text: "Check the HA state of the nodes and the configured fence devices"
    on: "any node"
    command: "ha-manager status --verbose && cat /etc/pve/ha/fence.cfg"
avoid:
  - text: "Do not start the guests of the unresponsive node elsewhere until you have confirmed that it is powered off"
fix:
  - text: "Fix the address, credentials or agent of the fence device in /etc/pve/ha/fence.cfg"
    aim: restore
why: |
  HA tries the fence devices of a node in order. A device that fails delays the recovery of the guests of that node.
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: an agent fails
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: fence job for node 'beta' failed, command 'fence_ipmilan' exited with '1'
    expect: {fires: {nodes: [alpha]}}
  - name: all devices fail, which is its own finding
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-crm[1950]: fence job for node 'beta' failed, command 'fence_ipmilan' exited with '1'
        Mar 14 02:13:17 alpha pve-ha-crm[1950]: tried all fence devices for node 'beta'
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:25:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
