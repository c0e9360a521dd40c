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
look:
  - text: "Compare the disks of the guest on the nodes"
    on: "{place.fields.home} and {place.fields.nodes}"
    command: "zfs list -Hp -o name,used,written,creation | grep -E -- '-{vmid}-disk-'"
hold:
  - text: "Do not shut {place.fields.home} down before this is settled: HA would start {guests} from the wrong copy and say nothing"
press:
  - text: "On {place.fields.nodes}, rename the foreign disks, with `old-` in front of the name"
    caution: "Only where the guest does not run: on the wrong node this takes the disk from under it."
why: |
  HA moves the configuration of a guest and starts it; nothing checks that the disk of that name is the guest's. A copy left by a migration,
  a removed job or a restore is started without any error, and what the guest writes then makes two histories of it.
not_to_confuse:
  - "The copy of a replication job, which is meant to be there and is as old as the job's last run."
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
  - name: the disk lies on shared storage
    base: ha-guest-on-nas
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
