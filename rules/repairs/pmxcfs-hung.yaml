id: pmxcfs-hung
stage: quorum
restores: "pmxcfs@{node}"
goal: Restore pmxcfs (/etc/pve)[[ on {node}]]. Use the console if SSH hangs.
cautions:
  - {text: Do not restart pve-cluster on several nodes at once., when: is_clustered, unless: is_suspended}
  - text: A node with an armed HA watchdog resets if pve-cluster is down for 60 seconds.
    unless: [is_suspended, has_no_ha]
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: Only a stopped process and a failed database write were tested.
  stopped_when: the file system was still full
steps:
  - role: change
    when: is_suspended
    text: Resume the stopped pmxcfs process, unless somebody is debugging it.
    on: "{node}"
    command: systemctl kill --signal=SIGCONT pve-cluster
  # Reading still works after a database error, and a recent file time can predate that error.
  - role: check
    unless: is_suspended
    text: Check that /etc/pve still refuses writes. This changes only the time of a certificate file.
    on: "{node}"
    command: timeout -k 5 10 touch -c /etc/pve/pve-root-ca.pem && echo writable
    expect: an error or no output.
    otherwise: Do not restart pve-cluster, because it works again. Skip to {next_step}.
    skip_past: restart-pmxcfs
  - {include: space-for-pmxcfs, unless: is_suspended}
  - role: check
    when: is_clustered
    unless: [is_suspended, obstacle=space]
    text: Check that corosync has quorum.
    on: "{node}"
    command: timeout -k 5 10 corosync-quorumtool -s
    expect: "`Quorate: Yes`."
    otherwise: Stop, and restore the cluster network first.
  - role: change
    name: restart-pmxcfs
    unless: is_suspended
    text: Restart pve-cluster, unless somebody is working on it.
    on: "{node}"
    command: systemctl restart pve-cluster
  - {include: start-units}
  - role: verify
    text: Verify that /etc/pve accepts writes.
    on: "{node}"
    command: timeout -k 5 10 touch -c /etc/pve/pve-root-ca.pem && echo writable
    expect: "`writable` within 30 seconds."
    otherwise: Collect again from all nodes, because a hung pmxcfs on one node can block the cluster.
examples:
  - name: the process was stopped by a signal
    files:
      alpha/ps.txt: |
        PID PPID STAT ELAPSED WCHAN COMMAND
        900    1 Tsl    90000 do_signal_stop pmxcfs
    expect: {commands: [SIGCONT pve-cluster], never: [systemctl restart]}
  - name: a write to the database failed
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pmxcfs[900]: [database] crit: commit transaction failed: database or disk is full
    expect: {commands: [echo writable, df -h, systemctl restart pve-cluster]}
  - name: the root file system is read-only, and its repair reboots the node
    lines:
      alpha: |
        Mar 14 02:13:01 alpha kernel: EXT4-fs (sdb1): Remounting filesystem read-only
        Mar 14 02:13:07 alpha pmxcfs[900]: [database] crit: commit transaction failed: disk I/O error
    files:
      alpha/df.txt: |
        root@alpha:~# df -hT
        Filesystem Type  Size  Used Avail Use% Mounted on
        /dev/sdb1  ext4  900G  100G  800G  12% /
    expect: {repair: false, commands: [findmnt /], never: [pve-cluster]}
  - name: the LRM is disabled, so its status file is old anyway
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pmxcfs[900]: [database] crit: commit transaction failed: database or disk is full
    files:
      alpha/units.txt: |
        root@alpha:~# systemctl status pve-ha-lrm
        ○ pve-ha-lrm.service - PVE Local HA Resource Manager Daemon
             Loaded: loaded (/lib/systemd/system/pve-ha-lrm.service; disabled; preset: enabled)
             Active: inactive (dead)
    expect: {commands: [echo writable, systemctl restart pve-cluster, echo writable], never: [lrm_status]}
