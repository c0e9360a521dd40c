id: foreign-copy-would-start
class: ha_replication_mismatch
title: "HA would start {guests} on {place.fields.nodes} with foreign or old data"
summary: "After a failover, the guest would start from the wrong disk without any error, because {place.fields.why}."
headline:
  subject: "{guests}"
  says: "was at risk of starting on {place.fields.nodes} with foreign or old data"
  since: "has been at risk of starting on {place.fields.nodes} with foreign or old data"
  now: "is at risk of starting on {place.fields.nodes} with foreign or old data"
  many: "were at risk of starting on {place.fields.nodes} with foreign or old data"
  since_many: "have been at risk of starting on {place.fields.nodes} with foreign or old data"
  now_many: "are at risk of starting on {place.fields.nodes} with foreign or old data"
  because: "a leftover disk there has the same name"
check: "Leftover disks on failover nodes"
predicts: wrong_data
component: ha
course: fault
impact: {effect: unknown, text: "Failover would use the wrong disk"}
criticality: catastrophic
severity_reason: "a failover would start the guest from the wrong disk without any error"
confidence: 0.9
per: node
find:
  - {as: place, state: guest.placement, where: {verdict: wrong_data, about: disk}, on: same}
storages: "{place.fields.storage}"
diagnose:
  - text: "Compare the disks of {guests} on these nodes"
    on: "{place.fields.home} and {place.fields.nodes}"
    command: "zfs list -Hp -o name,used,written,creation | grep -E -- '-{vmid}-'"
avoid:
  - text: "Do not shut down {place.fields.home} until this is fixed, because HA could start {guests} from the wrong disk without any error"
fix:
  - text: "Rename the leftover disks of {guests} on {place.fields.nodes} with the prefix `old-`"
    aim: prevent
    follows_check: true
    caution: "Do this only on nodes where the guest is not running. Otherwise, the guest loses its active disk."
why: |
  HA moves the configuration of a guest and starts it without verifying the contents of its disks. A volume left by a
  migration, a removed replication job or a restore is used without any error. The data on the two nodes then diverges.
not_to_confuse:
  - "The replica of an active replication job, which is as old as the last sync."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: a copy that no job keeps
    base: ha-guest-on-zfs
    files:
      beta/zfs-list.txt: |
        NAME                       USED  AVAIL     REFER  MOUNTPOINT
        rpool/data/vm-100-disk-0  8.12G   120G     8.01G  -
    expect: {fires: {nodes: [alpha]}}
  - name: a job keeps it
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/replication.cfg: |
        local: 100-0
          target beta
        local: 100-1
          target gamma
      beta/zfs-list.txt: |
        NAME                       USED  AVAIL     REFER  MOUNTPOINT
        rpool/data/vm-100-disk-0  8.12G   120G     8.01G  -
    expect: {fires: false}
  - name: the disk is on shared storage
    base: ha-guest-on-nas
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
