id: ceph-monitor-without-space
class: resource_exhaustion
title: "The Ceph monitor[[ on {node}]] stopped for lack of disk space"
summary: "The Ceph monitor[[ on {node}]] reported[[ at {space.start}]] that the file system that holds its data had only {space.fields.left} ({space.fields.percent}%) free. A monitor shuts down or refuses to start at this level."
course: fault
headline:
  subject: "The Ceph monitor[[ on {node}]]"
  says: "stopped"
  since: "has stopped at least once"
  now: "has stopped at least once"
  because: "the disk of the monitor had only {space.fields.left} of free space"
  reason: "the Ceph monitor[[ on {elsewhere}]] ran low on disk space"
check: "Disk space of Ceph monitors"
component: ceph
criticality: medium
severity_reason: "Ceph blocks I/O if a majority of its monitors stops"
confidence: 0.96
per: node
merge: 1d
find:
  - {as: space, event: storage.ceph_mon_no_space, on: same}
diagnose:
  - text: "Check the free space and find the largest directories in /var"
    on: "{node}"
    command: "df -h /var/lib/ceph; du -xh --max-depth=2 /var | sort -h | tail -n 20"
    expect: "more than 5% of the file system is free. Otherwise, the monitor does not start."
avoid:
  - text: "Do not stop any other monitor, because Ceph blocks I/O without a monitor quorum"
fix:
  - text: "Free up space by running `apt clean` and moving old logs elsewhere, then start the monitor"
    aim: restore
    on: "{node}"
    command: "systemctl reset-failed ceph-mon@{node} && systemctl start ceph-mon@{node}"
    while: lasting
why: |
  A Ceph monitor shuts down when its file system has 5% or less free space (`mon_data_avail_crit`), because a full disk
  could damage its database.
not_to_confuse:
  - "Full OSDs, which hold the guest disks. The monitor data is usually stored on the root file system."
references:
  - https://docs.ceph.com/en/latest/rados/configuration/mon-config-ref/
examples:
  - name: less than 5 % are free
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha ceph-mon[912]: 2026-03-14T02:13:07.000+0000 7f1200000700 -1 error: monitor data filesystem reached concerning levels of available storage space (available: 4% 412 MiB)
        Mar 14 02:13:07 alpha systemd[1]: ceph-mon@alpha.service: Main process exited, code=exited, status=28/n/a
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a warning alone
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:14:07 alpha ceph-mon[912]: cluster [WRN] Health check failed: mon alpha is low on available space (MON_DISK_LOW)
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
