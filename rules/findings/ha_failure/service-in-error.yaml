id: service-in-error
class: ha_failure
title: "HA put {guests} into the error state"
summary: "HA reported the error state for {guests}.[[ The first report is from {error.at}.]] HA does not start, stop, migrate or recover a guest in that state until the error is cleared."
headline:
  subject: "{guests}"
  says: "was in the HA error state"
  many: "were in the HA error state"
  now: "is in the HA error state"
  now_many: "are in the HA error state"
  consequence: "[[HA had moved {error.fields.sid} from {error.fields.moved_from} to {error.fields.node}.]]"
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
breaks: "ha-service:{sid}"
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
      - {weight: 0.5, because: "HA had failed to start a guest shortly before", event: [ha_service_start_failed, ha_service_relocating], on: any, between: [error.at - 30m, error.at + 5s]}
      - {weight: 2.5, because: "a volume, storage, device or bridge was reported missing or offline shortly before", event: [guest.volume_missing, guest.storage_not_on_node, guest.device_missing, guest.bridge_missing, storage.offline], on: any, between: [error.at - 30m, error.at + 5s]}
    decided_by: "the task log of the last start (`qmstart` or `hastart`)"
  - {name: unknown, cause: unknown, prior: 0.5, decided_by: "the task log of the last start, stop or migration of the guest, and the CRM log on the HA master"}
diagnose:
  - text: "Check which task of {guests} failed"
    on: "the node of {guests}"
    command: "pvenode task list --errors 1 --vmid {vmid} --limit 10"
    expect: "the list includes the failed start or stop. Run `pvenode task log` with its UPID to see the error."
    while: lasting
avoid: []
fix: []
why: |
  HA does not act on a service in the error state. It refuses every requested state except `disabled` and does not
  recover the guest if its node fails. A guest whose stop failed can still be running.
not_to_confuse:
  - "A locked or hung guest. Its task log names a lock, and HA still manages it."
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
