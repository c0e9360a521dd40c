id: container-frozen-by-backup
class: service_failure
title: "A backup kept {guests}[[ on {node}]] frozen"
summary: "A backup had frozen {guests} by {freeze.start}. {freeze.fields.why}."
headline:
  subject: "{guests}"
  says: "was frozen by a backup"
  many: "were frozen by a backup"
  since: "has been frozen by a backup"
  since_many: "have been frozen by a backup"
  now: "is frozen by a backup"
  now_many: "are frozen by a backup"
  recovered: "resumed"
  nodes_after: on
  consequence: "{freeze.fields.why}"
phrases:
  freeze.fields.why:
    deadlock: "The backup is waiting for a FUSE mount, likely one inside the frozen container"
    fuse_allowed: "The run created no backup, and a FUSE mount in the container is a possible cause"
    stalled: "The backup began more than 30 minutes earlier and has not finished"
    failed: "The final sync failed, so the run created no backup"
check: {name: "Containers that a backup kept frozen", fallback: true}
course: outage
impact: {effect: hung, text: "Frozen by a backup"}
criticality: high
severity_reason: "a frozen container does not execute, although it is listed as running"
confidence: 0.9
per: node
guests: "{freeze.fields.guest}"
find:
  - {as: freeze, state: guest.frozen_by_backup, on: same}
prevent:
  - text: "Back up {guests} in stop mode, or move the FUSE mount to the node and pass it in as a bind mount"
    acts: [restart guest]
    where: {why: fuse_allowed}
why: |
  A backup in suspend mode freezes the container for a final rsync. A FUSE daemon in the container is frozen too, so
  rsync waits for it indefinitely. Snapshot mode falls back to suspend mode on a storage without snapshots.
not_to_confuse:
  - "The freeze during a successful backup in suspend mode."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pct.html
examples:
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
    expect: {fires: {nodes: [alpha]}}
  - name: rsync is copying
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
        1029 988 S 167 do_sys_poll rsync
        # ended 2026-03-14T02:30:00+0000, ok, exit 0
    lines:
      alpha: |
        Mar 14 02:20:00 alpha pvescheduler[988]: INFO: Starting Backup of VM 202 (lxc)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: still frozen long after the backup began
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
    expect: {fires: {nodes: [alpha]}}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
