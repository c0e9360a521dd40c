id: thin-pool-damaged
stage: storage
goal: Save the readable disks and the metadata of thin pool {pool}[[ on {node}]], and then repair it.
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
    command: journalctl _TRANSPORT=kernel --no-pager | grep -iE 'error, dev |i/o error' | tail -n 20
    expect: No physical disk of the volume group has I/O errors.
    otherwise: Stop until you have copied the failing disk to a healthy one.
  - role: check
    text: Check that there is space for two copies of the metadata.
    on: "{node}"
    command: lvs -a -o lv_name,lv_size,vg_free {pool}_tmeta; df -h /root
    expect: "`VFree` and `Avail` both exceed `LSize`. If the metadata is full, `VFree` needs 2 GiB more."
    otherwise: Add an empty disk with `vgextend`, or free up space in /root. Remove no volume of the pool. Then repeat this check.
  # The activation of a volume would also activate its damaged pool.
  - role: check
    text: Check that the pool is active, because only then can its disks be read.
    on: "{node}"
    command: lvs -o lv_name,lv_active {pool}
    expect: "`active`."
    otherwise: Do not activate it, and skip to {next_step}.
    skip_past: activate-disks
  # Proxmox VE 9 activates a volume only when its guest starts (pve-storage:src/PVE/Storage/LvmThinPlugin.pm).
  - role: protect
    name: activate-disks
    text: Activate the disks of stopped guests and templates, so that they can be copied too. Continue if this fails for some of them.
    on: "{node}"
    command: lvchange -ay -K --select pool_lv={name} {group}
  # Moving a disk or backing up a container in snapshot mode would write to the pool.
  - role: protect
    text: >-
      Copy each guest disk that this command lists as `active` to another storage, as with `qemu-img convert -U`, and keep the older backups.
      A read-only pool can still be read, but perhaps not after it is deactivated or its repair fails.
    on: "{node}"
    command: lvs -o lv_path,lv_active,lv_size --select pool_lv={name} {group}
  - role: protect
    text: >-
      Stop the guests that are still running on the pool, and keep HA from starting them. They stay down until the pool works.
      The copy of a running guest can be inconsistent, so make a second copy of each disk that is still `active` now.
    risks: guest_stop
  - role: protect
    text: Deactivate the pool. pvestatd would activate it again, so it stays stopped until the last of these steps. Start it yourself if you stop earlier.
    on: "{node}"
    command:
      - systemctl stop pvestatd
      - lvchange -an --select pool_lv={name} {group} && lvchange -an {pool}
  - role: check
    text: Check that the pool is no longer in use, because a copy of changing metadata is worthless.
    on: "{node}"
    command: lvs -o lv_name,lv_active --select 'lv_name='{name}'||pool_lv='{name} {group}
    expect: Neither the pool nor any of its volumes is `active`.
    otherwise: End what uses the active volumes, and deactivate the pool again. If that hangs, turn off the automatic start of its guests, reboot {node}, and stop pvestatd again. Then repeat this check.
  - role: protect
    text: Save the metadata of the pool, because a repair can discard mappings.
    on: "{node}"
    command:
      - vgcfgbackup {group} && lvchange -ay -y {pool}_tmeta
      - lvs --noheadings -o lv_dm_path {pool}_tmeta | xargs -I% cp --backup=numbered --sparse=always % /root/{group}-{name}.tmeta
  - role: check
    text: Check that the copy is complete.
    on: "{node}"
    command: cmp "$(lvs --noheadings -o lv_dm_path {pool}_tmeta | xargs)" /root/{group}-{name}.tmeta && echo complete
    expect: "`complete`."
    otherwise: Stop, and start pvestatd again. Do not repair the pool without this copy.
  - role: change
    text: Deactivate the metadata volume, which would block the pool.
    on: "{node}"
    command: lvchange -an {pool}_tmeta
  # A pool also stays inactive if its check at boot has timed out or could not run. Full metadata always needs the repair.
  - role: check
    unless: is_metadata_full
    text: Check that the metadata is really damaged.
    on: "{node}"
    command: thin_check /root/{group}-{name}.tmeta && echo intact
    expect: Errors in the metadata, and no `intact`.
    otherwise: If `thin_check` is missing, install thin-provisioning-tools, and repeat this check. Intact metadata needs no repair, so skip to {next_step}.
    skip_past: repair
  - role: change
    name: repair
    text: Repair the metadata. LVM keeps the old metadata in a volume such as {name}_meta0.
    on: "{node}"
    command: lvconvert --repair {pool}
  - role: change
    when: is_metadata_full
    text: Extend the metadata, which was full.
    on: "{node}"
    command: lvextend --poolmetadatasize +1G {pool}
  - role: change
    name: activate
    text: Activate the pool and its volumes.
    on: "{node}"
    command: lvchange -ay {pool} && lvchange -ay --select pool_lv={name} {group}
  - role: change
    text: Start pvestatd, unless it is running.
    on: "{node}"
    command: systemctl start pvestatd
  # `lvs` also lists a volume whose mappings the repair has lost. The first write can then reuse its blocks.
  - role: verify
    text: Verify that the volumes still have their data.
    on: "{node}"
    command: lvs -o +lv_health_status {group}
    expect: The pool has no `Health` status, and its `Meta%` is below 90. Each guest disk has its usual `Data%`, which is neither empty nor 0.
    otherwise: Stop, and do not start a guest. Keep both copies of the metadata for a manual recovery with `thin_repair`.
afterward:
  - Start any guest that you stopped, undo any changes to HA, and check the file systems of all guests on the pool. Keep the copies of the metadata and the older backups until then.
examples:
  - name: the check at boot fails
    lines:
      alpha: |
        Mar 14 02:13:07 alpha lvm[620]: Check of pool pve/data failed (status:1). Manual repair required!
    expect:
      commands: [lvchange -ay -K, "lv_path,lv_active", lvchange -an pve/data, /root/pve-data.tmeta, cmp, thin_check, lvconvert --repair pve/data, systemctl start pvestatd]
      never: [poolmetadatasize]
