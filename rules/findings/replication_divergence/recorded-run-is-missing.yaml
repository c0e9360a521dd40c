id: recorded-run-is-missing
class: replication_divergence
title: "The replica of {lost.fields.guest} on {lost.fields.target} is older than the last recorded sync"
summary: "{lost.fields.source} recorded a sync at {lost.fields.recorded}, but the replica is from {lost.fields.last}. Either the replica was rolled back, or the data never arrived."
headline:
  subject: "The replica of {lost.fields.guest} on {lost.fields.target}"
  says: "was older than the last recorded sync"
  since: "has been older than the last recorded sync"
  now: "is older than the last recorded sync"
check: "Replicas compared with the job status"
component: replication
course: fault
kind: state
impact: {effect: unknown, text: "Replica is older than recorded"}
criticality: high
severity_reason: "a failover would lose more data than the job status indicates"
confidence: 0.85
per: node
find:
  - {as: lost, state: volume.diverged, where: {rule: f, present: "yes"}, on: same}
guests: "{lost.fields.guest}"
jobs: "{lost.fields.jobid}"
why: |
  The job status is recorded on the source and does not reflect changes to the replica. HA would start the guest with
  older data than `pvesr status` indicates.
not_to_confuse: []
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the copy was rolled back
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-100-disk-0@__replicate_100-0_1773363600__	2222222222222222222	1773363601
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773363600__	2222222222222222222	1773363601
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":0,"last_sync":1773450000,"last_try":1773450000}}}
    expect: {fires: {nodes: [beta]}}
  - name: the copy is of the recorded run
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":0,"last_sync":1773450000,"last_try":1773450000}}}
    expect: {fires: false}
  - name: no list of snapshots
    base: replicated-ha-guest
    expect: {could_not_check: true}
