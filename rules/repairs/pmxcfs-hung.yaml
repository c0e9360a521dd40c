id: pmxcfs-hung
stage: quorum
goal: Restore pmxcfs (/etc/pve)[[ on {node}]]. Use the console if SSH hangs.
cautions:
  - {text: Do not restart pve-cluster on several nodes at once., when: is_clustered, unless: is_suspended}
  - text: A node with an armed HA watchdog resets if pve-cluster is down for 60 seconds.
    unless: [is_suspended, has_no_ha]
steps:
  - {include: before-power-on, when: is_suspended}
  - role: change
    when: is_suspended
    text: Resume the stopped pmxcfs process, unless somebody is debugging it.
    on: "{node}"
    command: systemctl kill --signal=SIGCONT pve-cluster
  # The LRM writes this file every few seconds. Reading alone still works after a database error.
  - role: check
    unless: is_suspended
    text: Check that /etc/pve is still not being updated.
    on: "{node}"
    command: timeout -k 5 10 find /etc/pve/local/lrm_status -mmin -1
    expect: an error or no output.
    otherwise: Do not restart pve-cluster, because it works again.
  - {include: space-for-pmxcfs, unless: is_suspended}
  - role: check
    when: is_clustered
    unless: [is_suspended, obstacle=space]
    text: Check that corosync has quorum.
    on: "{node}"
    command: timeout -k 5 10 corosync-quorumtool -s
    expect: "`Quorate: Yes`."
    otherwise: Stop, and restore the cluster network first.
  - {include: before-power-on, unless: is_suspended}
  - role: change
    unless: is_suspended
    text: Restart pve-cluster, unless somebody is working on it.
    on: "{node}"
    command: systemctl restart pve-cluster
  - {include: start-units}
  - role: verify
    text: Verify that /etc/pve is updated again.
    on: "{node}"
    command: timeout -k 5 10 find /etc/pve/local/lrm_status -mmin -1
    expect: the file is listed within 30 seconds.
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
    expect: {commands: [lrm_status, df -h, systemctl restart pve-cluster]}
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
