id: pool-suspended
rules: pool-suspended
when: store.fields.how=suspended
answers: slow-storage
stage: storage
subject: "{store.fields.pool}[[ on {node}]]"
goal: Reconnect the devices of ZFS pool {store.fields.pool}[[ on {node}]], and resume the pool.
goal_when:
  - text: Check whether ZFS pool {store.fields.pool}[[ on {node}]] is still suspended, and resume it if so.
    when: is_unconfirmed
tested: {extent: none, limits: "No pool has been suspended in the lab."}
steps:
  - role: check
    text: Check the state of the pool.
    on: "{node}"
    command: "timeout -k 5 20 zpool status -v {store.fields.pool}"
    expect: The state is `SUSPENDED`.
    otherwise: The pool has been resumed, so skip to {next_step}.
    skip_past: resume
  - role: check
    text: Check that the node detects every device that `zpool status` lists.
    on: "{node}"
    command: lsblk -o NAME,SIZE,MODEL,SERIAL
    expect: All devices are listed.
    otherwise: Reconnect the missing devices, because the pool would be suspended again and can lose pending writes. Then repeat this check.
  - role: change
    name: resume
    text: Resume the pool.
    on: "{node}"
    command: "zpool clear {store.fields.pool}"
  - role: verify
    text: Verify the pool.
    on: "{node}"
    command: "timeout -k 5 20 zpool status -v {store.fields.pool}"
    expect: The pool and its devices are `ONLINE`, and there are no known data errors.
    otherwise: Copy the important data before you replace a device, and restore the listed files from a backup.
afterward:
  - Check the SMART data, cables and controller of the devices that failed, and the file systems inside the guests on the pool.
examples:
  - name: the kernel suspends a pool
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {commands: [zpool status -v tank, lsblk, zpool clear tank], never: [zpool export]}
  - name: its disk comes back, which does not resume it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.
        Mar 14 02:15:07 alpha kernel: ata5: SATA link up 6.0 Gbps (SStatus 133 SControl 300)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {commands: [zpool status -v tank, lsblk, zpool clear tank]}
  - name: the pool is resumed
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: WARNING: Pool 'tank' has encountered an uncorrectable I/O failure and has been suspended.
        Mar 14 02:15:07 alpha kernel: WARNING: Pool 'tank' was suspended and is being resumed. Failed I/O will be retried.
    expect: {repair: false}
