id: started-without-its-disk
class: ha_replication_mismatch
title: "HA moved {guests} to {node} without a required disk"
summary: "HA recovered {guests} from {moved.fields.from} to {node}. A recovery moves only the configuration. The start failed because a disk is not available on {node}[[: “{start.fields.reason}”]].[[ Disk {excluded.fields.unreplicated_disk} is excluded from replication (`replicate=0`).]]"
headline:
  subject: "{guests}"
  says: "could not start on {node}"
  because: "{start.fields.unreplicated_disk}"
  reason: "HA moved {guests} to a node without the disk"
  weight: 60
  mechanism: "HA does not consider disks when it chooses a node, and a recovery moves only the configuration."
phrases:
  start.fields.unreplicated_disk:
    "": "HA moved the configuration there without the disk"
    "*": "its disk {excluded.fields.unreplicated_disk} is excluded from replication (replicate=0)"
check: "Disks after HA recovery"
component: ha
course: event
impact: {effect: down, text: "Disk missing on the recovery node"}
proof: [start, moved]
criticality: catastrophic
severity_reason: "the guest cannot run on the node to which HA moved it"
confidence: 0.95
per: node
merge: {within: 15m, on: same}
find:
  - as: start
    state: task.failed
    where: {how: start, reason: {contains: [no such logical volume, "' does not exist", "dataset does not exist", no zvol device link, Failed to find logical volume, is not available on node]}}
    on: same
  # A missing bridge, ISO image or hook script is reported in the same words as a missing disk.
  - {as: disk, absence: {state: task.failed, where: {guest: "{start.fields.guest}", reason: {contains: ["bridge '", ":iso/", ":snippets/"]}}, on: same, between: [start.start, start.start]}, coverage: best_effort}
  - {as: moved, event: ha_service_recovered, where: {sid: "{start.fields.guest}", to: "{start.node}"}, on: any, between: [start.start - 1h, start.start + 5s]}
  - {as: excluded, state: task.failed, where: {guest: "{start.fields.guest}", unreplicated_disk: {not: ""}}, on: same, between: [start.start, start.start], optional: true}
guests: "{start.fields.guest}"
diagnose:
  - text: "Look for the removed disk of {start.fields.guest} on {moved.fields.from}, and keep it until you know that its data is not needed"
    on: "{moved.fields.from}"
    where: {start.fields.dropped: "yes"}
avoid: []
fix: []
prevent:
  - text: "Use {ha_restriction} to restrict {guests} to the nodes that have its disk or a replica, or use shared storage or ZFS replication"
    where: {unreplicated_disk: ""}
  - text: "Once {guests} runs on the node with its data, clear “Skip replication” for {excluded.fields.unreplicated_disk}, or move that disk to shared storage"
    where: {unreplicated_disk: {not: ""}}
why: |
  HA selects a recovery node by load and priority, not by storage. With the default shutdown policy `conditional`, HA
  also recovers the guests of a node that was powered off cleanly.
not_to_confuse:
  - "A shared storage that is temporarily unavailable. In that case, no node can start the guest."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_shutdown_policy
examples:
  - name: a container on local storage whose node was shut down
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'ct:107': state changed from 'fence' to 'recovery'
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'ct:107' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:05 beta pve-ha-crm[2061]: service 'ct:107': state changed from 'recovery' to 'started'  (node = beta)
        Mar 14 02:13:15 beta pve-ha-lrm[2301]: <root@pam> starting task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam:
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam: no such logical volume pve/vm-107-disk-0
        Mar 14 02:13:16 beta pve-ha-lrm[2300]: unable to start service ct:107
    expect: {fires: {nodes: [beta], criticality: catastrophic}}
  - name: a missing bridge is not a missing disk
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'vm:107' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:15 beta pve-ha-lrm[2301]: <root@pam> starting task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:107:root@pam:
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:qmstart:107:root@pam: bridge 'vmbr7' does not exist
    expect: {fires: false}
  - name: it starts where it was moved to
    lines:
      beta: |
        Mar 14 02:13:05 beta pve-ha-crm[2061]: recover service 'ct:107' from fenced node 'alpha' to node 'beta'
        Mar 14 02:13:15 beta pve-ha-lrm[2301]: <root@pam> starting task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam:
        Mar 14 02:13:16 beta pve-ha-lrm[2301]: <root@pam> end task UPID:beta:000008FE:01EB9DE4:69B4C43B:vzstart:107:root@pam: OK
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      beta: |
        Mar 14 02:14:20 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
