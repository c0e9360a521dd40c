id: pool-degraded
class: storage_failure
title: "ZFS pool {store.fields.pool}[[ on {node}]] was {store.fields.how}"
summary: "ZFS pool {store.fields.pool}[[ on {node}]] was {store.fields.how}[[ (detected at {store.start})]].[[ Affected devices: {store.fields.devices}.]][[ {store.fields.closed_by}]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: fault
kind: state
headline:
  subject: "ZFS pool {store.fields.pool}[[ on {node}]]"
  says: "was {store.fields.how}"
  since: "has been {store.fields.how}"
  now: "is {store.fields.how}"
  because: "[[{store.fields.unusable} became unusable]]"
  detail: "[[{store.fields.devices}]]"
  reason: "ZFS pool {store.fields.pool}[[ on {elsewhere}]] was {store.fields.how}"
phrases:
  store.fields.closed_by:
    back: "The devices were online again at {store.end}."
    up: "A later output shows that the pool is online again."
    resilvered: "A resilver finished at {store.end}."
    quiet: "The logs do not show a repair."
    boot_end: "The logs do not show a repair before the node went down."
  store.fields.how: {rebuilding: "degraded and resilvering", errors: "reporting disk errors", device: "online with a failed or missing device", device_event: "reporting a device fault", "": "degraded"}
impact: {effect: unknown, text: "Disk on the affected pool"}
check:
  name: "Degraded ZFS pools"
  outputs: [zpool_status]
component: zfs
criticality: medium
severity_reason: "a failed or unreliable device can reduce the redundancy or performance of the pool"
confidence: 0.95
per: node
merge: 1h
find:
  - {as: store, state: storage.degraded, where: {kind: [zfs, zfspool]}, on: same}
  # A pool that the loss of a device suspends has not merely lost redundancy.
  - as: usable
    absence: {state: storage.offline, where: {how: suspended, pool: "{store.fields.pool}"}, on: same, between: [store.start, store.start + 1m]}
    coverage: best_effort
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check the state of each device, and whether the pool is resilvering"
    on: "{node}"
    command: "timeout -k 5 20 zpool status -v"
    expect: "every device is `ONLINE` once the fault is repaired. If the output shows `resilver in progress`, wait for the resilver to finish."
    where: {how: {not: errors}}
  - text: "Check which disk has errors and whether any files are damaged"
    on: "{node}"
    command: "timeout -k 5 20 zpool status -v {store.fields.pool}"
    expect: "`No known data errors`, which means that ZFS found no damage that it could not repair."
    where: {how: errors}
avoid:
  - text: "Do not remove a disk until you have identified the failed one by its serial number, because another disk could hold the last intact copy"
fix:
  - text: "If a cable was loose, reconnect it and run `zpool online`; if the disk has failed, replace it (for a boot disk, follow the steps in the Proxmox VE manual)"
    aim: restore
    follows_check: true
    urgency: unprotected
    where: {how: {not: errors}}
  - text: "Check the disk with `smartctl -x` and inspect its cable; if both are fine, run `zpool clear` and a scrub, and replace the disk if new errors appear"
    aim: restore
    where: {how: errors}
why: |
  A failed or unreliable disk reduces any redundancy that its pool has. A further failure can make the pool unavailable.
not_to_confuse:
  - "A device that an administrator took offline (OFFLINE)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_zfs_administration
examples:
  - name: a disk taken out by hand and put back, in one session
    files:
      alpha/terminal.txt: |
        root@alpha:~# zpool offline tank disk2
        root@alpha:~# zpool status tank
          pool: tank
         state: DEGRADED
        config:

                NAME        STATE     READ WRITE CKSUM
                tank        DEGRADED     0     0     0
                  mirror-0  DEGRADED     0     0     0
                    disk1   ONLINE       0     0     0
                    disk2   OFFLINE      0     0     0

        errors: No known data errors
        root@alpha:~# zpool online tank disk2
        root@alpha:~# zpool status tank
          pool: tank
         state: ONLINE
        config:

                NAME        STATE     READ WRITE CKSUM
                tank        ONLINE     0     0     0
                  mirror-0  ONLINE     0     0     0
                    disk1   ONLINE       0     0     0
                    disk2   ONLINE       0     0     0

        errors: No known data errors
    expect: {fires: false}
  - name: zed reports a faulted device
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha zed[1200]: eid=12 class=statechange pool='tank' vdev=ata-DISK1-part3 vdev_state=FAULTED
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the pool is online and repairs corrupt data from two disks
    files:
      alpha/zpool.txt: |2
          pool: tank
         state: ONLINE
          scan: scrub in progress since Sat Mar 14 02:00:01 2026
        config:

                NAME        STATE     READ WRITE CKSUM
                tank        ONLINE       0     0     0
                  raidz1-0  ONLINE       0     0     0
                    sda     ONLINE       0     0     3  (repairing)
                    sdb     ONLINE       0     0     1  (repairing)
                    sdc     ONLINE       0     0     0
    expect: {fires: {nodes: [alpha]}}
  - name: the table alone
    files:
      alpha/zpool.txt: |
        NAME        STATE     READ WRITE CKSUM
        tank        DEGRADED     0     0     0
          mirror-0  DEGRADED     4     0     0
            sda     DEGRADED     7     0     0  too many errors
            sdb     FAULTED     21     0     1  too many errors
    expect: {fires: {nodes: [alpha]}}
  - name: the table of a pool that is well
    files:
      alpha/zpool.txt: |
        NAME        STATE     READ WRITE CKSUM
        tank        ONLINE       0     0     0
          mirror-0  ONLINE       0     0     0
            sda     ONLINE       0     0     0
            sdb     ONLINE       0     0     0
    expect: {fires: false}
  - name: a device comes back
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha zed[1200]: eid=12 class=statechange pool='tank' vdev=ata-DISK1-part3 vdev_state=ONLINE
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
