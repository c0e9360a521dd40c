id: share-mount-stale
class: storage_failure
title: "The mount of storage {store.fields.storage}[[ on {node}]] was stale"
summary: "{node} could not use {store.fields.storage} because its file handles were stale[[ (detected at {store.start})]]. This usually happens when the server recreates, moves or re-exports the file system.[[ Guests with disks on this storage: {store.fields.lying}.]][[ The storage holds {store.fields.serves}.]]"
course: outage
headline:
  subject: "Storage {store.fields.storage}"
  says: "was unusable"
  since: "has been unusable"
  now: "is unusable"
  recovered: "responded again"
  nodes_after: on
  because: "the mount was stale"
  reason: "the mount of storage {store.fields.storage}[[ on {elsewhere}]] was stale"
impact: {effect: unknown, text: "Disk on the stale mount"}
check: "Stale NFS mounts"
component: nas
criticality: medium
severity_reason: "the node cannot access the share through a stale mount"
criticality_when:
  - {to: high, because: "the storage is used or configured for guest disks", when: {state: storage.offline, where: {holds: guests, storage: "{store.fields.storage}"}, on: same}}
  - {to: low, because: "no known guest has a disk on it", when: {state: storage.offline, where: {holds: nothing, storage: "{store.fields.storage}"}, on: same}}
confidence: 0.93
per: node
merge: 10m
find:
  - {as: store, state: storage.offline, where: {how: stale}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose: []
avoid:
  - text: "Do not reboot {node} for this error, because remounting the share is enough"
fix: []
why: |
  An NFS client identifies files by handles that the server issues. These handles become invalid when the exported file
  system is recreated, restored or moved, and the share must then be remounted. Other nodes can be unaffected.
not_to_confuse:
  - "A server that does not respond."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html#storage_nfs
examples:
  - name: the server came back with a new file system
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:14:07 alpha pvestatd[1820]: unable to open file '/mnt/pve/nas/.tmp' - Stale file handle
        Mar 14 02:14:17 alpha pvestatd[1820]: unable to open file '/mnt/pve/nas/.tmp' - Stale file handle
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the server does not answer
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: storage 'nas' is not online
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
