id: ha-start-without-disk
class: ha_replication_mismatch
title: "HA could not start {guests}[[ on {nodes}]] because {start.fields.lacks}"
summary: "An HA start of {guests} failed[[ on {node}]][[ at {start.end}]]: “{start.fields.reason}”. The disk may be on another node without a replica, or its storage may have been unavailable."
headline:
  subject: "{guests}"
  says: "could not be started by HA"
  nodes_after: on
  because: "{start.fields.lacks}"
  reason: "a disk of {guests} was not found"
  weight: 50
phrases:
  start.fields.lacks:
    disk: "volume {start.fields.volume} was not found"
    unnamed_disk: "a disk was not found"
    storage: "storage {start.fields.lacked_name} was not available there"
    pool: "storage pool {start.fields.lacked_name} was not found"
    vg: "volume group {start.fields.lacked_name} was not found"
check: "Disks at HA starts"
component: ha
course: event
impact: {effect: unknown, text: "Start failed; disk not found"}
criticality: high
severity_reason: "the guest cannot run on a node that lacks its disk"
confidence: 0.75
per: node
merge: {within: 15m, on: any, by: [lacks, lacked_name]}
find:
  - as: start
    state: task.failed
    where: {how: start, lacks: {not: ""}, left_on: "", failed_mount: ""}
    on: same
  - as: managed
    any:
      - {state: task.failed, where: {started_by: ha, upid: "{start.fields.upid}", tid: "{start.fields.tid}"}, on: same}
      - {snapshot: task_log, where: {started_by: ha, tid: "{start.fields.tid}"}, on: same}
      - {event: ha_service_start_failed, where: {sid: "{start.fields.guest}"}, on: same, between: [start.start, start.end + 1m]}
guests: "{start.fields.guest}"
diagnose: []
avoid: []
fix: []
prevent:
  - text: "If {guests} uses local storage, replicate it to the other nodes, or restrict it to the nodes that have its disks with {ha_restriction}"
    where: {reason: {contains: [logical volume, dataset, zvol, local, pool, not available]}}
why: |
  HA selects a node by load and priority, not by storage, and a recovery moves only the configuration of a guest.
not_to_confuse:
  - "A pool or volume group that was not yet active when the guest was started."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: the task log alone
    files:
      alpha/task-qmstart-100.log: |
        task started by HA resource agent
        TASK ERROR: no such logical volume pve/vm-100-disk-0
    expect: {fires: {nodes: [alpha]}}
  - name: a bridge is missing
    lines:
      alpha: |
        Mar 14 02:13:16 alpha pve-ha-lrm[2301]: <root@pam> end task UPID:alpha:000008FE:01EB9DE4:69B4C43B:qmstart:100:root@pam: bridge 'vmbr1' does not exist
        Mar 14 02:13:16 alpha pve-ha-lrm[2300]: unable to start service vm:100
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
