id: pool-missing
class: storage_failure
title: "ZFS pool {store.fields.pool} was not imported[[ on {node}]]"
summary: "{node} could not open or import ZFS pool {store.fields.pool}[[ (detected at {store.start})]].[[ Message: “{store.quote}”.]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: outage
headline:
  subject: "ZFS pool {store.fields.pool}"
  says: "was missing"
  since: "has been missing"
  now: "is missing"
  recovered: "became available again"
  nodes_after: on
  because: "[[the pool had been imported as {store.fields.imported_as}]][[the {driver.fields.driver} driver could not initialize a disk controller]]"
  inferred: true
  lead: "[[{store.fields.unmounted}]]"
  consequence: "Guests with disks on it cannot start while it is not imported."
  reason: "ZFS pool {store.fields.pool}[[ on {elsewhere}]] was missing"
phrases:
  store.fields.unmounted: {"yes": "Its file systems had just been unmounted, as `zpool export` does."}
impact: {effect: unknown, text: "Disk on the missing pool"}
check: "Failed ZFS pool imports"
component: zfs
criticality: high
severity_reason: "guests with disks on a missing pool cannot start"
confidence: 0.85
per: node
merge: 1h
find:
  - {as: store, state: storage.offline, where: {kind: [zfs, zfspool], how: {not: [suspended, faulted, foreign, not_activated]}, phase: ""}, on: same}
  - {as: export, event: pool.unmounted, where: {path: "{store.fields.pool}"}, on: same, between: [store.start - 1m, store.start], optional: true}
  - {as: controller, event: hardware.driver_refused, where: {driver: [mpt2sas, mpt3sas, megaraid_sas, smartpqi, hpsa, aacraid, nvme]}, on: same, between: [store.start - 3m, store.start], optional: true}
  # A controller that failed in earlier boots too, while the pool was there, does not hold it.
  - as: driver
    all:
      - {event: hardware.driver_refused, where: {driver: "{controller.fields.driver}"}, on: same, between: [controller.at, controller.at]}
      - absence: {event: hardware.driver_refused, where: {driver: "{controller.fields.driver}"}, on: same, between: [store.start - 30d, store.start - 4m]}
        coverage: best_effort
    optional: true
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check whether pool {store.fields.pool} can be imported and whether any of its devices are missing"
    on: "{node}"
    command: "timeout -k 5 60 zpool import; lsblk"
    expect: "the pool is listed with `state: ONLINE`. Proxmox VE then imports it automatically."
    while: lasting
avoid:
  - text: "Do not force the import while another node could be using the pool"
    forbids: ["zpool import -f"]
fix:
  - text: "If pool {store.fields.pool} does not exist on {node}, restrict the storage[[ {store.fields.ids}]] to the nodes that have it (Datacenter > Storage > Edit > Nodes)"
    aim: restore
    follows_check: true
  - text: "Reconnect any missing devices so that Proxmox VE can import the pool"
    aim: restore
    while: lasting
why: |
  While a pool is not imported, guests with disks on it cannot start. Replication and migration of those guests to the
  node also fail.
not_to_confuse:
  - "A missing dataset of one guest in a pool that is imported."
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
