id: copy-newer-than-recorded
class: replication_failure
title: "The replica of {ahead.fields.guest} on {ahead.fields.target} is newer than the last recorded sync"
summary: "The replica is from {ahead.fields.last}, but the last sync that {ahead.fields.source} recorded is from {ahead.fields.recorded}. This usually happens when a run is interrupted after its transfer. A failover would lose less data than the job status indicates."
check: "Replication runs that were not recorded"
component: replication
course: event
kind: state
impact: {effect: unknown, text: "Replica is newer than recorded"}
criticality: info
severity_reason: "the replica is newer than expected, and no data is at risk from that"
confidence: 0.85
per: node
find:
  - {as: ahead, state: volume.diverged, where: {rule: g, present: "yes"}, on: same}
guests: "{ahead.fields.guest}"
jobs: "{ahead.fields.jobid}"
diagnose:
  - text: "Check that the next replication run succeeded"
    on: "{ahead.fields.source}"
    command: "pvesr status"
    expect: "the state is `OK` and `LastSync` is recent."
avoid: []
fix: []
why: |
  A run that is interrupted after its transfer updates the replica but not the job status. The next run continues from
  the newest common snapshot.
not_to_confuse:
  - "A state file that was collected before the snapshots were listed."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the run's state was never saved
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":0,"last_iteration":1773457200,"last_sync":1773363600,"last_try":1773363600}}}
    expect: {fires: {nodes: [beta], criticality: info}}
  - name: the state is as old as the record
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":0,"last_iteration":1773363600,"last_sync":1773363600,"last_try":1773363600}}}
    expect: {fires: false}
  - name: it is recorded
    base: replicated-ha-guest
    files:
      alpha/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      beta/zfs-snapshots.txt: |
        rpool/data/vm-100-disk-0@__replicate_100-0_1773450000__	1111111111111111111	1773450001
        rpool/data/vm-9-disk-0@x	4444444444444444444	1773540000
      alpha/var/lib/pve-manager/pve-replication-state.json: |
        {"100":{"local/beta":{"fail_count":0,"last_iteration":1773457200,"last_sync":1773450000,"last_try":1773450000}}}
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
