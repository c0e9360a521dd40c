id: no-disk-on-candidate
class: ha_replication_mismatch
title: "HA may try to start {guests} on {place.fields.nodes}, where a disk is not available"
summary: "An HA start on {place.fields.nodes} would fail because {place.fields.why}. HA puts a guest into the error state when its start attempts are used up."
headline:
  subject: "{guests}"
  says: "could not fail over to {place.fields.nodes}"
  since: "has been unable to fail over to {place.fields.nodes}"
  since_many: "have been unable to fail over to {place.fields.nodes}"
  now: "cannot fail over to {place.fields.nodes}"
  because: "a disk is not available there"
check: "Guest disks on failover nodes"
predicts: start_fails
component: ha
course: fault
impact: {effect: unknown, text: "Failover would fail"}
criticality: high
severity_reason: "HA may choose a node on which the guest cannot start"
criticality_when:
  - {to: catastrophic, because: "a replication job that HA depends on has never completed", when: {state: guest.placement, where: {verdict: start_fails, about: disk, never_copied: "yes"}, on: same}}
confidence: 0.9
per: node
merge: 0s
find:
  - {as: place, state: guest.placement, where: {verdict: start_fails, about: disk}, on: same}
storages: "{place.fields.storage}"
diagnose:
  - text: "Check which replication jobs exist and when they last synced"
    on: "{place.fields.home}"
    command: "pvesr list; pvesr status"
avoid: []
fix: []
prevent:
  - text: "Replicate {guests} to the other nodes, or restrict it to the nodes that have its disks with {ha_restriction}"
why: |
  After fencing, HA selects a node by priority and load without checking storage or replication. If a disk is missing
  there, the start fails, and HA retries only on nodes of the same priority before it sets the error state. A planned
  migration copies the disks first, so the problem often goes unnoticed until a node fails.
not_to_confuse:
  - "A storage that all nodes share although storage.cfg does not say so, such as LVM on a shared LUN without `shared 1`."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: no replication at all
    base: ha-guest-on-zfs
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: three nodes and one target
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target beta
    expect: {fires: {nodes: [alpha]}}
  - name: a strict group of the nodes with a copy
    base: guest-on-zfs
    files:
      alpha/etc/pve/ha/resources.cfg: |
        vm: 100
          state started
          group pair
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target beta
      alpha/etc/pve/ha/groups.cfg: |
        group: pair
          nodes alpha,beta
          restricted 1
    expect: {fires: false}
  - name: the disk is on shared storage
    base: ha-guest-on-nas
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
