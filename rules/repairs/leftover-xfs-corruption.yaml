id: leftover-xfs-corruption
stage: leftovers
goal: Check {name} with `xfs_repair -n`, because a mount does not repair the corruption that XFS reported.
goal_many: Check {subjects} with `xfs_repair -n`, because a mount does not repair the corruption that XFS reported.
cautions:
  - Do not check a file system while it is mounted or while the storage below it is full or failing, because that can destroy data.
tested: {extent: none, limits: "No corrupt XFS file system was checked in the lab."}
steps:
  - role: check
    text: Find the device of {name}, unless `xfs_repair` has run since the error.
    on: "{node}"
    command: "findmnt -t xfs"
    expect: The file system is listed with its device.
    otherwise: Find the device with `lsblk -f`, and continue.
  - role: protect
    text: Back up {name}, and keep the backups from before the outage.
  - role: change
    text: Shut down the guests that use {name} in a maintenance window, unmount it, and run `xfs_repair -n` on its device. Use a rescue system for the root file system.
    acts: [restart guest]
  - role: change
    text: Run `xfs_repair` without `-n` if that check found damage. Then mount the file system, and start the guests.
  - role: verify
    text: Verify that the kernel no longer reports corruption.
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --no-pager | grep XFS | tail -n 5"
    expect: No error follows the last mount.
examples:
  - name: the file system was only mounted again
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: XFS (sdc1): Corruption of in-memory data (0x8) detected.  Shutting down filesystem.
        Mar 14 02:19:00 alpha kernel: XFS (sdc1): Unmounting Filesystem
        Mar 14 02:20:00 alpha kernel: XFS (sdc1): Ending clean mount
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [xfs_repair -n], never: [e2fsck]}
