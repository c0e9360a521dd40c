id: thin-pool-without-space
stage: storage
goal: Extend the full thin pool[[ {pool}]][[ on {node}]].
goal_many: Extend the full thin {subjects:pool|pools} {subjects}.
table: {Pool: pool, Node: node, Extend by: growth}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Guests were running only when the data space was extended. The other cases ran on plain Debian 13.
  stopped_when: a volume had been removed
steps:
  - role: check
    text: Identify the full pool, which the logs do not name.
    on: "{node}"
    command: "lvs -o +vg_free"
    expect: "`Data%` of every thin pool is below 100."
    otherwise: Extend that pool with `lvextend` by less than `VFree`, and then resume paused VMs with `qm resume`.
    unless: pool
    last: true
  - role: check
    text: Check that the pool is still full and that its volume group has free space.
    on: "{node}"
    command: "lvs -o +vg_free {pool}"
    expect: "`Data%` is near 100, and `VFree` is above 0."
    otherwise: If `VFree` is 0, add an empty disk with `vgextend`, and repeat this check. If the pool has space again, skip to {next_step}.
    skip_past: extend
    unless: is_group_full
  - role: check
    text: Check that the pool and its volume group are still full.
    on: "{node}"
    command: "lvs -o +vg_free {pool}"
    expect: "`Data%` is near 100, and `VFree` is near 0."
    otherwise: If only the volume group has space, add no disk, and continue. If the pool has space again, skip to {next_step}.
    skip_past: extend
    when: is_group_full
  - role: change
    text: Add an empty disk to the volume group {group} with `vgextend`, because the group is full too. Without one, move a guest disk to another storage with “Delete source”, and skip to {next_step}.
    skip_past: extend
    when: is_group_full
  - role: change
    text: Extend the pool from the free space of the volume group {group}. A thin pool cannot be shrunk later.
    on: "{node}"
    command: "lvextend -L +{growth} {pool}"
    when: growth
  - role: change
    name: extend
    text: Extend the pool by half of the free space. A thin pool cannot be shrunk later.
    on: "{node}"
    command: "lvextend -l +50%FREE {pool}"
    unless: growth
  - role: change
    text: Extend the metadata of the pool, which is {metadata_percent}% full. Full metadata makes the pool read-only.
    on: "{node}"
    command: "lvextend --poolmetadatasize +256M {pool}"
    when: metadata_percent
  - role: verify
    text: Verify that the pool has free space.
    on: "{node}"
    command: "lvs {pool}"
    expect: "`Data%` is below 100, and `Meta%` is below 90."
    otherwise: Do not resume or start guests. Extend the metadata with `lvextend --poolmetadatasize`. If it was full, the pool may need an offline repair.
  - role: change
    text: Resume any VM that shows `io-error` with `qm resume`.
    unless: knows_pauses
  - role: change
    text: Check the file systems of the guests that were running, because writes may have failed.
examples:
  - name: the volume group has free space
    files:
      alpha/lvs.txt: |
        root@alpha:~# lvs
          LV   VG  Attr       LSize   Pool Origin Data%  Meta%
          vms  ssd twi-aotzD- 400.00g             100.00 12.30
      alpha/pvs.txt: |
        root@alpha:~# pvs
          PV         VG  Fmt  Attr PSize    PFree
          /dev/sda3  pve lvm2 a--  <900.00g 500.00g
          /dev/sdb   ssd lvm2 a--  <420.00g <16.00g
    expect: {commands: [lvs -o +vg_free ssd/vms, lvextend -L +8192M ssd/vms, lvs ssd/vms], never: [poolmetadatasize +]}
  - name: the volume group is full too
    files:
      alpha/lvs.txt: |
        root@alpha:~# lvs
          LV   VG  Attr       LSize   Pool Origin Data%  Meta%
          vms  ssd twi-aotzD- 400.00g             100.00 12.30
      alpha/pvs.txt: |
        root@alpha:~# pvs
          PV         VG  Fmt  Attr PSize    PFree
          /dev/sdb   ssd lvm2 a--  <404.00g    0
    expect: {says: [the group is full too], never: [lvextend -L]}
  - name: only the device number is known
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: device-mapper: thin: 253:4: switching pool to out-of-data-space (queue IO) mode
    expect: {commands: [lvs -o +vg_free], never: [lvextend -]}
  - name: the metadata is nearly full too
    files:
      alpha/lvs.txt: |
        root@alpha:~# lvs
          LV   VG  Attr       LSize   Pool Origin Data%  Meta%
          vms  ssd twi-aotzD- 400.00g             100.00 96.10
    expect: {commands: [lvextend -l, poolmetadatasize +256M ssd/vms], says: [96% full]}
