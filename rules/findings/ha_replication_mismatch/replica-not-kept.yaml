id: replica-not-kept
class: ha_replication_mismatch
title: "HA may start {guests} on {place.fields.nodes} from a replica that is not being updated"
summary: "A failover would lose any changes since the last sync, because {place.fields.why}."
headline:
  subject: "{guests}"
  says: "had no working replication to {place.fields.nodes}"
  since: "has had no working replication to {place.fields.nodes}"
  now: "has no working replication to {place.fields.nodes}"
  many: "had no working replication to {place.fields.nodes}"
  since_many: "have had no working replication to {place.fields.nodes}"
  now_many: "have no working replication to {place.fields.nodes}"
  because: "the job is disabled or failing"
check: "Replicas of HA guests"
predicts: old_replica
component: replication
course: fault
impact: {effect: unknown, text: "Replica is not being updated"}
criticality: high
severity_reason: "a failover would lose all data written since the last sync"
confidence: 0.9
per: node
merge: 0s
find:
  - {as: place, state: guest.placement, where: {verdict: stale, row: "5"}, on: same}
storages: "{place.fields.storage}"
diagnose:
  - text: "Check the age of the replica and whether its job is disabled"
    on: "{place.fields.home}"
    command: "pvesr list; pvesr status"
    expect: "the job is enabled and `LastSync` is recent. `LastSync` is the time of the data in the replica."
avoid:
  - text: "Do not reboot {place.fields.home} until the replica is current, because HA could start {guests} from outdated data"
fix:
  - text: "Fix the error in the log of the replication job, or enable the job if it is disabled"
    aim: restore
    requires: replica-unchanged
why: |
  HA starts a guest from the replica on the recovery node, regardless of its age. While a job is disabled or failing,
  everything written since the last sync would be missing after a recovery.
not_to_confuse:
  - "A single failed run that is followed by a successful one."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: a disabled job
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target beta
          disable
        local: 100-1
          target gamma
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":0,"last_sync":1773450000,"last_try":1773450000,"last_iteration":1773450000},"local/gamma":{"fail_count":0,"last_sync":1773450000,"last_try":1773450000}}}
    expect: {fires: {nodes: [alpha], criticality: high}}
  - name: a job that fails and fails
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target beta
        local: 100-1
          target gamma
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":97,"last_sync":1773450000,"last_try":1773450000,"last_iteration":1773450000},"local/gamma":{"fail_count":0,"last_sync":1773450000,"last_try":1773450000}}}
    expect: {fires: {nodes: [alpha]}}
  - name: both jobs run
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target beta
        local: 100-1
          target gamma
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":0,"last_sync":1773450000,"last_try":1773450000,"last_iteration":1773450000},"local/gamma":{"fail_count":0,"last_sync":1773450000,"last_try":1773450000}}}
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
