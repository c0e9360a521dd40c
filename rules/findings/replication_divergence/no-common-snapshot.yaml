id: no-common-snapshot
class: replication_divergence
title: "The replica of {guests} has diverged from its source"
summary: "Replication[[ job {lost.fields.jobid}]][[ on {node}]] could not continue from a common snapshot[[ at {lost.start}]]: \"{lost.quote}\". The replica is not updated until this is resolved, usually by a new full sync."
headline:
  subject: "Replication of {guests}"
  says: "failed"
  since: "has been failing"
  now: "is failing"
  because: "the source and the replica have no usable common snapshot"
phrases:
  guests: {"": "a guest[[ on {node}]]"}
check: "Common replication snapshots"
component: replication
course: fault
impact: {effect: unknown, text: "Replica cannot be updated"}
criticality: catastrophic
severity_reason: "the replica can no longer be updated, so a failover would use old data"
confidence: 0.93
per: node
merge: 1d
find:
  - as: lost
    any:
      - {state: job.failed, where: {cause: diverged}, on: same}
      - {event: replication.divergence, on: same}
jobs: "{lost.fields.jobid}"
guests: ["{lost.fields.sid}", "vm:{lost.fields.vmid}", "ct:{lost.fields.ctid}"]
look:
  - text: "Compare the snapshots of the guest's disks on both nodes, with their GUIDs, and see which side was written to last"
    on: "both nodes"
    command: "zfs list -Hp -t snapshot -o name,guid,creation | grep -- -{vmid}-disk-; zfs get -H written | grep -- -{vmid}-disk-"
    expect: "A GUID that both sides have would be a common snapshot. `written` above 0 on the target: somebody used the copy."
hold:
  - text: "Do not let the guest start from the copy, and destroy neither side, before it is known which one is right"
press:
  - text: "Keep the right side; on the other node rename the disk, with `old-` in front of its name, and let a full run begin"
    caution: "On the wrong node this takes the only good disk from the guest."
why: |
  Replication sends the changes since the last common snapshot. Without one HA would start the guest with data of that age, and the next full sync overwrites
  the copy.
not_to_confuse:
  - "A first run, which has no common snapshot yet and sends everything."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the job says so
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - No common base snapshot on volume(s) local-zfs:vm-101-disk-0
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a copy was written to, in the words of ZFS
    files:
      alpha/var/log/pve/replicate/201-0: |
        2026-03-14 02:13:00 201-0: start replication job
        2026-03-14 02:13:07 201-0: cannot receive incremental stream: destination rpool/data/subvol-201-disk-0 has been modified
    expect: {fires: {nodes: [alpha]}}
  - name: the target is unreachable
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1501]: 101-0: got unexpected replication job error - command '/usr/bin/ssh root@192.0.2.2 -- pvesr' failed: exit code 255
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
