id: container-out-of-space
rules: [container-disk-was-full, container-volume-full]
unless: full.fields.on_node
subject: "{full.fields.mount} in {label}"
stage: storage
starts: included
goal: Free space on {full.fields.mount} in {label}, or enlarge that disk.
tested: {extent: none, limits: "The lab test of a resize covered only a ZFS subvolume."}
steps:
  - role: check
    text: Check that the disk is still full.
    on: "{node}"
    command: pct exec {vmid} -- df -h {full.fields.mount}; pct exec {vmid} -- df -i {full.fields.mount}
    expect: No space or no inodes are available.
    otherwise: Stop, because an enlarged disk cannot be shrunk.
  - role: check
    text: Check that the storage of the disk has free space.
    on: "{node}"
    command: pct config {vmid} | grep ^{full.fields.option}; timeout -k 5 20 pvesm status
    expect: That storage has well over 2 GiB available.
    otherwise: Delete unneeded files inside the container instead, and skip to {next_step}.
    skip_past: enlarge
  - role: change
    name: enlarge
    text: Enlarge the disk, or delete unneeded files inside the container instead. Proxmox VE cannot shrink a disk later.
    on: "{node}"
    command: pct resize {vmid} {full.fields.option} +2G
  - role: verify
    text: Verify the free space, and look for services that failed in the meantime.
    on: "{node}"
    command: pct exec {vmid} -- df -h {full.fields.mount}; pct exec {vmid} -- systemctl --failed
    expect: Space is available, and no service is listed.
    otherwise: Restart the listed services inside the container.
examples:
  - name: a mount point is full
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "hostname: mail\nmp0: local-lvm:vm-200-disk-1,mp=/srv,size=8G\n"
      alpha/commands/container-space.txt: "### [alpha] query container_space ###\n# began 2026-03-14T02:30:00+0000, limit 15 s\nvmid=200\toption=mp0\tmount=/srv\tstate=present\tsize=8000000000\tused=7560000000\tavailable=0\tinodes=524288\tfree_inodes=9000\n# ended 2026-03-14T02:30:01+0000, ok, exit 0\n"
    expect: {commands: [df -h /srv, pvesm status, pct resize 200 mp0 +2G]}
