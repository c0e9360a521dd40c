id: replica-has-own-snapshot
class: replication_divergence
title: "The replica of {lost.fields.guest} on {lost.fields.target} has its own snapshot {lost.fields.snapshot}"
summary: "Snapshot {lost.fields.snapshot} was created on {lost.fields.target} after the last common snapshot and does not exist on {lost.fields.source}. The next replication run[[, scheduled for {lost.fields.next_run},]] destroys it, along with any data written to the replica."
headline:
  subject: "The replica of {lost.fields.guest} on {lost.fields.target}"
  says: "had a snapshot of its own"
  since: "has had a snapshot of its own"
  now: "has a snapshot of its own"
  consequence: "The next replication run destroys that snapshot."
check: "Snapshots created on replicas"
component: replication
course: fault
kind: state
impact: {effect: unknown, text: "Snapshot on the replica is at risk"}
criticality: medium
severity_reason: "the next replication run destroys the snapshot"
confidence: 0.85
per: node
find:
  - {as: lost, state: volume.diverged, where: {rule: d, present: "yes"}, on: same}
guests: "{lost.fields.guest}"
jobs: "{lost.fields.jobid}"
why: |
  Each replication run makes the replica identical to its source. Snapshots that exist only on the replica are removed
  without a log message.
not_to_confuse:
  - "A snapshot of the guest, which the next run copies to the replica."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: made by hand on the target
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-100-disk-0@before-test	3333333333333333333	1773450300
    expect: {fires: {nodes: [beta], criticality: medium}}
  - name: a list without times has the oldest first
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        NAME                                                     USED  AVAIL  REFER  MOUNTPOINT
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__  96K       -  4.10G  -
      beta/zfs-snapshots.txt: |
        NAME                                                     USED  AVAIL  REFER  MOUNTPOINT
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__  96K       -  4.10G  -
        rpool/data/vm-100-disk-0@before-test                     0B        -  4.10G  -
    expect: {fires: {nodes: [beta]}}
  - name: a snapshot of the guest that the last run brought, removed on the source since
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@old-state	3333333333333333333	1773440000
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
    expect: {fires: false}
  - name: no list of snapshots
    base: replicated-ha-guest
    expect: {could_not_check: true}
