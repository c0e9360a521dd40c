id: leftover-file-system-errors
stage: leftovers
goal: Check the file system of {name}, which was mounted with errors.
goal_many: Check the file systems of {subjects}, which were mounted with errors.
cautions:
  - Do not check a file system while it is mounted or while the storage below it is full or failing, because that can destroy data.
tested: {extent: none, limits: "No file system with errors was checked in the lab."}
steps:
  - role: check
    text: Read the state of the file system on {item}.
    each: volumes_with_path
    on: "{node}"
    command: "timeout -k 5 20 pvesm path {item} | xargs dumpe2fs -h | grep state:"
    expect: The state includes `with errors`.
    otherwise: A volume whose state is only `clean` needs no repair. If that holds for all volumes, stop. If not, leave out the clean ones, and continue.
  - role: check
    text: Read the state of the file system on {item}, which is mapped while the container is running.
    each: ceph_images
    on: "{node}"
    command: "find /dev -path '/dev/rbd*' -path \\*/{item} | xargs -r -n1 dumpe2fs -h | grep state:"
    expect: A state includes `with errors`.
    otherwise: A volume needs no repair only if states are listed, and each is only `clean`. If that holds for all volumes, stop. If not, leave out the clean ones, and continue.
  - role: check
    text: Find the device of {name}, and read its state with `dumpe2fs -h`.
    unless: volumes
    on: "{node}"
    command: "lsblk -o NAME,KNAME,FSTYPE,MOUNTPOINT"
    expect: "`Filesystem state` includes `with errors`."
    otherwise: Stop, because a file system whose state is only `clean` has been repaired since.
  - role: protect
    text: Back up {name}, and keep the backups from before the outage.
  - role: change
    text: Shut down {name} in a maintenance window, run {checks}, and start it again. Exit code 1 means that errors were corrected, although `pct` calls it a failure.
    acts: [restart guest]
    when: vmid
    risks: data_loss
  - role: change
    text: Unmount {name} in a maintenance window, and check it with `e2fsck -f`. Use a rescue system for the root file system.
    unless: vmid
  - role: verify
    text: Verify that the kernel no longer warns of errors.
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --no-pager | grep EXT4-fs | tail -n 5"
    expect: The last mount has no warning.
examples:
  - name: a container was restarted
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: EXT4-fs (loop0): Remounting filesystem read-only
        Mar 14 02:19:00 alpha kernel: EXT4-fs (loop0): unmounting filesystem 0b1e6c52-7dc8-4e7f-8f2b-b81127a773bd.
        Mar 14 02:20:01 alpha kernel: EXT4-fs (loop0): warning: mounting fs with errors, running e2fsck is recommended
        Mar 14 02:20:01 alpha kernel: EXT4-fs (loop0): mounted filesystem 0b1e6c52-7dc8-4e7f-8f2b-b81127a773bd r/w with ordered data mode. Quota mode: none.
        Mar 14 02:20:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001004:000121D0:69B4C5D0:vzstart:201:root@pam: OK
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [pct fsck 201], never: [e2fsck -f]}
  - name: the container has images of the same name in two Ceph pools
    files:
      alpha/etc/pve/storage.cfg: "rbd: ceph\n\tpool rbd\n\tcontent rootdir\n\nrbd: bulk\n\tpool hdd\n\tnamespace lab\n\tcontent rootdir\n"
      alpha/etc/pve/nodes/alpha/lxc/201.conf: "hostname: wiki\nmp0: bulk:vm-201-disk-0,mp=/srv,size=80G\nrootfs: ceph:vm-201-disk-0,size=8G\n"
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: EXT4-fs (rbd0): Remounting filesystem read-only
        Mar 14 02:19:00 alpha kernel: EXT4-fs (rbd0): unmounting filesystem 0b1e6c52-7dc8-4e7f-8f2b-b81127a773bd.
        Mar 14 02:20:01 alpha kernel: EXT4-fs (rbd0): warning: mounting fs with errors, running e2fsck is recommended
        Mar 14 02:20:01 alpha kernel: EXT4-fs (rbd0): mounted filesystem 0b1e6c52-7dc8-4e7f-8f2b-b81127a773bd r/w with ordered data mode. Quota mode: none.
        Mar 14 02:20:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001004:000121D0:69B4C5D0:vzstart:201:root@pam: OK
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect:
      commands: [/hdd/lab/vm-201-disk-0, /rbd/vm-201-disk-0]
      says: [pct fsck 201 --device rootfs --force 1]
      never: [pvesm path]
  - name: a data disk was mounted again
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: EXT4-fs (sdb1): Remounting filesystem read-only
        Mar 14 02:19:00 alpha kernel: EXT4-fs (sdb1): unmounting filesystem 0b1e6c52-7dc8-4e7f-8f2b-b81127a773bd.
        Mar 14 02:20:01 alpha kernel: EXT4-fs (sdb1): warning: mounting fs with errors, running e2fsck is recommended
        Mar 14 02:20:01 alpha kernel: EXT4-fs (sdb1): mounted filesystem 0b1e6c52-7dc8-4e7f-8f2b-b81127a773bd r/w with ordered data mode. Quota mode: none.
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [Unmount /dev/sdb1], never: [pct fsck]}
