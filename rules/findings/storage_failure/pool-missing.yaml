id: pool-missing
class: storage_failure
title: "ZFS pool {store.fields.pool} was not imported[[ on {node}]]"
summary: "{node} could not open or import ZFS pool {store.fields.pool}[[, first seen at {store.start}]].[[ Message: “{store.quote}”.]][[ Guests with disks on it: {store.fields.lying}.]]"
course: outage
headline:
  subject: "ZFS pool {store.fields.pool}"
  says: "was missing"
  since: "has been missing"
  now: "is missing"
  recovered: "became available again"
  nodes_after: on
  consequence: "Guests with disks on it cannot start while it is not imported."
  reason: "ZFS pool {store.fields.pool}[[ on {elsewhere}]] was missing"
impact: {effect: unknown, text: "Disk on the missing pool"}
check: "ZFS pool imports"
component: zfs
criticality: high
severity_reason: "guests with disks on a missing pool cannot start"
confidence: 0.85
per: node
merge: 1h
find:
  - {as: store, state: storage.offline, where: {kind: [zfs, zfspool], how: {not: [suspended, faulted, foreign]}, phase: ""}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
look:
  - text: "See which of its devices are missing"
    on: "{node}"
    command: "timeout -k 5 60 zpool import; lsblk"
    expect: "The pool with `state: ONLINE`: Proxmox VE imports it by itself within seconds."
hold:
  - text: "Do not force the import while another node may have the pool"
    forbids: ["zpool import -f"]
press:
  - text: "If {node} never had this pool, limit the storage to the nodes that have it: Datacenter, Storage, Edit, Nodes"
    follows_check: true
  - text: "Bring the missing devices back; Proxmox VE then imports the pool"
    while: lasting
why: |
  Guests with disks on the pool do not start; a replication or migration to this node fails.
not_to_confuse:
  - "A dataset of one guest that is missing on a pool that is there."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_zfs
examples:
  - name: no such pool
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: zfs error: cannot open 'tank': no such pool
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a dataset is missing
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1820]: zfs error: cannot open 'tank/vm-100-disk-0': dataset does not exist
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
