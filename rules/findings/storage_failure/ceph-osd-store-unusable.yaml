id: ceph-osd-store-unusable
split_from: unrecognized-storage-error
class: storage_failure
title: "A Ceph OSD[[ on {node}]] could not open its object store"
summary: "A Ceph OSD[[ ({named.fields.osd})]][[ on {node}]] could not start[[ at {store.start}]]: “{store.quote}”.[[ Its database reported “{database.quote}”.]]"
course: event
headline:
  subject: "A Ceph OSD[[ ({named.fields.osd})]][[ on {node}]]"
  says: "could not open its object store"
  detail: "[[{database.quote}]]"
  reason: "a Ceph OSD[[ on {elsewhere}]] could not open its object store"
check: "Object stores of Ceph OSDs"
component: ceph
criticality: medium
severity_reason: "Ceph has one copy less of the data on that OSD until it has recovered"
confidence: 0.96
per: node
merge: 1h
find:
  - {as: store, event: storage.ceph_osd_damaged, on: same}
  - {as: unit, absence: {state: service.down, where: {unit: {contains: ceph-osd}}, on: same, between: [store.start - 1m, store.end + 1m]}, coverage: best_effort}
  - {as: named, event: storage.ceph_osd_damaged, where: {osd: {not: ""}}, on: same, between: [store.start - 10s, store.end + 10s], pick: first, optional: true}
  - {as: database, event: storage.ceph_database_corrupt, on: same, between: [store.start - 1m, store.end], pick: first, optional: true}
diagnose:
  - text: "Check which OSDs are down, and whether the remaining OSDs have all data"
    on: "{node}"
    command: "timeout 20 ceph osd tree down; timeout 20 ceph health detail"
    expect: "no placement group is `down`, `incomplete` or `unfound`."
avoid:
  - text: "Do not destroy or wipe the OSD before `ceph osd safe-to-destroy` confirms that Ceph no longer needs its data"
fix:
  - text: "Check the kernel log and the SMART data of the OSD's disk. Once Ceph has recovered, re-create the OSD on a healthy disk"
    aim: restore
why: |
  An OSD keeps its metadata in a RocksDB database. It cannot start if its disk is unreadable or that database is corrupt.
not_to_confuse:
  - "A corrupt database of a monitor, which is stored below /var/lib/ceph/mon."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pveceph.html#pve_ceph_osd_replace
examples:
  - name: the object store cannot be mounted
    lines:
      alpha: |
        Mar 14 02:13:07 alpha ceph-osd[912]: osd.2 0 OSD:init: unable to mount object store
    expect: {fires: {nodes: [alpha]}}
  - name: the OSD starts
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:14:07 alpha ceph-osd[912]: osd.2 41 log_to_monitors true
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
