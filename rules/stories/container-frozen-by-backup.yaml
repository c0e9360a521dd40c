id: container-frozen-by-backup
title: A backup keeps a container frozen
rules: container-frozen-by-backup
hedges: true
sentences:
  - role: trigger
    text: "{freeze.at}, a backup in suspend mode froze {guests} for its final sync."
    unless: freeze.fields.why=stalled
    cite: freeze
  - role: trigger
    text: "{freeze.at}, {guests} was frozen and locked. The bundle does not show what its backup is waiting for."
    when: freeze.fields.why=stalled
    cite: freeze
  - text: "That sync failed, so the run created no backup of the container."
    unless: freeze.fields.why=deadlock|stalled
    cite: freeze
  - text: "The container allows FUSE mounts, which can block the sync because their daemon is frozen too."
    unless: freeze.fields.why=failed|stalled
    cite: freeze
    topic: explanation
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
    expect: {says: [was frozen and locked]}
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
    expect: {says: [final sync, allows FUSE mounts]}
