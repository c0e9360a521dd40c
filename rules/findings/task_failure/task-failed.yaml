id: task-failed
class: task_failure
title: "{task.fields.type}[[ of {guests}]] {task.fields.failed_part}[[ on {node}]]"
summary: "{task.fields.type}[[ of {guests}]] {task.fields.failed_part}[[ on {node}]][[ at {task.end}]][[: “{task.fields.error}”]].[[ The log also states: “{task.fields.further_reason}”.]]"
headline:
  subject: "{task.fields.type}[[ of {guests}]]"
  says: "{task.fields.failed_part}[[ on {node}]]"
  detail: "[[{task.fields.reason}]]"
  consequence: "[[The backup that began at {backup.fields.began} has no logged end, so it is likely still running and holds the lock.]]"
check: "Other failed tasks"
course: event
impact: {effect: unknown, text: "Task failed"}
phrases:
  task.fields.failed_part: {"": failed, "*": failed, cleanup: "was carried out, but its cleanup failed"}
  task.fields.type:
    # The types and their names are those of the GUI (proxmox/pve-manager:www/manager6/Utils.js).
    "": A task
    "*": "The operation `{task.fields.type}`"
    qmclone: The clone
    vzclone: The clone
    qmmove: The disk move
    move_volume: The disk move
    resize: The disk resize
    qmconfig: A configuration change
    qmcreate: The creation
    vzcreate: The creation
    qmrestore: The restore
    vzrestore: The restore
    qmsnapshot: The snapshot
    vzsnapshot: The snapshot
    qmdelsnapshot: The snapshot removal
    vzdelsnapshot: The snapshot removal
    qmrollback: The snapshot rollback
    vzrollback: The snapshot rollback
    qmtemplate: The template conversion
    vztemplate: The template conversion
    qmreboot: The reboot
    vzreboot: The reboot
    qmshutdown: The shutdown
    vzshutdown: The shutdown
    qmstop: The stop
    vzstop: The stop
    hastop: The HA stop
    qmreset: The reset
    qmsuspend: The hibernation or suspension
    vzsuspend: The suspension
    qmdestroy: The deletion
    vzdestroy: The deletion
    imgdel: The disk removal
    imgcopy: A file copy
    download: A file download
    console: The console
    startall: The bulk start of guests
    stopall: The bulk shutdown of guests
    acmenewcert: The ACME certificate order
    acmerenew: The ACME certificate renewal
    acmeregister: The ACME account registration
    srvstart: The start of a service
    srvrestart: The restart of a service
    srvreload: The reload of a service
    clustercreate: The creation of the cluster
    clusterjoin: The cluster join
    cephcreateosd: The creation of a Ceph OSD
    cephdestroyosd: The removal of a Ceph OSD
    cephcreatemon: The creation of a Ceph monitor
    cephcreatepool: The creation of a Ceph pool
    zfscreate: The creation of a ZFS pool
    lvmcreate: The creation of a volume group
    lvmthincreate: The creation of a thin pool
    dircreate: The creation of a directory storage
    diskinit: The initialization of a disk
    wipedisk: A disk wipe
    auth-realm-sync: The realm sync
    qmpause: The pause
    qmresume: The resume
    hashutdown: The HA shutdown
    vzmount: The mount
    vzumount: The unmount
    pull_file: A file pull
    push_file: A file push
    pbs-download: The file restore download
    ociregistrypull: The pull of an OCI image
    unknownimgdel: The removal of an unknown guest's disk
    qmtunnel: The migration tunnel
    vzmtunnel: The migration tunnel
    bulk-shutdown: The bulk shutdown of guests
    bulk-suspend: The bulk suspension of guests
    suspendall: The bulk suspension of guests
    acmerevoke: The ACME certificate revocation
    acmeupdate: The ACME account update
    acmerefresh: The ACME account refresh
    acmedeactivate: The ACME account deactivation
    srvstop: The stop of a service
    reloadnetworkall: The network reload on all nodes
    cephcreatemgr: The creation of a Ceph manager
    cephcreatemds: The creation of a Ceph metadata server
    cephfscreate: The creation of a CephFS
    cephdestroymon: The removal of a Ceph monitor
    cephdestroymgr: The removal of a Ceph manager
    cephdestroymds: The removal of a Ceph metadata server
    cephdestroypool: The removal of a Ceph pool
    cephdestroyfs: The removal of a CephFS
    cephsetpool: The change of a Ceph pool
    cephsetflags: The change of the global Ceph flags
    zfsremove: The removal of a ZFS pool
    lvmremove: The removal of a volume group
    lvmthinremove: The removal of a thin pool
    dirremove: The removal of a directory storage
    auth-realm-sync-test: The realm sync preview
    # These are commands typed in a shell that have no task of their own name.
    qmset: A configuration change
    vzset: A configuration change
    qmimportdisk: The disk import
    qmimportovf: The OVF import
    qmunlink: The disk removal
    qmunlock: The unlock
    vzunlock: The unlock
    vzfsck: The file system check
    vzfstrim: The file system trim
