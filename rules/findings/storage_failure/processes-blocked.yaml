id: processes-blocked
class: storage_failure
title: "The process list[[ of {node}]] shows blocked processes (state D)"
summary: "The process list[[ of {node}]] shows {list.fields.names} in uninterruptible sleep (state D). {list.fields.sign}"
check: "Blocked processes in the process list"
course: fault
headline:
  logged: true
  says: "had processes blocked in state D ({list.fields.names})"
  since: "has had processes blocked in state D ({list.fields.names})"
  since_many: "have had processes blocked in state D"
  now: "has processes blocked in state D ({list.fields.names})"
  now_many: "have processes blocked in state D"
  many: "had processes blocked in state D"
  consequence: "{list.fields.layer}"
phrases:
  list.fields.layer:
    nfs: "The process list shows a wait for an NFS share."
    cifs: "The process list shows a wait for an SMB share."
    cephfs: "The process list shows a wait for Ceph."
    zfs: "The process list shows a wait for a ZFS pool."
    fuse: "The process list shows a wait for a FUSE mount, such as /etc/pve."
    "": "An unresponsive storage is a possible cause."
  list.fields.sign:
    command: "{list.fields.first} normally finishes within seconds, but it was started {list.fields.age_minutes} minutes earlier."
    several: "{list.fields.count} processes were waiting at once. The list does not show how long they had been waiting."
    pvestatd: "pvestatd does not update the status of guests and storages while it waits. The list does not show how long it had been waiting."
criticality: medium
severity_reason: "a process that is blocked in the kernel makes no progress and usually cannot be killed"
confidence: 0.6
confidence_when:
  - {add: 0.3, because: "a command that normally finishes within seconds is among the blocked processes", when: {snapshot: processes, where: {sign: command}, on: same}}
per: node
merge: 1d
find:
  - {as: list, snapshot: processes, where: {sign: [command, several, pvestatd]}, rows: {name: {not: ""}}, on: same}
  - {as: unexplained, absence: {state: [mount.hung, service.hung], on: same}, coverage: best_effort}
diagnose:
  - text: "Check whether the same processes are still blocked, and in which kernel function"
    on: "{node}"
    command: "ps -eo pid,stat,wchan:32,comm | awk '$2 ~ /D/'"
    expect: "no process stays in the list. `nfs_...` or `rpc_...` indicates a blocked NFS share, and `zio_...` or `txg_...` a blocked ZFS pool."
avoid: []
fix:
  - text: "If the same processes stay blocked, reconnect the storage that they are waiting for"
    aim: restore
    follows_check: true
why: |
  A process in state D is waiting in the kernel, usually for I/O. If the storage does not respond, every further process
  that accesses it is blocked too, including backups and a shutdown.
not_to_confuse:
  - "A busy guest or backup, which is briefly in state D for each disk access."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: df has been running for hours
    files:
      alpha/ps.txt: |
        PID PPID STAT ELAPSED WCHAN COMMAND
        900    1 Ss     90000 do_epoll_wait pveproxy
        7001 6990 D     14400 io_schedule df
    expect: {fires: {nodes: [alpha], at_least: 0.85}}
  - name: several guests wait, with ages as clock times
    files:
      alpha/ps.txt: |
        STAT  PID     ELAPSED COMMAND WCHAN
        Dl   3001  2-03:00:00 kvm     cv_wait_common
        Dl   3002    03:00:00 kvm     cv_wait_common
        D    3003       09:10 vzdump  cv_wait_common
    expect: {fires: {nodes: [alpha]}}
  - name: kernel threads, a new command and one busy guest
    files:
      alpha/ps.txt: |
        PID PPID STAT ELAPSED WCHAN COMMAND
        410    2 D      90000 cv_timedwait_common txg_sync
        411    2 D      90000 - z_wr_iss
        412    2 D      90000 - vmbus
        3001   1 Dl     80000 io_schedule kvm
        7001 6990 D         1 io_schedule lvs
    expect: {fires: false}
  - name: only a log
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
