id: container-disk-full
stage: storage
goal: Enlarge the full disk {volume} of {label}.
goal_many: Enlarge the full container disks {subjects}.
tested:
  extent: repair
  version: Proxmox VE 9.1.7 with zfs-fuse 0.7.0
  limits: It covered an HA container.
  stopped_when: files had been deleted
steps:
  - role: check
    text: Check that the disk is still full.
    on: "{node}"
    command: "pct df {vmid}"
    expect: "`Avail` of {volume} is near 0."
    otherwise: Stop, because an enlarged disk cannot be shrunk.
  - role: check
    text: Check that the ZFS pool itself has free space.
    on: "{node}"
    command: "zfs list -d 0 -o name,used,avail"
    expect: "`AVAIL` of the pool is well above 2G."
    otherwise: Stop, and move data off the pool or expand it. Do not delete `__replicate_` snapshots.
  - role: change
    text: Enlarge the disk, or delete unneeded files inside the container instead. Proxmox VE cannot shrink a disk later.
    on: "{node}"
    command: "pct resize {vmid} {key} +2G"
    when: key
  - role: change
    text: Find the option of {volume} with `pct config {vmid}`, and enlarge it with `pct resize`. Proxmox VE cannot shrink a disk later.
    unless: key
  - role: verify
    text: Verify the free space.
    on: "{node}"
    command: "pct df {vmid}"
    expect: "`Avail` of {volume} is above 0."
examples:
  - name: a mount point has reached its size
    files:
      alpha/df.txt: |
        root@alpha:~# df -hT
        Filesystem             Type  Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root   ext4   94G   10G   80G  12% /
        tank                   zfs   500G  128K  500G   1% /tank
        tank/subvol-210-disk-1 zfs   8.0G  8.0G     0 100% /tank/subvol-210-disk-1
      alpha/etc/pve/nodes/alpha/lxc/210.conf: "arch: amd64\nhostname: photos\nmp0: tank:subvol-210-disk-1,mp=/photos,size=8G\nrootfs: tank:subvol-210-disk-0,size=4G\n"
    expect: {commands: [pct df 210, zfs list, pct resize 210 mp0 +2G, pct df 210]}
