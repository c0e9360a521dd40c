id: backup-deadlock
rules: container-frozen-by-backup
when: freeze.fields.why=deadlock|stalled
stage: guests
starts: included
goal: Stop the backup that keeps {label} frozen.
cautions:
  - Do not unlock or stop {guest} while its backup is running.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered an HA container that hung on a FUSE mount. The manual thaw and the move of the mount were not tested.
  stopped_when: the container had thawed and another backup was running
steps:
  - role: check
    text: Check that {guest} is still frozen, because the job may have continued with other guests.
    on: "{node}"
    command: grep frozen /sys/fs/cgroup/lxc/{vmid}/ns/cgroup.events
    expect: "`frozen 1`."
    otherwise: Stop, and let any running backup finish.
  - role: check
    when: freeze.fields.why=stalled
    text: Check whether the backup is making progress.
    on: "{node}"
    command: tail /var/log/vzdump/lxc-{vmid}.log
    expect: the last line is much older than that step usually takes.
    otherwise: Stop, because the backup thaws {guest} when it has finished.
  - role: change
    text: Stop the backup job, which thaws and unlocks {guest}. Existing backups are kept. If the job continues with its next guest, the command reports a failure that you can ignore.
    on: "{node}"
    command: vzdump --stop 1
  - role: change
    when: freeze.fields.why=stalled
    text: Restore any storage that hangs. If {guest} is still frozen after the task has ended, write 0 to `cgroup.freeze` in /sys/fs/cgroup/lxc/{vmid} and in its directory `ns`.
    on: "{node}"
  - role: verify
    text: Verify that {guest} responds.
    on: "{node}"
    command: timeout -k 5 20 pct exec {vmid} -- uptime
    expect: It prints the uptime.
  - role: change
    unless: is_ha
    risks: guest_stop
    text: Move {guest} to a backup job in stop mode, which shuts it down for each backup. Otherwise, the next run can hang too.
  - role: change
    when: is_ha
    text: Move any FUSE mount of {guest} to the node, and pass it in as a bind mount. Otherwise, the next run can hang too, and HA refuses backups in stop mode.
  - role: verify
    text: Run the backup job of {guest}, and read the end of its log.
    expect: "`Backup job finished successfully`."
examples:
  - name: the reason is unknown
    files:
      alpha/etc/pve/nodes/alpha/lxc/202.conf: "arch: amd64\nhostname: proxy\nlock: backup\n"
      alpha/commands/container-states.txt: |
        ### [alpha] query container_states ###
        # began 2026-03-14T02:30:00+0000, limit 10 s
        vmid=202	status=frozen	uptime=90000
        # ended 2026-03-14T02:30:00+0000, ok, exit 0
    lines:
      alpha: |
        Mar 14 01:00:00 alpha pvescheduler[988]: INFO: Starting Backup of VM 202 (lxc)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {commands: [tail /var/log/vzdump/lxc-202.log, vzdump --stop 1]}
  - name: rsync waits for FUSE
    files:
      alpha/etc/pve/nodes/alpha/lxc/202.conf: "arch: amd64\nfeatures: fuse=1\nhostname: proxy\nlock: backup\n"
      alpha/commands/container-states.txt: |
        ### [alpha] query container_states ###
        # began 2026-03-14T02:30:00+0000, limit 10 s
        vmid=202	status=frozen	uptime=900
        # ended 2026-03-14T02:30:00+0000, ok, exit 0
      alpha/commands/processes.txt: |
        ### [alpha] ps -eo pid,ppid,stat,etimes,wchan:32,comm ###
        # began 2026-03-14T02:30:00+0000, limit 10 s
         PID PPID STAT ELAPSED WCHAN COMMAND
        1029 988 S 167 request_wait_answer rsync
        # ended 2026-03-14T02:30:00+0000, ok, exit 0
    expect: {commands: [vzdump --stop 1], never: [pct unlock], says: [continues with its next guest]}