error: {text: "{task.fields.reason}", said_by: "{task.fields.said_by}"}
criticality: low
severity_reason: "a failed task normally leaves the node and other guests running"
confidence: 0.95
per: node
merge: 1m
find:
  - {as: task, state: task.failed, where: {how: [other, restore], ordinary: ""}, on: same}
  # The lock is still configured, its backup has no result, and it is neither overdue nor waiting for an offline storage.
  - as: backup
    all:
      - {state: lock.set, where: {guest: "{task.fields.guest}", lock: backup, task: vzdump, reason: "", status: "", has_refused: "yes"}, on: same}
      - {state: lock.met, where: {guest: "{task.fields.guest}", lock: backup, held: "yes"}, on: same, between: [task.start - 1m, task.end + 1m]}
      - {absence: {state: lock.held, where: {guest: "{task.fields.guest}"}, on: same}, coverage: best_effort}
    optional: true
guests: "{task.fields.guest}"
diagnose:
  - text: "Read the log of the failed task[[ of {guests}]]"
    on: "{node}"
    command: "pvenode task log {task.fields.upid}"
    where: {upid: {not: ""}}
    explained: false
  - text: "Find the failed task, then run `pvenode task log` with its UPID to see the complete log"
    on: "{node}"
    command: "pvenode task list --errors 1 --limit 10[[ --vmid {vmid}]]"
    where: {upid: "", reason: ""}
avoid: []
fix:
  - text: "Wait for the backup of {guests} to finish, and then run the task again"
    aim: restore
    where: {backup.fields.guest: {not: ""}}
  - text: "Run the task[[ of {guests}]] again once the cause is fixed"
    aim: restore
    explained: true
    where: {failed_part: {not: cleanup}, backup.fields.guest: ""}
why: |
  A failed operation may have been carried out only in part. If it ran as a task, its log shows the completed steps.
not_to_confuse:
  - "Console sessions that were closed, and tasks that were stopped manually."
references:
  - https://pve.proxmox.com/pve-docs/pvenode.1.html
examples:
  - name: it ends in error
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:65E52C97:qmclone:206:root@pam: command failed: exit code 1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a task log alone
    files:
      alpha/var/log/pve/tasks/7/UPID_alpha_00003CEF_01EB9DE4_65E52C97_qmclone_206_root@pam_: |
        some output
        TASK ERROR: command failed: exit code 1
    expect: {fires: {nodes: [alpha]}}
  - name: it ends well, and a console is closed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CEF:01EB9DE4:65E52C97:qmclone:206:root@pam: OK
        Mar 14 02:13:08 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00003CF0:01EB9DE4:65E52C97:vncproxy:206:root@pam: Failed to run vncproxy.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
