id: replica-diverged
class: replication_divergence
title: "The replica of {lost.fields.guest} on {lost.fields.target} has diverged"
summary: "{lost.fields.rule}.[[ The newest replication snapshot listed on {lost.fields.target} is from {lost.fields.last}.]][[ {lost.fields.source} recorded a later successful sync at {lost.fields.later_sync}, but the list of {lost.fields.target} lacks its snapshot.]]"
headline:
  subject: "The replica of {lost.fields.guest} on {lost.fields.target}"
  says: "was unusable for replication"
  since: "has been unusable for replication"
  now: "is unusable for replication"
  because: "the source and the replica have no snapshot in common"
  mechanism: "Without a common snapshot, replication cannot update the replica, so a failover would lose all changes since the last successful sync."
phrases:
  lost.fields.rule:
    a: "{lost.fields.source} and {lost.fields.target} have no common snapshot of {lost.fields.volume}, so incremental replication cannot succeed"
    b: "The snapshots of {lost.fields.volume} on {lost.fields.source} and {lost.fields.target} have the same names but different GUIDs, so their histories differ"
    c: "The snapshots of {lost.fields.volume} on {lost.fields.source} and {lost.fields.target} have the same names but different creation times"
check: "Snapshots of sources and replicas"
component: replication
course: fault
kind: state
impact: {effect: unknown, text: "Replica cannot be updated"}
criticality: catastrophic
severity_reason: "the replica can no longer be updated, so a failover would use old data"
confidence: 0.93
confidence_when:
  - {add: -0.1, because: "the snapshot lists contain creation times but no GUIDs", when: {state: volume.diverged, where: {rule: c}, on: same}}
per: node
find:
  - {as: lost, state: volume.diverged, where: {rule: [a, b, c], present: "yes"}, on: same}
guests: "{lost.fields.guest}"
jobs: "{lost.fields.jobid}"
why: |
  Replication sends the changes since the last common snapshot. Without one, the replica is no longer updated, and HA
  would start the guest with outdated data. A new full sync replaces the replica.
not_to_confuse:
  - "Snapshot lists that were collected at different times. A job keeps only its latest snapshot, so an older list shows a different one."
  - "A job whose first run has not succeeded yet."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: no common snapshot, long after both
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773363600__	2222222222222222222	1773363601
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
    expect: {fires: {nodes: [beta], criticality: catastrophic}}
  - name: a cleaner took the job's snapshot from the source, minutes after the last run
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@hourly-0115	1111111111111111111	1773450300
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	2222222222222222222	1773450001
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"duration":4.1,"fail_count":0,"last_sync":1773450000,"last_try":1773450000}}}
    expect: {fires: {nodes: [beta]}}
  - name: the target lacks a run that was over long before its list was made
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773449100__	2222222222222222222	1773449101
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773450240
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"duration":4.1,"fail_count":0,"last_sync":1773450000,"last_try":1773450000}}}
    expect: {fires: {nodes: [beta]}}
  - name: the same while the run goes on
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773449100__	2222222222222222222	1773449101
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773450240
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"duration":4.1,"fail_count":0,"last_sync":1773449100,"last_try":1773450000,"pid":4711,"ptime":"88"}}}
    expect: {could_not_check: true}
  - name: snapshots that both nodes make by a timer are no common ones
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-100-disk-0@hourly-0115	2111111111111111111	1773450300
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-100-disk-0@hourly-0115	3111111111111111111	1773450300
    expect: {fires: false}
  - name: one name and two GUIDs
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	2222222222222222222	1773450001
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
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773449100__	2222222222222222222	1773449101
    expect: {could_not_check: true}
  - name: no list of snapshots
    base: replicated-ha-guest
    expect: {could_not_check: true}
