id: service-in-error
class: ha_failure
title: "HA put {guests} into the error state"
summary: "HA reported the error state for {guests}[[ at {error.at}]]. HA does not start, stop, migrate or recover a guest in that state until its service is disabled and enabled again."
headline:
  subject: "{guests}"
  says: "was in the HA error state"
  many: "were in the HA error state"
  reason: "HA put {guests} into the error state"
check: "HA services in the error state"
component: ha
course: event
impact: {effect: unknown, text: "HA error state"}
criticality: high
severity_reason: "HA does not start or recover a guest in the error state"
confidence: 0.95
per: node
merge: {within: 1h, on: any}
find:
  - as: error
    any:
      - {event: crm_service_state_changed, where: {to: error}, on: same}
      - {event: [ha_service_error_state, ha_service_in_error], on: same}
      - {state: guest.error, on: same}
guests: "{error.fields.sid}"
causes:
  - name: start
    cause: configuration
    prior: 0.0
    for:
      - {weight: 2.5, because: "HA had failed to start a guest shortly before", event: [ha_service_start_failed, ha_service_relocating], on: any, between: [error.at - 30m, error.at + 5s]}
      - {weight: 1.5, because: "a volume, storage, device or bridge was reported missing shortly before", event: [guest.volume_missing, guest.storage_not_on_node, guest.device_missing, guest.bridge_missing, storage.offline], on: any, between: [error.at - 30m, error.at + 5s]}
    decided_by: "the task log of the last start (`qmstart` or `hastart`)"
  - {name: unknown, cause: unknown, prior: 0.5, decided_by: "the task log of the guest's last start, stop or migration, and the CRM's log on the master"}
look:
  - text: "Find what failed, and whether {guests} still runs"
    on: "the node of {guests}"
    command: "{tool} status {vmid}; pvenode task list --errors 1 --vmid {vmid} --limit 10"
    expect: "`running`: the guest is well, and only HA has given up on it. `stopped`: the newest failed task tells why; `pvenode task log` with its UPID shows it."
hold:
  - text: "Do not start {guests} on another node before it is certain that it runs nowhere and that its disks are there"
press:
  - text: "If {guests} runs, let HA forget the error without stopping it; once `ha-manager status` no longer lists it, ask for `--state started` again"
    follows_check: true
    on: "any node"
    command: "ha-manager set {error.fields.sid} --state ignored"
  - text: "If {guests} is stopped, fix the error in its task log, disable the service to clear the error state, then ask for `--state started` again"
    follows_check: true
    on: "any node"
    caution: "Only for a guest that is stopped: HA shuts a running one down."
    command: "ha-manager set {error.fields.sid} --state disabled"
why: |
  In the error state HA does not touch a service any more: it is not recovered if its node dies, and commands for it are refused.
not_to_confuse:
  - "A guest that is locked or stuck: there the task log names a lock, and HA still manages it."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html#ha_manager_error_recovery
examples:
  - name: every node failed to start it
    lines:
      beta: |
        Mar 14 02:14:00 beta pve-ha-crm[2061]: starting service vm:100 on node 'alpha' failed, relocating service.
        Mar 14 02:14:20 beta pve-ha-crm[2061]: recovery policy for service vm:100 failed, entering error state. Failed nodes: alpha, beta
        Mar 14 02:14:20 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'error'
    expect: {fires: {cause: configuration}}
  - name: a task log without any time
    files:
      alpha/task.log: |
        Requesting HA stop for VM 101
        service 'vm:101' in error state, must be disabled and fixed first
        TASK ERROR: command 'ha-manager crm-command stop vm:101 0' failed: exit code 255
    expect: {fires: true}
  - name: it is being recovered
    lines:
      beta: |
        Mar 14 02:14:20 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'started' to 'fence'
        Mar 14 02:15:20 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'fence' to 'recovery'
        Mar 14 02:15:20 beta pve-ha-crm[2061]: service 'vm:100': state changed from 'recovery' to 'started'  (node = beta)
    expect: {fires: false}
  - name: the log of corosync alone
    lines:
      beta: |
        Mar 14 02:14:20 beta corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
