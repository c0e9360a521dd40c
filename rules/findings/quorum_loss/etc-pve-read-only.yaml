id: etc-pve-read-only
class: quorum_loss
check:
  name: "Refused writes to /etc/pve"
  denied_by_errors: [no_quorum]
title: "/etc/pve[[ on {node}]] was not writable"
summary: "/etc/pve[[ on {node}]] was not writable[[ at {refused.start}]]: “{refused.quote}”. This usually means that the node had no quorum."
headline:
  says: "could not write to /etc/pve"
  since: "has been unable to write to /etc/pve"
  now: "cannot write to /etc/pve"
  consequence: "This usually means that the node had no quorum."
  reason: "/etc/pve[[ on {elsewhere}]] was not writable"
criticality: medium
severity_reason: "guests cannot be started or changed while /etc/pve is read-only"
confidence: 0.8
course: outage
intermittent: true
per: node
merge: 1h
find:
  - as: refused
    any:
      - {event: [etc_pve_read_only, cluster_not_ready_error, quorum_wait_at_boot, guests_waiting_for_quorum], where: {reader: ""}, on: same}
      - {event: cfs_lock_error, where: {reason: {contains: [quorum, permission denied, read-only]}}, on: same}  # other reasons are those of what was done under the lock
  - as: known
    absence: {any: [{state: node.inquorate, on: same, between: [refused.start - 2m, refused.end + 2m]}, {state: node.ended, where: {manner: [clean, unclean, unknown]}, on: same, between: [refused.start - 1m, refused.end + 2m]}, {event: [boot_started, corosync_started, pmxcfs_started], on: same, between: [refused.start - 5m, refused.end + 30s]}, {state: [service.down, service.blocked], where: {unit: [corosync, corosync.service, pve-cluster, pve-cluster.service]}, on: same, between: [refused.start - 2m, refused.end + 2m]}]}
    coverage: best_effort
  # The start of guests at boot normally waits for the cluster to form.
  - {as: formed, absence: {event: guests_got_quorum, on: same, between: [refused.end, refused.end + 5m]}, coverage: best_effort}
diagnose:
  - text: "Check whether {node} has quorum now"
    on: "{node}"
    command: "pvecm status"
    expect: "`Quorate: Yes`. Otherwise, check the links with `corosync-cfgtool -s`, and the service with `systemctl status corosync`."
avoid: []
fix: []
why: |
  Without quorum, /etc/pve is read-only. Guests cannot be started, backups and replication jobs fail, and logins can
  fail. Guests normally keep running unless HA fences the node.
not_to_confuse:
  - "The first minutes after a boot, while the cluster forms."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pvecm.html#_quorum
examples:
  - name: a lock cannot be taken
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvescheduler[1830]: replication: cfs-lock 'file-replication_cfg' error: no quorum!
        Mar 14 02:14:07 alpha pvescheduler[1830]: replication: cfs-lock 'file-replication_cfg' error: no quorum!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a guest refused in a terminal
    files:
      alpha/terminal.txt: |
        root@alpha:~# qm list
              VMID NAME                 STATUS     MEM(MB)    BOOTDISK(GB) PID
               101 mail                 stopped    4096              32.00 0
        root@alpha:~# qm start 101
        cluster not ready - no quorum?
    expect: {fires: {nodes: [alpha]}}
  - name: a minute after the boot
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:12:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
        Mar 14 02:13:07 alpha pvescheduler[1830]: replication: cfs-lock 'file-replication_cfg' error: no quorum!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a backup that began long before the cluster file system had no room
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:27:46 alpha pmxcfs[1411]: [database] crit: commit transaction failed: database or disk is full#010
        Mar 14 02:27:46 alpha pmxcfs[1411]: [dcdb] crit: serious internal error - stop cluster connection
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    files:
      "alpha/var/log/pve/tasks/0/UPID:alpha:0000EF4C:011279C8:69B4C120:vzdump::root@pam:": |
        INFO: Starting Backup of VM 101 (qemu)
        INFO: Backup started at 2026-03-14 02:00:01
        unable to open file '/etc/pve/nodes/alpha/qemu-server/101.conf.tmp.61260' - Permission denied
        INFO: Failed at 2026-03-14 02:27:50
        TASK ERROR: job errors
    expect: {fires: false}
  - name: another worker holds the lock
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pvedaemon[1501]: cfs-lock 'domain-ha' error: got lock request timeout
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
