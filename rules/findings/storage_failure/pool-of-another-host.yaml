id: pool-of-another-host
class: storage_failure
title: "ZFS pool {store.fields.pool} was not imported[[ on {node}]] because another system used the pool last"
summary: "{node} did not import ZFS pool {store.fields.pool} because its label names another system.[[ Message: “{store.quote}”.]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: fault
headline:
  subject: "ZFS pool {store.fields.pool}[[ on {node}]]"
  says: "could not be imported"
  since: "has had no logged import"
  now: "has had no logged import"
  because: "another system used it last"
  reason: "ZFS pool {store.fields.pool}[[ on {elsewhere}]] could not be imported"
impact: {effect: unknown, text: "Disk on the missing pool"}
check: "ZFS pools last used by another system"
component: zfs
criticality: high
severity_reason: "guests with disks on a pool that is not imported cannot start"
confidence: 0.93
per: node
merge: 1h
find:
  - {as: store, state: storage.offline, where: {kind: [zfs, zfspool], how: foreign}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "List the importable pools and check which system used them last"
    on: "{node}"
    command: "timeout -k 5 60 zpool import"
avoid:
  - text: "Do not force the import while the other system is running and can access the disks, because importing a pool on two systems destroys it"
    forbids: ["zpool import -f"]
fix:
  - text: "Import the pool, and force the import once if the other system no longer exists"
    aim: restore
    requires:
      text: "Check that no other system has the pool imported, and export it there if one does"
      on: "every system that can access the disks"
      command: "timeout -k 5 20 zpool list"
      expect: "no system lists the pool."
      otherwise: "do not import it, because a pool that is imported twice is destroyed."
why: |
  The label of a ZFS pool records the system that last imported it. After the disks are moved or the node is
  reinstalled, the label no longer matches, and ZFS refuses the import.
not_to_confuse:
  - "A pool whose disks are missing."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_zfs
examples:
  - name: after a move of the disks
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: WARNING: pool 'vault7' could not be loaded as it was last accessed by another system (host: beta hostid: 0x0badc0de). See: https://openzfs.github.io/openzfs-docs/msg/ZFS-8000-EY
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the module is loaded
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha kernel: ZFS: Loaded module v2.3.4-pve1, ZFS pool version 5000, ZFS filesystem version 5
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
