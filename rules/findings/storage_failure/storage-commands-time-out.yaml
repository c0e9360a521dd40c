id: storage-commands-time-out
class: storage_failure
title: "Storage commands[[ on {node}]] timed out ({store.fields.storage})"
summary: "{store.fields.storage} commands[[ on {node}]] timed out repeatedly.[[ The problem was detected at {store.start}.]][[ Message: “{store.quote}”.]][[ Guests with disks on this storage: {store.fields.lying}.]][[ The storage holds {store.fields.serves}.]]"
course: outage
intermittent: true
headline:
  subject: "Storage commands[[ ({store.fields.storage})]]"
  says: "timed out"
  since: "have been timing out"
  now: "are timing out"
  nodes_after: on
  reason: "storage commands[[ on {elsewhere}]] timed out"
impact: {effect: unknown, text: "Disk on the slow storage"}
phrases:
  store.fields.storage: {zfs: "ZFS", lvm: "LVM", ceph: "Ceph", iscsi: "iSCSI", nfs: "NFS", cifs: "SMB", dir: "df"}
check: "Repeated storage command timeouts"
criticality: low
severity_reason: "the timeouts affect status queries and tasks, and do not show that guest I/O failed"
confidence: 0.8
per: node
merge: 10m
find:
  - {as: store, state: storage.slow, where: {source: tool, count: {above: 2}}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check that all storages respond"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
    expect: "the list appears within seconds. A single unresponsive storage can make the command hang."
avoid: []
fix:
  - text: "Find the pool, volume group or mount that does not respond, and check its disks or its server"
    aim: restore
why: |
  pvestatd and tasks abort storage commands after a timeout. The GUI then shows the storage with a gray question mark,
  and tasks fail. Guests can keep running.
not_to_confuse:
  - "A single timeout during a backup."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvesm.html
examples:
  - name: zfs list three times
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: command '/sbin/zfs list -o name,volsize -Hrp tank' failed: got timeout
        Mar 14 02:14:07 alpha pvestatd[1820]: command '/sbin/zfs list -o name,volsize -Hrp tank' failed: got timeout
        Mar 14 02:15:07 alpha pvestatd[1820]: command '/sbin/zfs list -o name,volsize -Hrp tank' failed: got timeout
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: once
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvestatd[1820]: command '/sbin/zfs list -o name,volsize -Hrp tank' failed: got timeout
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
