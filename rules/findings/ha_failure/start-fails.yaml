id: start-fails
class: ha_failure
title: "HA could not start {guests}"
summary: "HA reported a failed start of {guests}.[[ The first failure was logged at {fail.at}.]] When its retries on one node are used up, HA tries another node if its settings allow that."
headline:
  subject: "{guests}"
  says: "could not be started by HA"
  reason: "HA could not start {guests}"
check: "Failed HA guest starts"
component: ha
course: event
impact: {effect: down, text: "HA could not start it"}
criticality: high
severity_reason: "a guest that HA should keep running did not start"
confidence: 0.95
per: node
merge: {within: 15m, on: any}
find:
  - {as: fail, event: [ha_service_start_failed, ha_service_relocating], on: same}
  - {as: place, state: guest.placement, where: {guest: "{fail.fields.sid}", about: disk, verdict: start_fails}, on: any, optional: true}
  - {as: image, state: guest.placement, where: {guest: "{fail.fields.sid}", about: image, verdict: start_fails, row: "14"}, on: any, optional: true}
  # A missing disk has findings of its own, which explain more than the error does.
  - {as: task, state: task.failed, where: {how: start, guest: "{fail.fields.sid}", lacks: ""}, on: any, between: [fail.at - 30s, fail.at], pick: last, optional: true}
error: {text: "{task.fields.reason}", said_by: "{task.node}", during: start}
guests: "{fail.fields.sid}"
causes:
  - name: missing
    cause: configuration
    prior: 0.0
    for:
      - {weight: 3.0, because: "a volume, storage, device or bridge was reported missing or disabled at about that time", event: [guest.volume_missing, guest.storage_not_on_node, guest.storage_disabled, guest.storage_undefined, guest.device_missing, guest.bridge_missing], on: any, between: [fail.at - 5m, fail.at + 10s]}
    decided_by: "the task log of the start (`qmstart`, `vzstart`) on that node"
  - name: storage
    cause: storage_stall
    prior: -0.5
    for:
      - {weight: 2.5, because: "a storage was offline or unresponsive at that time", event: [storage.offline, storage.unreachable, storage.nfs_down, zfs_pool_suspended], on: any, between: [fail.at - 10m, fail.at + 10s]}
    decided_by: "the output of `pvesm status` on that node"
  - {name: unknown, cause: unknown, prior: 0.5, decided_by: "the task log of the start (`qmstart`, `vzstart`) on that node"}
diagnose:
  - text: "Check why the start failed"
    on: "{fail.node}"
    command: "pvenode task list --errors 1 --vmid {vmid} --limit 10"
    expect: "the list includes the failed start. Run `pvenode task log` with its UPID to see the error."
    where: {task.fields.reason: ""}
avoid:
  - while: down
    text: "Do not copy or move the disks of {guests} while HA is still trying to start it"
fix:
  - while: down
    aim: restore
    text: "[[Remove drive {image.fields.disk} from {guests}, because its image is on local storage and may be missing on other nodes]]"
    on: "the node of {guests}"
    command: "qm set {vmid} --delete {image.fields.disk}"
    urgency: off
why: |
  HA relocates a guest that fails to start until the relocation limit is reached. It then puts the guest into the error
  state.
not_to_confuse:
  - "A single failed start followed by a successful retry, which is logged as `service status ... started`."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_start_failure_policy
examples:
  - name: relocation loop
    lines:
      alpha: |
        Mar 14 02:13:15 alpha pve-ha-lrm[2094]: unable to start service vm:100 on local node after 1 retries
      beta: |
        Mar 14 02:13:20 beta pve-ha-crm[2061]: starting service vm:100 on node 'alpha' failed, relocating service.
    expect: {fires: {count: 1}}
  - name: started at once
    lines:
      alpha: |
        Mar 14 02:13:15 alpha pve-ha-lrm[2094]: starting service vm:100
        Mar 14 02:13:25 alpha pve-ha-lrm[2094]: service status vm:100 started
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      beta: |
        Mar 14 02:14:20 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
