id: replication-switched-off
class: misconfiguration
title: "Replication job {risk.fields.what}[[ of {risk.fields.guest}]] is disabled"
summary: "Replication job {risk.fields.what} is disabled, so it does not update the replica on {risk.fields.target}.[[ The guest is still replicated to {risk.fields.others}.]]"
check: "Disabled replication jobs"
predicts: old_replica
component: replication
course: fault
impact: {effect: unknown, text: "Replication disabled"}
criticality: low
severity_reason: "it only matters when the guest is started from the replica"
confidence: 0.95
per: node
merge: 0s
find:
  - {as: risk, state: config.replication, on: same}
guests: "{risk.fields.guest}"
jobs: "{risk.fields.what}"
diagnose:
  - text: "Check the age of the replica"
    on: "{risk.node}"
    command: "pvesr status"
    expect: "`LastSync` shows when the replica was last updated."
avoid: []
fix:
  - text: "Enable replication job {risk.fields.what} again, unless it is meant to stay disabled"
    aim: prevent
    on: "any node"
    caution: "The first run overwrites any changes that were made to the replica."
    command: "pvesr enable {risk.fields.what}"
    requires: replica-unchanged
    while: lasting
    where: {others: ""}
    urgency: unprotected
prevent:
  - text: "Enable replication job {risk.fields.what} once the reason for disabling it is resolved"
    on: "any node"
    caution: "The first run overwrites any changes that were made to the replica."
    command: "pvesr enable {risk.fields.what}"
    requires: replica-unchanged
    while: lasting
    where: {others: {not: ""}}
why: |
  The replica of a disabled job remains on the target node and becomes outdated. A failover to that node starts the
  guest with the old data.
not_to_confuse:
  - "A job that was disabled to preserve data on the original node after a recovery. Leave it disabled until that data is saved."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: disabled
    base: guest-on-zfs
    files:
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target beta
          source alpha
          disable
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: disabled beside a second job that still runs
    base: guest-on-zfs
    files:
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target beta
          source alpha
          disable

        local: 100-1
          target gamma
          source alpha
    expect: {fires: {nodes: [alpha], criticality: low, count: 1}}
  - name: enabled
    base: guest-on-zfs
    files:
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target beta
          source alpha
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
