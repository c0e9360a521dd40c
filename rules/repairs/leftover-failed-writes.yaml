id: leftover-failed-writes
stage: leftovers
goal: Check that {guest} can write again, because failed writes can leave a guest paused or its file systems read-only.
goal_many: Check that {subjects} can write again, because failed writes can leave a guest paused or its file systems read-only.
steps:
  - role: check
    text: Check that {guest} is not paused.
    when: is_vm
    on: "{node}"
    command: "qm status {vmid} --verbose | grep qmpstatus"
    expect: The status is `running`.
    otherwise: Resume the VM if the status is `io-error`, and then continue.
  - role: check
    text: Log in to {guest}, and check that its file systems and databases accept writes.
    expect: No file system is read-only, and the log of the guest has no I/O errors.
    otherwise: Keep the backups from before the outage. Make sure that the guest can start again. Then restart it, and check its file systems.
examples:
  - name: the pool was extended under a running VM
    files:
      alpha/etc/pve/storage.cfg: "lvmthin: local-lvm\n\tthinpool data\n\tvgname pve\n\tcontent images\n"
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "memory: 512\nscsi0: local-lvm:vm-100-disk-0,size=8G\n"
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: device-mapper: thin: 253:4: switching pool to out-of-data-space (error IO) mode
        Mar 14 02:30:00 alpha kernel: device-mapper: thin: 253:4: switching pool to write mode
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {commands: [qm status 100]}
