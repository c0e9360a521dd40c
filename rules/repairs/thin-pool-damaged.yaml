id: thin-pool-damaged
stage: storage
goal: Save the metadata of thin pool {pool}[[ on {node}]], and then repair it.
cautions:
  - Do not start guests on thin pool {pool} or write to it until it is repaired.
tested: {extent: none, limits: "No thin pool has been damaged in the lab."}
steps:
  - role: check
    text: Check that the pool still needs a repair.
    on: "{node}"
    command: lvs -o lv_name,lv_active,lv_health_status,lv_check_needed,metadata_percent {pool}
    expect: The pool is not active, needs a check, has a `Health` status, or has a `Meta%` near 100.
    otherwise: The pool works again, so skip to {next_step}.
    skip_past: activate
  - role: check
    text: Check that the disks below the pool are healthy, because a repair writes to them.
    on: "{node}"
    command: journalctl _TRANSPORT=kernel --no-pager | grep -i 'i/o error' | tail -n 20
    expect: No physical disk of the volume group has I/O errors.
    otherwise: Stop until you have copied the failing disk to a healthy one.
  - role: check
    text: Check that there is space for two copies of the metadata.
    on: "{node}"
    command: lvs -a -o lv_name,lv_size,vg_free {pool}_tmeta; df -h /root
    expect: "`VFree` and `Avail` both exceed `LSize`."
    otherwise: Add an empty disk with `vgextend`, or free up space in /root. Remove no volume of the pool. Then repeat this check.
  - role: protect
    text: Stop any guest that is still running on the pool, and keep HA from starting it. It stays down until the pool works.
    risks: guest_stop
  - role: protect
    text: Deactivate the pool. pvestatd would activate it again, so it stays stopped until the last of these steps. Start it yourself if you stop earlier.
    on: "{node}"
    command:
      - systemctl stop pvestatd
      - lvchange -an --select pool_lv={name} {group} && lvchange -an {pool}
  - role: protect
    text: Save the metadata of the pool, because a repair can discard mappings.
    on: "{node}"
    command:
      - vgcfgbackup {group} && lvchange -ay -y {pool}_tmeta
      - lvs --noheadings -o lv_dm_path {pool}_tmeta | xargs -I% cp --backup=numbered --sparse=always % /root/{group}-{name}.tmeta
  - role: check
    text: Check that the copy is complete.
    on: "{node}"
    command: lvs --noheadings -o lv_dm_path {pool}_tmeta | xargs -I% cmp % /root/{group}-{name}.tmeta && echo complete
    expect: "`complete`."
    otherwise: Stop, and start pvestatd again. Do not repair the pool without this copy.
  - role: change
    text: Repair the metadata. LVM keeps the old metadata in a volume such as {name}_meta0.
    on: "{node}"
    command: lvchange -an {pool}_tmeta && lvconvert --repair {pool}
  - role: change
    when: is_metadata_full
    text: Extend the metadata, which was full.
    on: "{node}"
    command: lvextend --poolmetadatasize +1G {pool}
  - role: change
    name: activate
    text: Activate the pool.
    on: "{node}"
    command: lvchange -ay {pool}
  - role: change
    text: Start pvestatd, unless it is running.
    on: "{node}"
    command: systemctl start pvestatd
  - role: verify
    text: Verify the pool.
    on: "{node}"
    command: lvs -o +lv_health_status {group}
    expect: The pool has its usual `Data%` and no `Health` status, and all of its volumes are listed.
    otherwise: Stop, and do not start a guest. Keep both copies of the metadata for a manual recovery with `thin_repair`.
afterward:
  - Start any guest that you stopped, and check the file systems of all guests on the pool. Keep the copies of the metadata and the older backups until then.
examples:
  - name: the check at boot fails
    lines:
      alpha: |
        Mar 14 02:13:07 alpha lvm[620]: Check of pool pve/data failed (status:1). Manual repair required!
    expect:
      commands: [lvchange -an pve/data, /root/pve-data.tmeta, cmp, lvconvert --repair pve/data, systemctl start pvestatd]
      never: [poolmetadatasize]
