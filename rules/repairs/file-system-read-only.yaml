id: file-system-read-only
stage: storage
goal: Copy the data of[[ {mount} on]] {device}[[ of {node}]] to another disk, and check that {device} works. Only then repair the file system and mount it again.
goal_many: Copy the data on {subjects} to other disks, and check that these devices work. Only then repair the file systems and mount them again.
table: {Device: device, Node: node, Mount point: mount}
cautions:
  - Do not repair a file system while it is mounted or its disk still fails, because that can destroy data.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered ext4 with guests, and XFS on Debian 13 without guests.
  stopped_when: a guest was still running on it
steps:
  - role: check
    text: Identify the file system, because the bundle has no mount table that shows where {device} is mounted.
    on: "{node}"
    command: "lsblk -o NAME,KNAME,FSTYPE,MOUNTPOINT {device}"
    expect: The mount point or guest disk is listed. Save its data and make sure that the disk works. Only then unmount and check it, from a rescue system if it is `/`.
    otherwise: Reconnect the disk, and collect again.
    unless: mount
    last: true
  - role: check
    text: Check that the device still has the same name and refuses writes. This can change only the time of the directory.
    on: "{node}"
    command: "findmnt {mount}; touch -c {mount}"
    expect: "`SOURCE` is {device}, and `touch` prints an error."
    otherwise: Stop, and collect again.
  - role: protect
    text: Copy the data of {mount} to another disk. If it is unreadable, save an image of {device}.
  - role: check
    text: Check that the disk works again.
    on: "{node}"
    command: "dmesg -T --level=emerg,alert,crit,err | tail -n 30"
    expect: The copy caused no new I/O errors, and the cause of any earlier ones has been repaired.
    otherwise: Stop. Replace the disk or its cable, and restore the data from the copy or a backup.
  - role: change
    text: Shut down {node}, check {device} from a rescue system, and boot again. A running node cannot unmount {mount}.
    when: is_system
  - {include: release-mount, unless: is_system}
  - role: change
    text: Repair what is safe to repair automatically. If the command asks for a manual run, save an image of the device first.
    on: "{node}"
    command: "e2fsck -f -p {device}"
    expect: The exit code is 0, or 1 if errors were corrected.
    when: type=ext2|ext3|ext4
    unless: is_system
  - role: change
    text: Mount the file system. If that fails, stop, and save an image of the device before any further repair.
    on: "{node}"
    command: "mount {mount} || mount {device} {mount}"
    unless: is_system
  - role: verify
    text: Verify that the file system accepts writes.
    on: "{node}"
    command: "findmnt {mount} && touch -c {mount} && sync -f {mount}"
    expect: The mount is listed, and no error is printed.
    otherwise: Stop, and restore the data to a new file system.
  - {include: enable-directories, unless: is_system}
  - {include: start-guest, each: running, unless: is_system}
afterward:
  - {text: "Check {device} with `xfs_repair -n` when it is next unmounted, because mounting only replays the log.", when: type=xfs}
examples:
  - name: a data disk
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: EXT4-fs (sdb1): Remounting filesystem read-only
    files:
      alpha/df.txt: |
        root@alpha:~# df -hT
        Filesystem Type  Size  Used Avail Use% Mounted on
        /dev/sdb1  ext4  900G  100G  800G  12% /srv/vms
    expect: {commands: [findmnt /srv/vms; touch -c, umount /srv/vms, e2fsck -f -p /dev/sdb1, findmnt /srv/vms && touch -c /srv/vms]}
  - name: the root file system
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: EXT4-fs (sdb1): Remounting filesystem read-only
    files:
      alpha/df.txt: |
        root@alpha:~# df -hT
        Filesystem Type  Size  Used Avail Use% Mounted on
        /dev/sdb1  ext4  900G  100G  800G  12% /
    expect: {says: [rescue system], never: [umount, e2fsck]}
  - name: the mount point is unknown
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: EXT4-fs (sdb1): Remounting filesystem read-only
    expect: {commands: [lsblk], never: [umount, e2fsck]}
  - name: a directory storage and a bind mount use the file system
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: EXT4-fs (sdb1): Remounting filesystem read-only
    files:
      alpha/df.txt: |
        root@alpha:~# df -hT
        Filesystem Type  Size  Used Avail Use% Mounted on
        /dev/sdb1  ext4  900G  100G  800G  12% /srv/data
      alpha/pct-list.txt: |
        ### [alpha] pct list ###
        # began 2026-03-14T02:30:00+0000, limit 20 s
        VMID       Status     Lock         Name
        210        running                 photos
      alpha/etc/pve/storage.cfg: "dir: dumps\n\tpath /srv/data/dumps\n\tcontent backup\n\ndir: other\n\tpath /srv/data2\n\tcontent iso\n"
      alpha/etc/pve/nodes/alpha/lxc/210.conf: "arch: amd64\nhostname: photos\nmemory: 512\nmp0: /srv/data/photos,mp=/photos\n"
    expect:
      commands: [pct shutdown 210, pvesm set dumps --disable 1, umount /srv/data, pvesm set dumps --disable 0, pct start 210]
      never: [pvesm set other]
