id: volume-group-incomplete
class: storage_failure
title: "Volume group {store.fields.storage}[[ on {node}]] was missing a disk"
summary: "LVM[[ on {node}]] did not find a physical volume of volume group {store.fields.storage}[[ (detected at {store.start})]].[[ Message: “{store.quote}”.]][[ Guests with disks on this storage: {store.fields.lying}.]]"
course: fault
headline:
  subject: "Volume group {store.fields.storage}[[ on {node}]]"
  says: "was missing a disk"
  since: "was missing a disk and has had no logged repair"
  now: "is missing a disk"
  reason: "volume group {store.fields.storage}[[ on {elsewhere}]] was missing a disk"
phrases:
  store.fields.storage: {LVM: "(unnamed)"}
impact: {effect: unknown, text: "Disk in the incomplete volume group"}
check: "Missing LVM physical volumes"
component: lvm
criticality: high
severity_reason: "volumes with extents on the missing disk cannot be used"
confidence: 0.92
per: node
merge: 1h
find:
  - {as: store, state: storage.offline, where: {how: incomplete}, on: same}
guests: "{store.fields.guests}"
storages: "{store.fields.ids}"
diagnose:
  - text: "Check which physical volume is missing and which logical volumes use it"
    on: "{node}"
    command: "pvs -o+pv_uuid; lvs -a -o+devices,lv_health_status; lsblk"
    expect: "no physical volume is shown as `[unknown]` or `missing`."
avoid:
  - text: "Do not remove the missing disk from the volume group, because this destroys all volumes that use it"
    forbids: ["vgreduce"]
fix:
  - text: "Reconnect the missing disk (check its cable, slot, controller or network storage), then activate the volume group with `vgchange -ay`"
    aim: restore
why: |
  Guests with volumes on a missing physical volume cannot start. Volumes on the other disks of the volume group keep
  working.
not_to_confuse:
  - "A disk that is detected a few seconds late during boot."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_lvm
examples:
  - name: a disk is missing
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha lvm[611]:   WARNING: VG vg1 is missing PV sAmPLe-0000-1111-2222-3333-4444-sAmPLe (last written to /dev/sdf).
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the group is whole
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:07:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:10 alpha lvm[611]:   2 logical volume(s) in volume group "vg1" now active
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
