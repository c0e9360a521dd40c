id: volume-group-full
class: storage_failure
title: "Volume group {store.fields.storage}[[ on {node}]] had too little free space for a new or larger volume"
summary: "LVM volume group {store.fields.storage}[[ on {node}]] had too little free space for a new or larger volume[[ (detected at {store.start})]].[[ Message: “{store.quote}”.]][[ A task for {task.fields.guest} failed for lack of free space.]]"
course: event
headline:
  subject: "Volume group {store.fields.storage}[[ on {node}]]"
  says: "had too little free space for a new or larger volume"
  consequence: "[[A task for {task.fields.guest} failed for lack of free space.]]"
  reason: "volume group {store.fields.storage}[[ on {elsewhere}]] had too little free space"
impact: {effect: unknown, text: "Task failed"}
proof: [store, task]
check:
  name: "Full volume groups"
  denied_by_errors: [volume-group-full]
component: lvm
criticality: low
severity_reason: "existing volumes keep working, and only new or larger ones are refused"
confidence: 0.93
per: node
merge: 1h
find:
  - {as: store, state: storage.full, where: {how: full}, on: same}
  - {as: task, state: task.failed, where: {reason: {contains: free space}}, on: same, between: [store.start - 1m, store.start + 1m], optional: true}
guests: "{task.fields.guest}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check the free space in the volume group and list its largest volumes"
    on: "{node}"
    command: "vgs; lvs -o lv_name,vg_name,lv_size --sort -lv_size"
avoid: []
fix:
  - text: "Add a disk to the volume group with `vgextend`, or move a guest disk to another storage"
    caution: "A volume that no guest lists can be the only copy of its data, as after a failed restore or a failover."
    aim: restore
why: |
  A full volume group does not affect existing volumes. Creating disks, restoring guests and migrating disks to it fail.
not_to_confuse:
  - "A full thin pool, which also affects running guests."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_lvm
examples:
  - name: a disk does not fit
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha pvedaemon[1501]: lvcreate 'vg1/vm-940-disk-1' error:   Volume group "vg1" has insufficient free space (12 extents): 2048 required.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the name is taken
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha pvedaemon[1501]: lvcreate 'vg1/vm-940-disk-1' error:   Logical Volume "vm-940-disk-1" already exists in volume group "vg1"
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
