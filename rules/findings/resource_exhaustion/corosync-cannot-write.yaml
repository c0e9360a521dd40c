id: corosync-cannot-write
class: resource_exhaustion
title: "Corosync[[ on {node}]] could not write its files"
summary: "Corosync[[ on {node}]] could not write a file[[ at {full.start}]]: “{full.quote}”. This usually means that the disk or /dev/shm is full or read-only."
course: event
headline:
  subject: "Corosync"
  says: "could not write its files"
  nodes_after: on
  reason: "corosync[[ on {elsewhere}]] could not write its files"
check: "Corosync write errors"
component: cluster
criticality: high
severity_reason: "corosync exits or rejects clients when it cannot write its files"
confidence: 0.85
per: node
merge: 1h
find:
  - {as: full, event: corosync_storage_failure, on: same}
diagnose:
  - text: "Check the free space and the owner of the corosync directory"
    on: "{node}"
    command: "df -h /dev/shm /var/lib/corosync && ls -ld /var/lib/corosync"
    expect: "both file systems have free space, and the directory is owned by `root`."
avoid:
  - text: "Do not restart corosync until it can write its files, because it would fail to start"
fix:
  - text: "Free up space on any file system that is full"
    aim: restore
    while: lasting
why: |
  Corosync exits at the next membership change if it cannot store the ring ID. Its clients cannot connect if /dev/shm is
  full.
not_to_confuse:
  - "An invalid corosync configuration."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html
examples:
  - name: the ring cannot be written down
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [MAIN  ] Couldn't store new ring id 1a4 to stable storage
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a new membership
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
    expect: {could_not_check: true}
