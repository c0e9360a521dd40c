id: san-lost
class: storage_failure
title: "Storage connection {store.fields.storage} failed[[ on {node}]]"
summary: "{node} lost the storage connection {store.fields.storage} ({store.fields.kind}).[[ The problem was detected at {store.start}.]][[ {store.fields.closed_by}]][[ Message: “{store.quote}”.]][[ Guests with disks on this storage: {store.fields.lying}.]][[ The storage holds {store.fields.serves}.]]"
course: outage
headline:
  subject: "Storage connection {store.fields.storage} ({store.fields.kind})"
  says: "was down"
  since: "has been down"
  now: "is down"
  recovered: "came up again"
  nodes_after: on
  reason: "storage connection {store.fields.storage}[[ on {elsewhere}]] was down"
phrases:
  store.fields.closed_by:
    back: "The recovery was logged at {store.end}."
    quiet: "The last error was logged at {store.end}."
    last_message: "The last error was logged at {store.end}."
    boot_end: "No recovery was detected in the log of that boot."
  store.fields.kind: {fc: "Fibre Channel", network disk: "network block device"}
  store.fields.storage: {Fibre Channel: "to the SAN", network disk: "to a remote disk"}
impact: {effect: unknown, text: "Disk on the disconnected storage"}
check: "Fibre Channel and network block device connections"
criticality: high
severity_reason: "guests that depend on this connection hang or get I/O errors unless another path works"
confidence: 0.88
per: node
merge: 1h
find:
  - {as: store, state: storage.offline, where: {kind: [fc, network disk], phase: ""}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "List the detected disks and review the first kernel errors"
    on: "{node}"
    command: "lsblk -o NAME,TRAN,HCTL,SIZE,STATE[[; journalctl _TRANSPORT=kernel --since {store.start} --no-pager | head -n 100]]"
avoid:
  - text: "Do not remove volume groups or physical volumes that seem to be missing"
fix:
  - text: "Check the cable, transceiver and switch port of the connection, and that the storage or peer node is running"
    aim: restore
    while: lasting
why: |
  Guests that depend on a failed storage connection hang or get I/O errors. Their file systems can become read-only.
not_to_confuse:
  - "A link that goes down while the node boots or shuts down."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: the Fibre Channel link goes down
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: qla2xxx [0000:3b:00.0]-500b:3: LOOP DOWN detected (2 3 0 0).
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the link comes up
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: qla2xxx [0000:3b:00.0]-500a:3: LOOP UP detected (16 Gbps).
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
