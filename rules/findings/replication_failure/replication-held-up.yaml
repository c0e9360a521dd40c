id: replication-held-up
class: replication_failure
title: "Replication[[ on {node}]] was blocked by a run that held the lock"
summary: "The replication scheduler[[ on {node}]] repeatedly failed to acquire its lock[[ from {block.start}]][[ to {block.end}]]. No other replication job can start on a node while one run holds that lock."
headline:
  subject: "Replication[[ on {node}]]"
  says: "was blocked"
  since: "has been blocked"
  now: "is blocked"
  because: "an earlier run held the replication lock"
check: "Persistent waits for the replication scheduler lock"
component: replication
course: fault
intermittent: true
criticality: medium
severity_reason: "no replica is updated from the node while the lock is held"
confidence: 0.8
per: node
merge: 1h
find:
  - as: block
    threshold: {event: replication.scheduler_blocked, on: same}
    count: 30
    in_excerpt: 3
    within: 2h
diagnose:
  - text: "Check for a replication run that is stuck"
    on: "{node}"
    command: "ps -eo pid,stat,etime,args | grep -E 'pvesr|pvesm export|zfs send' | grep -v grep; pvesr status"
    expect: "no replication process has been running for hours. State `D` means that the process is waiting for storage I/O."
    allow: {hang: "`pvesr status` only reads files"}
avoid:
  - text: "Do not rely on the replicas of the guests on {node} until you have checked their last sync"
fix:
  - text: "Restore the network path to the target or its ZFS pool, or terminate the stuck run, so that replication can resume"
    aim: restore
    while: lasting
why: |
  A node runs its replication jobs one at a time under a single lock. A transfer that hangs on a dead connection or a
  suspended pool blocks all jobs without marking them as failed.
not_to_confuse:
  - "The first full sync of a large disk, which can take hours."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesr.html
examples:
  - name: for an hour
    lines:
      alpha: |
        Mar 14 01:00:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:02:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:04:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:06:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:08:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:10:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:12:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:14:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:16:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:18:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:20:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:22:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:24:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:26:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:28:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:30:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:32:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:34:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:36:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:38:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:40:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:42:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:44:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:46:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:48:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:50:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:52:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:54:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:56:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:58:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 02:00:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 02:02:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 02:04:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 02:06:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 02:08:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 02:10:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 02:12:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 02:14:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 02:16:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 02:18:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 03:10:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 03:11:00 alpha systemd[1]: Started x.service.
        Mar 14 03:12:00 alpha pvestatd[1502]: status update time (6.1 seconds)
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: for some minutes
    lines:
      alpha: |
        Mar 14 01:00:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:02:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:04:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:06:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 01:08:30 alpha pvescheduler[1501]: replication: can't lock file '/var/lock/pvesr.lck' - got timeout
        Mar 14 03:10:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 03:11:00 alpha systemd[1]: Started x.service.
        Mar 14 03:12:00 alpha pvestatd[1502]: status update time (6.1 seconds)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
