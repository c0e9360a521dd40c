id: replica-was-written-to
class: replication_divergence
title: "The replica of {lost.fields.guest} on {lost.fields.target} was modified"
summary: "ZFS reports {lost.fields.written} written to the replica of {lost.fields.volume} since its last snapshot. {lost.fields.former_home}"
headline:
  subject: "The replica of {lost.fields.guest} on {lost.fields.target}"
  says: "was modified"
  since: "has had writes that were never replicated"
  now: "has writes that were never replicated"
  consequence: "The next replication run discards those changes."
phrases:
  lost.fields.former_home:
    "yes": "The guest ran on {lost.fields.target} until HA recovered it, so these are likely its last writes there."
    "no": "Either the guest was started on {lost.fields.target}, or the replica was changed directly."
check: "Writes to replicas"
component: replication
course: fault
kind: state
impact: {effect: unknown, text: "Replica was modified"}
criticality: high
severity_reason: "the next replication run discards the data written to the replica"
confidence: 0.85
per: node
find:
  - {as: lost, state: volume.diverged, where: {rule: k, present: "yes"}, on: same}
guests: "{lost.fields.guest}"
jobs: "{lost.fields.jobid}"
why: |
  Each replication run rolls back any changes to the replica. If the guest was started from the replica, the data that
  it wrote there is lost.
not_to_confuse:
  - "The replica of a container, which is mounted on its node. Reading it causes small writes."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: 56 KiB since the last snapshot
    base: replicated-ha-guest
    files:
      beta/zfs-written.txt: |
        root@beta:~# zfs list -Hp -o name,used,written
        rpool/data/vm-100-disk-0	8715763712	57344
        rpool/data/vm-9-disk-0	8715763712	0
    expect: {fires: {nodes: [beta]}}
  - name: nothing since
    base: replicated-ha-guest
    files:
      beta/zfs-written.txt: |
        root@beta:~# zfs list -Hp -o name,used,written
        rpool/data/vm-100-disk-0	8715763712	0
        rpool/data/vm-9-disk-0	8715763712	0
    expect: {fires: false}
  - name: small writes to the replica of a container
    base: replicated-ha-guest
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "rootfs: local-zfs:subvol-200-disk-0,size=8G\n"
      alpha/etc/pve/replication.cfg: "local: 200-0\n\ttarget beta\n\tsource alpha\n"
      alpha/pvesr-status.txt: |
        JobID  Enabled  Target      LastSync             NextSync  Duration  FailCount  State
        200-0  No       local/beta  2026-03-14_00:15:00  -         2.5       0          OK
      alpha/zfs-list.txt: |
        NAME  WRITTEN  TYPE
        rpool/data/subvol-200-disk-0  4M  filesystem
        rpool/data/subvol-200-disk-0@__replicate_200-0_1773447300__  0  snapshot
      beta/zfs-list.txt: |
        NAME  WRITTEN  TYPE
        rpool/data/subvol-200-disk-0  96K  filesystem
        rpool/data/subvol-200-disk-0@__replicate_200-0_1773447300__  0  snapshot
    expect: {fires: false}
  - name: small writes on the node from which the container was moved
    base: replicated-ha-guest
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "rootfs: local-zfs:subvol-200-disk-0,size=8G\n"
      alpha/etc/pve/replication.cfg: "local: 200-0\n\ttarget beta\n\tsource alpha\n"
      alpha/var/lib/pve-manager/pve-replication-state.json: "{}"
      alpha/zfs-list.txt: |
        NAME  WRITTEN  TYPE
        rpool/data/subvol-200-disk-0  4M  filesystem
        rpool/data/subvol-200-disk-0@__replicate_200-0_1773447300__  0  snapshot
      beta/zfs-list.txt: |
        NAME  WRITTEN  TYPE
        rpool/data/subvol-200-disk-0  96K  filesystem
        rpool/data/subvol-200-disk-0@__replicate_200-0_1773447300__  0  snapshot
    expect: {fires: {nodes: [beta]}}
  - name: no list of snapshots
    base: replicated-ha-guest
    expect: {could_not_check: true}
