id: zfs-send-failed
class: replication_failure
title: "Replication[[ of {send.fields.datasets}]] with {send.fields.tool} failed"
summary: "Replication[[ of {send.fields.datasets}]] with {send.fields.tool}[[ on {node}]][[ to {send.fields.host}]] failed[[ at {send.start}]][[: “{send.fields.error}”]]. {send.fields.closed_by}"
headline:
  subject: "Replication[[ of {send.fields.datasets}]] with {send.fields.tool}[[ to {send.fields.host}]]"
  says: "failed"
  since: "failed and has had no logged success"
  now: "failed in its last logged run"
  recovered: "ran again without an error"
  detail: "[[{send.fields.error}]]"
phrases:
  send.fields.closed_by:
    succeeded: "A later transfer logged no error."
    "": "The logs show no successful transfer after that."
check: "Failed transfers of syncoid, znapzend and zfs send"
component: zfs
course: fault
impact: {effect: unknown, text: "Replica not updated", harm: copies_only}
criticality: medium
severity_reason: "the replica is not updated while its transfers fail"
criticality_when:
  - {to: low, because: "a later transfer logged no error", when: {state: send.failed, where: {closed_by: succeeded, datasets: "{send.fields.datasets}"}, on: same, between: [send.start, send.start]}}
confidence: 0.93
per: node
find:
  - {as: send, state: send.failed, where: {jobs: ""}, on: same}
guests: "{send.fields.guests}"
diagnose:
  - text: "Check whether the earlier transfer[[ to {send.fields.target}]] is still making progress or hangs"
    on: "the target host"
    command: "ps -eo pid,etime,stat,args | grep '[z]fs rec'"
    expect: "no process that has been running for much longer than a transfer takes."
    where: {error: {contains: "is already target of"}}
    while: lasting
  - text: "Check that the target host[[ {send.fields.host}]] accepts SSH connections, and that its pool is online and has free space"
    on: "the target host"
    command: "timeout -k 5 20 zpool list"
    expect: "the target pool is `ONLINE` and has free space."
    while: lasting
avoid:
  - text: "Do not delete snapshots on the source or the target until a transfer has succeeded, because the next one needs their last common snapshot"
    while: lasting
fix:
  - text: "Fix the reported error, then run {send.fields.tool} again with its usual options"
    aim: restore
    while: lasting
prevent:
  - text: "Monitor the age of the newest snapshot on the target, because Proxmox VE does not report failures of {send.fields.tool}"
why: |
  A failed transfer leaves the replica at its last received snapshot. If the source deletes that snapshot before a
  transfer succeeds, only a full transfer can update the replica again.
not_to_confuse:
  - "The built-in storage replication of Proxmox VE, which does not manage or show these transfers."
references:
  - https://pve.proxmox.com/wiki/ZFS_on_Linux
examples:
  - name: the target of znapzend is offline
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha znapzend[1501]: destination 'root@vault:cold/data' does not exist or is offline; ignoring it for this round...
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a transfer without errors
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha syncoid[1501]: Sending incremental rpool/data/vm-120-disk-0@hourly_1 ... hourly_2 (~ 4 KB):
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
