id: guest-not-answering
class: service_failure
title: "{guests}[[ on {node}]] did not respond to QMP commands"
summary: "QMP commands to {guests}[[ on {node}]] failed or timed out: “{silent.quote}”.[[ The problem was detected at {silent.start}.]][[ A backup of {silent.fields.backing_up} was running when the first timeout was logged.]]"
course: outage
intermittent: {sporadic: "yes"}
headline:
  subject: "{guests}"
  says: "stopped responding to QMP commands"
  since: "has not responded to QMP commands"
  since_many: "have not responded to QMP commands"
  now: "does not respond to QMP commands"
  now_many: "do not respond to QMP commands"
  consequence: "[[A backup of {silent.fields.backing_up} was running at that time.]]"
  because: "[[{snapshot.fields.type}]]"
  reason: "{guests} stopped responding to QMP commands"
phrases:
  snapshot.fields.type: {qmdelsnapshot: "the deletion of a disk snapshot likely blocked QEMU", "*": "the creation of a disk snapshot likely blocked QEMU"}
  guests: {"": "A virtual machine"}
impact: {effect: hung, text: "QMP commands timed out"}
check: "VMs that did not respond to QMP commands"
criticality: low
severity_reason: "a QMP timeout on its own shows a problem with a VM, not with the node"
confidence: 0.8
per: node
merge: {within: 5m, on: same, edges: both}
find:
  - {as: silent, state: guest.unresponsive, on: same}
  - as: known
    absence: {state: node.ended, where: {manner: [clean, unclean, unknown]}, on: same, between: [silent.start - 1m, silent.start + 5m]}
    coverage: best_effort
  - {as: snapshot, state: task.failed, where: {guest: "{silent.fields.guest}", error: {contains: "-internal-sync' failed - got timeout"}}, on: same, between: [silent.start, silent.start], optional: true}
  - as: own_fault
    any:
      # QEMU runs no other command while it works on a snapshot of a qcow2 or RBD image.
      - {state: task.failed, where: {guest: "{silent.fields.guest}", error: {contains: "-internal-sync' failed - got timeout"}}, on: same, between: [silent.start, silent.start]}
      # A VM that had to be killed or reset was hung, whichever task failed first.
      - {state: guest.unresponsive, where: {guest: "{silent.fields.guest}", ended_by: {not: ""}}, on: same, between: [silent.start, silent.start]}
      # A reset or a shutdown that fails is a result of the hang, and does not explain it.
      - absence: {state: task.failed, where: {how: {not: backup}, type: {not: [qmreset, qmshutdown]}, guest: "{silent.fields.guest}"}, on: same, between: [silent.start - 10m, silent.start + 1m]}
        coverage: best_effort
  - as: backup_server
    all:
      - {state: storage.offline, where: {kind: pbs}, on: same, between: [silent.start, silent.start + 2m]}
      - {state: guest.unresponsive, where: {guest: "{silent.fields.guest}", backing_up: {not: ""}}, on: same, between: [silent.start, silent.start]}
    optional: true
  - as: awaited
    any:
      - {state: storage.offline, where: {hung_backup: ongoing, backing_up: "{silent.fields.guest}"}, on: same, between: [silent.start - 1h, silent.start + 5m]}
      - {state: storage.offline, where: {closed_by: "", guests: {contains: "{silent.fields.guest}"}}, on: same, between: [silent.start, silent.start + 5m]}
    optional: true
guests: "{silent.fields.guest}"
causes:
  - name: storage
    cause: storage_stall
    prior: 0.5
    for:
      - {weight: 3.0, because: "a storage was unavailable, slow or degraded around that time", state: [storage.offline, storage.slow, storage.degraded], where: {kind: {not: pbs}}, on: same, between: [silent.start - 10m, silent.end + 1m]}
      - {weight: 3.0, because: "the backup server became unavailable during a backup of the VM", state: storage.offline, where: {kind: pbs, backing_up: "{silent.fields.guest}"}, on: same, between: [silent.start - 10m, silent.end + 1m]}
      - {weight: 3.0, because: "Ceph was blocking I/O at that time", state: ceph.blocked, on: any, between: [silent.start - 1m, silent.start + 1m]}
    decided_by: "the disk latency of the VM at that time, and the state of its QEMU process if it hangs again"
  - {name: unknown, cause: unknown, prior: 0.3, decided_by: "the load of the node and whether a backup of the guest was running at that time"}
