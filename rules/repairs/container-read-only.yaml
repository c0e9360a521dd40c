id: container-read-only
stage: storage
goal: Copy the important data out of {name}, and then repair its read-only file system.
goal_many: Copy the important data out of {subjects}, and then repair their read-only file systems.
cautions:
  - Do not check a file system while it is mounted or while the storage below it is full or failing, because that can destroy data.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: The root disks were on a thin pool that had been full. No data was copied out.
steps:
  - role: check
    text: Check that the storage of the container works and has free space.
    on: "{node}"
    command: "timeout -k 5 20 pvesm status; dmesg -T --level=emerg,alert,crit,err | tail -n 30"
    expect: The storage is `active` and not full, and the kernel has logged no I/O error of its disks since it was repaired.
    otherwise: Stop, and repair the storage first.
  - role: protect
    text: Copy the important data out of {name}, and keep the backups from before the outage.
  - role: change
    text: Shut down {name}, run `pct fsck {vmid} --force 1`, and start it again. Exit code 1 means that errors were corrected, although `pct` calls it a failure. Add `--device` to check a mount point other than the root disk.
    acts: [restart guest]
  - role: verify
    text: Verify that the file system was mounted without errors.
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --no-pager | grep EXT4-fs | tail -n 5"
    expect: The last mount has no warning, and no error follows it.
examples:
  - name: the disk of a running container fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:20:01 alpha kernel: EXT4-fs (loop0): mounted filesystem 0b1e6c52-7dc8-4e7f-8f2b-b81127a773bd r/w with ordered data mode. Quota mode: none.
        Mar 14 02:20:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001004:000121D0:69B4C5D0:vzstart:201:root@pam: OK
        Mar 14 02:30:07 alpha kernel: EXT4-fs (loop0): Remounting filesystem read-only
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [pct fsck 201], never: [umount]}
