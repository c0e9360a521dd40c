id: iscsi-lost
class: storage_failure
title: "Storage {store.fields.storage} ({store.fields.kind}) was unreachable[[ from {node}]]"
summary: "{node} could not use {store.fields.storage} ({store.fields.kind}).[[ The problem was detected at {store.start}.]][[ {store.fields.closed_by}]][[ Message: “{store.quote}”.]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: outage
headline:
  subject: "Storage {store.fields.storage} ({store.fields.kind})"
  says: "was unreachable"
  since: "has been unreachable"
  now: "is unreachable"
  recovered: "became reachable again"
  nodes_after: from
  consequence: "[[The outage includes storage {store.fields.other_storages} on the same server, {store.fields.lost_server}.]]"
  reason: "storage {store.fields.storage} ({store.fields.kind}) was unreachable"
  mechanism: "Without its iSCSI session, the node holds back I/O until a timeout and then fails it."
phrases:
  store.fields.closed_by:
    back: "The recovery was logged at {store.end}."
    quiet: "The last error was logged at {store.end}."
    last_message: "The last error was logged at {store.end}."
    boot_end: "No recovery was detected in the log of that boot."
  store.fields.kind: {iscsi: "iSCSI", iscsidirect: "iSCSI"}
  store.fields.storage: {iscsi: "target"}
impact: {effect: unknown, text: "Disk on the unreachable storage"}
check: "iSCSI and multipath availability"
component: san
criticality: high
severity_reason: "all I/O to this storage hangs or fails while it is unreachable"
criticality_when:
  - {to: catastrophic, because: "the node logged the loss of all paths to a device, or a timeout of an iSCSI session recovery", when: {event: [storage.iscsi_lost, storage.all_paths_down], on: same}}
confidence: 0.92
per: node
merge: 10m
find:
  - {as: store, state: storage.offline, where: {kind: [iscsi, iscsidirect, multipath], phase: "", refused: ""}, on: same}
  - {as: kept, absence: {event: storage.lun_deleted, on: any, between: [store.start - 5m, store.start + 1m]}, coverage: best_effort}
  - {as: timeout, event: storage.iscsi_lost, on: same, between: [store.start, store.start + 10m], optional: true}
causes:
  - name: network
    cause: network
    prior: 0.5
    for:
      - {weight: 2.0, because: "a NIC, bond or link of the node had errors around that time", event: [nic_link_down, net.nic_reset, net.nic_error, nic_tx_hang, knet_link_down], dependency: true, on: same, between: [store.start - 5m, store.start + 2m]}
      - {weight: 1.5, because: "an iSCSI portal did not respond", event: storage.iscsi_connect_failed, where: {reason: {contains: [route, timed out, unreachable]}}, on: same, between: [store.start - 5m, store.start + 5m]}
    decided_by: "the error counters and logs of the switch ports in the storage network"
  - name: target
    cause: storage_stall
    prior: 0.5
    for:
      - {weight: 1.5, because: "an iSCSI portal did not respond, as when the target is down", event: storage.iscsi_connect_failed, where: {reason: {contains: [route, timed out, unreachable]}}, on: same, between: [store.start - 5m, store.start + 5m]}
    decided_by: "the log of the storage target"
  - name: configuration
    cause: configuration
    prior: -0.5
    for:
      - {weight: 2.0, because: "the iSCSI login of QEMU failed", event: storage.iscsi_connect_failed, where: {login: {contains: [LUN]}}, on: same}
      - {weight: 2.5, because: "an iSCSI target refused a login", event: storage.iscsi_connect_failed, where: {reason3: {contains: [initiator, authentic, target]}}, on: same, between: [store.start - 5m, store.start + 5m]}
    decided_by: "the portal address, the target name and the initiators that the target allows"
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check the iSCSI sessions and multipath paths"
    on: "{node}"
    command: "iscsiadm -m session -P 1; multipath -ll"
    expect: "every session shows `LOGGED_IN`, and every path shows `active ready`."
    allow: {program: "both tools are installed on nodes that use this type of storage"}
avoid:
  - text: "Do not remove volume groups or physical volumes that seem to be missing"
fix:
  - text: "Check that the storage target is running and reachable from {node} (lost paths are then restored automatically)"
    aim: restore
    while: lasting
  - text: "Check each guest on this storage, and reset those whose file systems became read-only (by default, writes fail after two minutes without the storage)"
    aim: restore
    where: {brief: "no", guests: {not: ""}}
    urgency: off
prevent:
  - text: "Check the file systems inside the guests that were running on this storage. Their writes failed after the timeout, which can leave them read-only"
    where: {timeout.fields.seconds: {not: ""}, guests: {not: ""}}
why: |
  Guests hang or get I/O errors while their storage is unreachable. They can remount their file systems read-only and
  then need a reset.
not_to_confuse:
  - "The failure of one of several paths. Multipath then uses the remaining paths."
  - "A LUN that was deleted intentionally."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_open_iscsi
examples:
  - name: a session times out and recovers
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel:  connection1:0: ping timeout of 5 secs expired, recv timeout 5, last rx 4295, last ping 4296, now 4297
        Mar 14 02:13:47 alpha iscsid[912]: connection1:0 is operational after recovery (3 attempts)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: QEMU cannot log in, in a task log without any time
    files:
      alpha/task.log: |
        iscsiadm: No session found.
        kvm: -drive file=iscsi://192.0.2.4/iqn.2005-10.org.example:target/0,if=none,id=drive-scsi0: iSCSI: Failed to connect to LUN : iscsi_service failed
        TASK ERROR: start failed: QEMU exited with code 1
    expect: {fires: {nodes: [alpha], cause: configuration}}
  - name: one path of two
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha multipathd[812]: mpatha: remaining active paths: 1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
