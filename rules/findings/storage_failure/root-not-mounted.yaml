id: root-not-mounted
class: storage_failure
title: "{node} could not mount its root file system at boot"
summary: "The boot of {node} stopped in the initramfs[[ at {halt.start}]] because the root file system[[ ({halt.fields.what})]] was not found or could not be mounted[[: “{said.fields.reason}”]]."
course: event
headline:
  says: "failed to boot"
  because: "the root file system could not be mounted"
  detail: "[[{said.fields.reason}]]"
  reason: "the root file system[[ on {elsewhere}]] could not be mounted"
proof: [halt, said]
check: "Root file system mount at boot"
criticality: high
severity_reason: "a node that does not boot runs no guests and must be repaired at its console"
confidence: 0.95
per: node
merge: 10m
find:
  - {as: halt, event: boot.root_missing, on: same}
  - {as: said, event: storage.mount_refused, on: same, between: [halt.start - 5m, halt.end + 1m], optional: true}
diagnose:
  - text: "Check that the system disk is detected and that the kernel command line names the correct root device"
    on: "the console of {node}"
    command: "cat /proc/cmdline; ls /dev/disk/by-id /dev/mapper"
    expect: "the system disk is listed. If it is missing, check the disk, its cable and its controller. If it is listed, it was probably detected too late, or its pool or volume group was not activated."
avoid:
  - text: "Do not reinstall the node, because its data is usually intact"
fix:
  - text: "If the root file system is on ZFS, run `zpool import -N rpool`; if it is on LVM, run `vgchange -ay`; then continue the boot with `exit`"
    aim: restore
    follows_check: true
prevent:
  - text: "Add `rootdelay=10` to the kernel command line if the disks are detected late"
why: |
  A node that stops in the initramfs has no network, does not join the cluster and starts no guests. The repair requires
  console access.
not_to_confuse:
  - "Emergency mode after a failed mount from /etc/fstab. In that case, the root file system is mounted."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#sysboot
examples:
  - name: the root is locked, in the words of systemd
    lines:
      alpha: |
        Mar 14 02:00:44 alpha mount[905]: filesystem 'rpool/ROOT/pve-1' can not be mounted: Permission denied
        Mar 14 02:00:44 alpha systemd[1]: sysroot.mount: Mount process exited, code=exited, status=1/FAILURE
        Mar 14 02:00:44 alpha systemd[1]: Failed to mount sysroot.mount - /sysroot.
        Mar 14 02:00:44 alpha systemd[1]: Dependency failed for initrd-root-fs.target - Initrd Root File System.
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a screen without the disk
    files:
      alpha/console.txt: |
        Begin: Waiting for root file system ... Begin: Running /scripts/local-block ... done.
        Gave up waiting for root file system device.  Common problems:
         - Boot args (cat /proc/cmdline)
        ALERT!  /dev/mapper/pve-root does not exist.  Dropping to a shell!

        BusyBox v1.30.1 (Debian 1:1.30.1-6) built-in shell (ash)
        (initramfs)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a screen without the pool
    files:
      alpha/console.txt: |
        Command: /sbin/zpool import -N "rpool"
        Message: cannot import 'rpool' : no such pool available
        Error: 1

        Failed to import pool 'rpool'.
        Manually import the pool and exit.
        (initramfs)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: another mount fails
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:05:00 alpha pvestatd[1820]: starting server
        Mar 14 02:06:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 14 02:13:07 alpha systemd[1]: Failed to mount mnt-backup.mount - /mnt/backup.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
