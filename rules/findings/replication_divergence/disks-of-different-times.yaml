id: disks-of-different-times
class: replication_divergence
title: "The replicated disks of {lost.fields.guest} on {lost.fields.target} are from different times"
summary: "The replica of {lost.fields.disk} is from {lost.fields.last}, but that of {lost.fields.newer_disk} is from {lost.fields.newer}. The disks are not consistent with each other, which usually happens when a replication run is interrupted."
headline:
  subject: "The replica of {lost.fields.guest} on {lost.fields.target}"
  says: "was inconsistent"
  since: "has been inconsistent"
  now: "is inconsistent"
  because: "the replicated disks are from different replication runs"
check: "Consistency of replicated disks"
component: replication
course: fault
kind: state
impact: {effect: unknown, text: "Replica is inconsistent"}
criticality: high
severity_reason: "after a failover, the disks of the guest would not match each other"
confidence: 0.85
per: node
find:
  - {as: lost, state: volume.diverged, where: {rule: e, present: "yes"}, on: same}
guests: "{lost.fields.guest}"
jobs: "{lost.fields.jobid}"
why: |
  Disks from different replication runs do not match each other. For example, a database on one disk can be older or
  newer than its transaction log on another.
not_to_confuse:
  - "A replication run that was in progress when the snapshots were listed."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the run was cut after the first disk
    base: replicated-ha-guest
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        scsi0: local-zfs:vm-100-disk-0,size=32G
        scsi1: local-zfs:vm-100-disk-1,size=32G
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773449100__	1111111111111111111	1773449101
        rpool/data/vm-100-disk-1@__replicate_100-0_1773450000__	2222222222222222222	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773449100__	1111111111111111111	1773449101
        rpool/data/vm-100-disk-1@__replicate_100-0_1773450000__	2222222222222222222	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
    expect: {fires: {nodes: [beta]}}
  - name: one run for both
    base: replicated-ha-guest
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        scsi0: local-zfs:vm-100-disk-0,size=32G
        scsi1: local-zfs:vm-100-disk-1,size=32G
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-100-disk-1@__replicate_100-0_1773450000__	2222222222222222222	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-100-disk-1@__replicate_100-0_1773450000__	2222222222222222222	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
    expect: {fires: false}
  - name: a run may be under way
    base: replicated-ha-guest
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        scsi0: local-zfs:vm-100-disk-0,size=32G
        scsi1: local-zfs:vm-100-disk-1,size=32G
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773449100__	1111111111111111111	1773449101
        rpool/data/vm-100-disk-1@__replicate_100-0_1773450000__	2222222222222222222	1773450001
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773449100__	1111111111111111111	1773449101
        rpool/data/vm-100-disk-1@__replicate_100-0_1773450000__	2222222222222222222	1773450001
    expect: {could_not_check: true}
  - name: no list of snapshots
    base: replicated-ha-guest
    expect: {could_not_check: true}
