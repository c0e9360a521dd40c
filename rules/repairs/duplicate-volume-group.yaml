id: duplicate-volume-group
rules: volume-group-twice
subject: "{node}"
starts: node_waits
stage: storage
goal: Resolve the duplicate volume group name[[ on {node}]].
cautions:
  - Do not remove either volume group. Renaming one that the node or a guest boots from makes that system unbootable.
tested:
  extent: repair
  version: Debian 13 with Linux 6.12
  limits: No guest was running.
  stopped_when: one group had been renamed
steps:
  - role: check
    text: Identify the volume group that is not in use, and note its UUID.
    on: "{node}"
    command: pvs -o pv_name,vg_name,vg_uuid; lvs -o vg_uuid,lv_name,lv_time; lsblk -o NAME,SIZE,SERIAL,MOUNTPOINT
    expect: two groups have the same name. The names and creation times of their volumes show which one is old, and its disk has no mount point.
    otherwise: Stop, and rename nothing. If one is inside the disk of a guest, exclude that device with `global_filter` in /etc/lvm/lvm.conf.
  - role: change
    text: Rename the volume group on the old disk with `vgrename`, followed by its UUID and a new name, or disconnect that disk.
    on: "{node}"
  - role: verify
    text: Verify that Proxmox VE activates the storage.
    on: "{node}"
    command: timeout -k 5 20 pvesm status
    expect: every LVM storage is `active`, without a warning about the name.
examples:
  - name: an old disk was attached
    lines:
      alpha: |
        Mar 14 02:13:10 alpha lvm[611]:   WARNING: VG name vg1 is used by VGs sAmPLe-aaaa and sAmPLe-bbbb.
    expect: {commands: [lv_time, pvesm status], says: [vgrename, unbootable]}
