id: pool-suspended
rules: pool-suspended
when: store.fields.how=suspended
answers: [slow-storage, disk-errors]
stage: storage
subject: "{store.fields.pool}[[ on {node}]]"
goal: Reconnect the devices of ZFS pool {store.fields.pool}[[ on {node}]], and resume the pool.
goal_when:
  - text: Check whether ZFS pool {store.fields.pool}[[ on {node}]] is still suspended, and resume it if so.
    when: is_unconfirmed
tested: {extent: none, limits: "No pool has been suspended in the lab."}
cautions:
  - text: Do not replace a disk while the pool is suspended, because it needs that disk to complete its pending writes.
steps:
  - role: check
    text: Check the state and the redundancy of the pool. Save the output, because resuming the pool resets its error counters.
    on: "{node}"
    command: "timeout -k 5 20 zpool status -v {store.fields.pool}"
    expect: The state is `SUSPENDED`, or the output says that pool I/O is suspended.
    otherwise: If the command times out or finds no such pool, stop, and collect again. With any other state, skip to {next_step}.
    skip_past: resume
  - role: check
    text: Check that the node detects the devices that `zpool status` lists, and that their errors have stopped.
    on: "{node}"
    command: "lsblk -o NAME,SIZE,MODEL,SERIAL; dmesg -T | tail -n 100"
    expect: All devices are listed, or enough that each mirror or RAIDZ group is within its redundancy. The kernel has logged no error for them since they returned.
    otherwise: Stop, because the pool would be suspended again and can lose pending writes. If a needed device is dead, keep all disks unchanged for data recovery. If it is only disconnected, reconnect it, and repeat this check.
  - role: check
    text: If another host can reach these devices, as through iSCSI or a shared enclosure, run `zpool list` there.
    expect: No other host has imported the pool since it was suspended.
    otherwise: Stop. Resuming it would corrupt the pool, and without `multihost=on` ZFS does not prevent that.
  - role: change
    text: Resume the pool.
    on: "{node}"
    command: "zpool clear {store.fields.pool}"
  - role: check
    name: resume
    text: Check the result of `zpool clear`. With `multihost=on`, it refuses a pool that another host has imported.
    expect: The command has returned without an error.
    otherwise: >-
      Stop. If the error mentions another host, do not resume or import the pool on this node.
      In any other case, a reboot is the last resort. It loses the pending writes and stops every guest of the node,
      so first check that the guests on other storages can start again, and migrate them or shut them down.
  - role: verify
    text: Verify the pool.
    on: "{node}"
    command: "timeout -k 5 20 zpool status -v {store.fields.pool}"
    expect: The pool and its devices are `ONLINE`, and there are no known data errors.
    otherwise: Copy the important data before you replace a device, and restore the listed files from a backup.
  - role: verify
    text: Check the SMART data of each disk that had errors[[ ({store.fields.unusable})]] with `smartctl -x`. A disk can return under another name.
    expect: There are no reallocated, pending or uncorrectable sectors, and no media errors. CRC errors alone indicate the cable or slot.
    otherwise: Copy the important data before you start a scrub or a full backup. Then replace the disk, cable or slot.
afterward:
  - Check the file systems inside the guests on the pool.
examples:
  - name: the kernel suspends a pool
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {commands: [zpool status -v tank, lsblk, zpool clear tank], never: [zpool export]}
  - name: the pool may be imported elsewhere, so a reboot follows only a failed check
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.
    expect: {says: [do not resume or import the pool, a reboot is the last resort, migrate them or shut them down], never: [reboot]}
  - name: a disk may be dead
    lines:
      alpha: |
        Mar 14 02:13:02 alpha kernel: critical medium error, dev sdd, sector 1239 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0
        Mar 14 02:13:07 alpha kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.
    expect: {says: [within its redundancy, keep all disks unchanged]}
  - name: its disk comes back, which does not resume it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.
        Mar 14 02:15:07 alpha kernel: sd 4:0:0:0: [sdd] Attached SCSI disk
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {commands: [zpool status -v tank, lsblk, zpool clear tank]}
  - name: the pool is resumed
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.
        Mar 14 02:15:07 alpha kernel: WARNING: Pool 'tank' was suspended and is being resumed. Failed I/O will be retried.
    expect: {repair: false}
