id: migration-fails
class: ha_failure
title: "HA could not migrate {guests}"
summary: "HA reported a failed migration of {guests}.[[ The first failure was logged at {fail.at}.]][[ A migration to {place.fields.nodes} may fail because {place.fields.why}.]]"
headline:
  subject: "{guests}"
  says: "could not be migrated by HA"
  # Within an incident, the failed task comes first, because it states the reason.
  weight: -55
check: "Failed HA migrations"
component: ha
course: event
impact: {effect: unknown, text: "HA migration failed"}
criticality: low
severity_reason: "a failed migration normally leaves the guest on its current node"
criticality_when:
  - {to: medium, because: "the migration failed at least four times within ten minutes", when: {threshold: {event: ha_migration_failed, where: {sid: "{fail.fields.sid}"}, on: any, between: [fail.at - 10m, fail.at + 10m]}, count: 4, within: 10m}}
confidence: 0.95
per: node
merge: {within: 1h, on: any}
find:
  - {as: fail, event: ha_migration_failed, on: same}
  - {as: place, state: guest.placement, where: {guest: "{fail.fields.sid}", about: disk, verdict: start_fails}, on: any, optional: true}
guests: "{fail.fields.sid}"
diagnose:
  - text: "Check why the last migration failed"
    on: "the node of {guests}"
    command: "pvenode task list --errors 1 --vmid {vmid} --limit 10"
    expect: "the list includes the failed `qmigrate` or `vzmigrate` task. Run `pvenode task log` with its UPID to see the error."
avoid: []
fix:
  - text: "If HA keeps retrying, remove the target node from the HA rule or group of {guests} (Datacenter > HA)"
    aim: restore
    follows_check: true
why: |
  A failed migration normally leaves the guest running on its current node. The same fault can also prevent HA from
  recovering the guest on the target node after a failure.
not_to_confuse:
  - "The error state, in which HA no longer manages the guest."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: it fails once
    lines:
      beta: |
        Mar 14 02:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 02:14:20 beta pve-ha-crm[2061]: service 'vm:140' - migration failed (exit code 1)
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: {count: 1, criticality: low}}
  - name: a rule asks for a node that it cannot move to
    lines:
      beta: |
        Mar 14 02:14:20 beta pve-ha-crm[2061]: service 'vm:140' - migration failed (exit code 255)
        Mar 14 02:14:50 beta pve-ha-crm[2061]: service 'vm:140' - migration failed (exit code 255)
        Mar 14 02:15:20 beta pve-ha-crm[2061]: service 'vm:140' - migration failed (exit code 255)
        Mar 14 02:15:50 beta pve-ha-crm[2061]: service 'vm:140' - migration failed (exit code 255)
    expect: {fires: {count: 1, criticality: medium}}
  - name: it could not be stopped
    lines:
      beta: |
        Mar 14 02:00:00 beta CRON[2101]: (root) CMD (true)
        Mar 14 02:14:20 beta pve-ha-crm[2061]: service 'vm:140' stop failed (exit code 1)
        Mar 14 02:30:00 beta CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
