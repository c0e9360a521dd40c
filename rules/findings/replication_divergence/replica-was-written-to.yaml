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
look:
  - text: "Check how much data was written to the replica"
    on: "{lost.fields.target}"
    command: "zfs list -Hp -t snapshot -o name,guid,creation | grep -- -{vmid}-disk-; zfs get -H written | grep -- -{vmid}-disk-"
hold:
  - text: "If the data written to the replica is still needed, disable replication job {lost.fields.jobid} before its next run[[ at {lost.fields.next_run}]]"
    follows_check: true
    on: "any node"
    caution: "A migration runs even a disabled job. Do not migrate the guest to {lost.fields.target}, and turn off failback if HA prefers that node."
    command: "pvesr disable {lost.fields.jobid}"
    forbids: ["pvesr enable {lost.fields.jobid}", "pvesr schedule-now {lost.fields.jobid}", "migrate {vmid}"]
press: []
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
  - name: no list of snapshots
    base: replicated-ha-guest
    expect: {could_not_check: true}