diagnose:
  - text: "Check whether any QEMU process is blocked in the kernel"
    on: "{node}"
    command: "ps -eo pid,stat,wchan:32,comm | grep kvm"
    expect: "no process shows `D` in the second column. State `D` usually means that the VM is waiting for storage I/O."
    while: lasting
avoid:
  - text: "Do not force-stop a VM that is waiting for its storage, because it resumes when the storage responds again"
fix:
  - text: "Wait until QEMU has finished the snapshot operation and this command responds"
    aim: restore
    on: "{node}"
    command: "qm status {snapshot.fields.tid} --verbose"
    caution: "Do not stop, reset or unlock {snapshot.fields.guest} before then, because that can damage a qcow2 image."
    forbids: ["qm stop {snapshot.fields.tid}", "qm reset {snapshot.fields.tid}", "qm unlock {snapshot.fields.tid}"]
    expect: "`qmpstatus: running`, and no QMP timeout. A large image can take hours."
    while: lasting
    where: {snapshot.fields.type: {not: ""}}
  - text: "If the VM is waiting for a storage, restore that storage; otherwise, stop the VM and start it again"
    caution: "Do not stop the VM while one of its snapshot, migration or disk move tasks is running."
    acts: [restart guest]
    aim: restore
    follows_check: true
    while: lasting
    where: {awaited.fields.storage: "", snapshot.fields.type: ""}
why: |
  A VM whose QEMU process does not respond cannot be shut down, migrated or backed up, and the GUI shows it with a gray
  question mark. A common cause is blocked storage I/O.
not_to_confuse:
  - "The QEMU guest agent (`guest-ping`), which is not installed in every guest."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html
examples:
  - name: the deletion of an internal snapshot blocks QEMU
    lines:
      alpha: |
        Mar 14 02:00:00 alpha qm[1500]: <root@pam> starting task UPID:alpha:000005DD:0003E15A:69B4C120:qmdelsnapshot:310:root@pam:
        Mar 14 02:00:17 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - got timeout
        Mar 14 02:00:27 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - got timeout
        Mar 14 02:00:37 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - got timeout
        Mar 14 02:00:47 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - got timeout
        Mar 14 02:10:00 alpha qm[1500]: <root@pam> end task UPID:alpha:000005DD:0003E15A:69B4C120:qmdelsnapshot:310:root@pam: VM 310 qmp command 'blockdev-snapshot-delete-internal-sync' failed - got timeout
    expect: {fires: {nodes: [alpha]}}
  - name: pvestatd asks in vain
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - unable to connect to VM 310 qmp socket - timeout after 51 retries
        Mar 14 02:13:27 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - unable to connect to VM 310 qmp socket - timeout after 51 retries
        Mar 14 02:13:47 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - unable to connect to VM 310 qmp socket - timeout after 51 retries
        Mar 14 02:14:07 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - unable to connect to VM 310 qmp socket - timeout after 51 retries
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the guest waits for the backup server to which it is being saved
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:00 alpha pvestatd[1820]: pbs1: error fetching datastores - 500 read timeout
        Mar 14 02:13:07 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - got timeout
        Mar 14 02:13:27 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - got timeout
        Mar 14 02:13:47 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - got timeout
        Mar 14 02:14:07 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - got timeout
        Mar 14 02:15:07 alpha pvescheduler[3001]: ERROR: Backup of VM 310 failed - backup write data failed: command error: http request timed out
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: once, as the guest starts
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: VM 310 qmp command failed - VM 310 qmp command 'query-proxmox-support' failed - got timeout
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
