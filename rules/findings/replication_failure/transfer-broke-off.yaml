id: transfer-broke-off
class: replication_failure
title: "A replication or disk transfer[[ on {node}]] failed: {broken.quote}"
summary: "A replication or disk transfer[[ on {node}]] failed: “{broken.quote}”."
headline:
  subject: "A replication or disk transfer[[ on {node}]]"
  says: "failed"
  detail: "{broken.quote}"
check: "Failed disk transfers between nodes"
course: event
error: {lines: broken, during: replication}
criticality: low
severity_reason: "a failed transfer leaves the source disk unchanged"
confidence: 0.85
per: node
merge: 1h
find:
  - as: broken
    any:
      - {event: [replication.transfer_broken, replication.target_missing, replication.target_full, replication.clock_problem, replication.location_conflict], where: {sender: ""}, on: same}
      - {event: command.failed, where: {command: {contains: __replicate_}}, on: same}
  - as: known
    absence: {any: [{state: job.failing, where: {error: {contains: "{broken.fields.command}"}}, on: any}, {state: [job.failed, task.failed, volume.diverged], on: any, between: [broken.start - 1h, broken.end + 1h]}, {event: [migration.failed, migration.aborted, migration.transfer_failed], on: same, between: [broken.start - 10m, broken.end + 10m]}]}
    coverage: best_effort
diagnose:
  - text: "Check which replication jobs are failing and when they last synced"
    on: "{node}"
    command: "pvesr status"
    expect: "every job has the state `OK` and a recent `LastSync`."
avoid: []
fix:
  - text: "Check the free space and the volume on the target, the network path to it, and the clocks of both nodes"
    aim: restore
    while: lasting
    explained: false
why: |
  A replica is not updated until a transfer succeeds, so a failover would use older data. Replication jobs retry
  automatically.
not_to_confuse:
  - "A failure that names its replication job, which is reported with its guest."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: the sender breaks off
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1830]: warning: cannot send 'tank/vm-310-disk-0@__replicate_310-0_1773450000__': signal received
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: it goes well
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
