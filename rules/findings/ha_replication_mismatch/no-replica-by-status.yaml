id: no-replica-by-status
class: ha_replication_mismatch
title: "HA manages {guests}, but no replica or shared storage was found"
summary: "The HA status lists {guests} as started on {node}. The storage list shows no shared storage for these disks, and {guest.fields.basis}. A start on another node would likely fail."
phrases:
  guest.fields.basis:
    no_job: "the list of replication jobs has no job for them"
    no_zfs: "no ZFS pool that could replicate them"
headline:
  subject: "{guests}"
  says: "likely could not fail over"
  since: "has likely been unable to fail over"
  since_many: "have likely been unable to fail over"
  now: "likely cannot fail over"
  because: "no replica or shared storage was found"
check: "Replicas of HA guests in status output"
predicts: start_fails
component: ha
course: fault
kind: state
impact: {effect: unknown, text: "Failover would likely fail"}
criticality: high
severity_reason: "HA may choose a node on which the guest cannot start"
confidence: 0.75
confidence_when:
  - {add: -0.2, because: "a directory storage could be marked as shared in storage.cfg, which is not in the bundle", when: {state: guest.unreplicated, where: {may_be_shared: "yes"}, on: same}}
per: node
merge: 0s
find:
  - {as: guest, state: guest.unreplicated, on: same}
diagnose:
  - text: "Check which storages are shared, which replication jobs exist, and where HA may start {guests}"
    on: "{node}"
    command: "cat /etc/pve/storage.cfg; pvesr list; ha-manager config"
avoid: []
fix: []
prevent:
  - text: "Replicate {guests} to the other nodes, or move the disks to shared storage"
why: |
  An HA recovery moves only the configuration of a guest. Its disks must be on shared storage or replicated to the new
  node. Status output does not show the disks of a guest or the HA rules that restrict it to one node.
not_to_confuse:
  - "A guest that a strict HA rule keeps on one node, so that HA only restarts it there."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: only another guest has a job
    files:
      alpha/terminal.txt: |
        root@alpha:~# ha-manager status
        quorum OK
        master alpha (active, Sat Mar 14 02:13:05 2026)
        lrm alpha (active, Sat Mar 14 02:13:05 2026)
        lrm beta (active, Sat Mar 14 02:13:07 2026)
        service vm:100 (alpha, started)
        root@alpha:~# pvesr status
        JobID      Enabled    Target                           LastSync             NextSync   Duration  FailCount State
        101-0      Yes        local/beta            2026-03-14_02:00:02  2026-03-14_02:15:00        2.5          0 OK
        root@alpha:~# pvesm status
        Name             Type     Status           Total            Used       Available        %
        local             dir     active            1000             100             900   10.00%
        data          zfspool     active            1000             100             900   10.00%
    expect: {fires: {nodes: [alpha]}}
  - name: the guest has a job
    files:
      alpha/terminal.txt: |
        root@alpha:~# ha-manager status
        quorum OK
        master alpha (active, Sat Mar 14 02:13:05 2026)
        lrm alpha (active, Sat Mar 14 02:13:05 2026)
        lrm beta (active, Sat Mar 14 02:13:07 2026)
        service vm:100 (alpha, started)
        root@alpha:~# pvesr status
        JobID      Enabled    Target                           LastSync             NextSync   Duration  FailCount State
        100-0      Yes        local/beta            2026-03-14_02:00:02  2026-03-14_02:15:00        2.5          0 OK
        root@alpha:~# pvesm status
        Name             Type     Status           Total            Used       Available        %
        local             dir     active            1000             100             900   10.00%
        data          zfspool     active            1000             100             900   10.00%
    expect: {fires: false}
  - name: the jobs of the guest's node are not listed
    files:
      alpha/terminal.txt: |
        root@alpha:~# ha-manager status
        quorum OK
        master alpha (active, Sat Mar 14 02:13:05 2026)
        lrm alpha (active, Sat Mar 14 02:13:05 2026)
        lrm beta (active, Sat Mar 14 02:13:07 2026)
        service vm:100 (beta, started)
        root@alpha:~# pvesr status
        JobID      Enabled    Target                           LastSync             NextSync   Duration  FailCount State
        101-0      Yes        local/beta            2026-03-14_02:00:02  2026-03-14_02:15:00        2.5          0 OK
        root@alpha:~# pvesm status
        Name             Type     Status           Total            Used       Available        %
        local             dir     active            1000             100             900   10.00%
        data          zfspool     active            1000             100             900   10.00%
    expect: {fires: false}
  - name: there is shared storage
    files:
      alpha/terminal.txt: |
        root@alpha:~# ha-manager status
        quorum OK
        master alpha (active, Sat Mar 14 02:13:05 2026)
        lrm alpha (active, Sat Mar 14 02:13:05 2026)
        lrm beta (active, Sat Mar 14 02:13:07 2026)
        service vm:100 (alpha, started)
        root@alpha:~# pvesr status
        JobID      Enabled    Target                           LastSync             NextSync   Duration  FailCount State
        101-0      Yes        local/beta            2026-03-14_02:00:02  2026-03-14_02:15:00        2.5          0 OK
        root@alpha:~# pvesm status
        Name             Type     Status           Total            Used       Available        %
        local             dir     active            1000             100             900   10.00%
        data          rbd     active            1000             100             900   10.00%
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
