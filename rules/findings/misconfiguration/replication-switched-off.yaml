id: replication-switched-off
class: misconfiguration
title: "Replication job {bomb.fields.what}[[ of {bomb.fields.guest}]] is disabled"
summary: "Replication job {bomb.fields.what} is disabled, so it does not update the replica on {bomb.fields.target}.[[ The guest is still replicated to {bomb.fields.others}.]]"
check: "Disabled replication jobs"
component: replication
course: fault
impact: {effect: unknown, text: "Replication disabled"}
criticality: low
severity_reason: "it only matters when the guest is started from the replica"
confidence: 0.95
per: node
merge: 0s
find:
  - {as: bomb, state: config.replication, on: same}
guests: "{bomb.fields.guest}"
jobs: "{bomb.fields.what}"
look:
  - text: "See how old the copy is"
    on: "{bomb.node}"
    command: "pvesr status"
    expect: "`LastSync`: the copy is from then."
hold: []
press:
  - text: "If the job was not disabled to protect data, compare the newest snapshots on both nodes, then enable it again"
    follows_check: true
    on: "any node"
    caution: "Its first run takes back whatever was written to the copy."
    command: "pvesr enable {bomb.fields.what}"
    where: {others: ""}
    haste: unprotected
later:
  - text: "Switch it on again once the reason for which it was disabled is gone"
    on: "any node"
    caution: "Its first run takes back whatever was written to the copy."
    command: "pvesr enable {bomb.fields.what}"
    where: {others: {not: ""}}
why: |
  A job is often switched off for an hour and forgotten. The copy stays on the target under the guest's name, and is taken for fresh when it is
  needed.
not_to_confuse:
  - "A job that was disabled to save the data of an old node after a recovery: leave it off until that is done."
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
