id: newer-data-on-old-node
class: replication_divergence
title: "{lost.fields.target} holds newer data of {lost.fields.guest} than the disk in use"
summary: "The volume on {lost.fields.target} is from {lost.fields.last}[[, but the disk in use on {lost.fields.source} was last synced at {lost.fields.source_last}]]. The next replication from {lost.fields.source} to {lost.fields.target}[[, scheduled for {lost.fields.next_run},]] rolls that volume back and destroys the newer data."
headline:
  subject: "{lost.fields.guest}"
  says: "was missing its newest data"
  since: "has been missing its newest data"
  now: "is missing its newest data"
  because: "the newest data exists only on {lost.fields.target}"
check: "Newer data on replication targets"
component: replication
course: fault
kind: state
impact: {effect: data_lost, text: "Newest data is only on the old node"}
criticality: catastrophic
severity_reason: "the next replication run destroys the newer data"
confidence: 0.9
per: node
find:
  - {as: lost, state: volume.diverged, where: {rule: l, present: "yes"}, on: same}
guests: "{lost.fields.guest}"
jobs: "{lost.fields.jobid}"
why: |
  After a recovery, a guest runs on the data of the last sync. Later writes exist only on the old node, and replication
  in the reverse direction rolls them back.
not_to_confuse:
  - "A replication run in progress, during which the source has the newer snapshot."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the guest went on from an older copy
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773363600__	1111111111111111111	1773363601
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	2222222222222222222	1773450001
        rpool/data/vm-100-disk-0@__replicate_100-0_1773363600__	1111111111111111111	1773363601
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
    expect: {fires: {nodes: [beta]}}
  - name: both have the last run's snapshot
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
    expect: {fires: false}
  - name: the lists may be of different times
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773449100__	1111111111111111111	1773449101
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	2222222222222222222	1773450001
    expect: {could_not_check: true}
  - name: no list of snapshots
    base: replicated-ha-guest
    expect: {could_not_check: true}
