id: subvolume-on-full-storage
title: A container has no space because its storage has none
rules: container-volume-full
when: full.fields.storage
sentences:
  - role: effect
    text: "A subvolume of {guests} shares the free space of storage {full.fields.storage}, so the container cannot write there either."
    cite: full
examples:
  - name: the pool is full
    files:
      alpha/etc/pve/storage.cfg: "zfspool: tank\n\tpool tank\n\tcontent rootdir\n"
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "hostname: media\nrootfs: tank:subvol-200-disk-0,size=8G\n"
      alpha/pvesm-status.txt: |
        Name             Type     Status           Total            Used       Available        %
        tank          zfspool     active       900000000       900000000               0  100.00%
      alpha/commands/container-space.txt: |
        ### [alpha] query container_space ###
        # began 2026-03-14T02:30:00+0000, limit 10 s
        vmid=200	option=rootfs	mount=/	state=present	size=3000000	used=3000000	available=0	inodes=900	free_inodes=500
        # ended 2026-03-14T02:30:00+0000, ok, exit 0
    expect: {says: [shares the free space of storage tank]}
