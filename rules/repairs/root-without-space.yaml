id: root-without-space
stage: data  # No other repair works on a node that cannot write its configuration.
goal: Free up space on the root file system[[ of {node}]].
goal_many: Free up space on the root file systems of {subjects}.
cautions:
  - {text: "Do not delete guest disks, the journals of this incident, or anything in /var/lib/pve-cluster.", unless: is_backup_server}
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: The root file system was an overlay on ext4.
  stopped_when: space had been freed
steps:
  - role: check
    text: Check which file system is out of space or inodes.
    on: "{node}"
    command: "df -h / /var/log /var/tmp /tmp /run; df -i /"
    expect: "`Use%` or `IUse%` of `/` is 95% or more."
    otherwise: If another file system is full, free up space there instead. In either case, skip to {next_step}.
    skip_past: remove-mount
    unless: is_measured
  - role: check
    text: Check that the root file system is still full.
    on: "{node}"
    command: "df -h /; df -i /"
    expect: "`Use%` or `IUse%` is 95% or more."
    otherwise: Skip to {next_step}.
    skip_past: remove-mount
    when: is_measured
  - role: check
    text: Find the largest files and directories, including those hidden below mount points.
    on: "{node}"
    command: "mkdir -p /run/root && mount --bind / /run/root && du -axh --max-depth=4 /run/root | sort -h | tail -n 20"
    expect: The last lines show what uses the space.
    otherwise: Look for deleted files that are still open with `lsof +L1`, and continue.
  - role: check
    text: Check the other datasets, which share the free space of the pool.
    on: "{node}"
    command: "zfs list -o space -S used"
    expect: The root dataset uses most of the space.
    otherwise: Move a guest disk to another storage, or expand the pool. Then continue.
    when: is_zfs
  - role: change
    text: Empty the cache of downloaded packages.
    on: "{node}"
    command: "apt-get clean"
  - role: change
    risks: data_loss
    text: >-
      Move the large files, such as backups and ISO images, to another disk. Delete only what you know to be unneeded.
      Use the paths below /run/root, because a path without this prefix can lead to other files on a mounted disk.
  - role: change
    name: remove-mount
    text: Remove the temporary mount.
    on: "{node}"
    command: umount /run/root
  - role: verify
    text: Verify the free space.
    on: "{node}"
    command: "df -h /; df -i /"
    expect: "`Use%` and `IUse%` are below 95%."
    otherwise: A deleted file keeps its space while it is open. Find the process with `lsof +L1`, or move more files.
examples:
  - name: df shows a full root file system
    files:
      alpha/df.txt: |
        root@alpha:~# df -h
        Filesystem            Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root   94G   94G     0 100% /
    expect: {commands: [du -axh, apt-get clean, umount /run/root, df -h /], never: [zfs list, /var/tmp]}
