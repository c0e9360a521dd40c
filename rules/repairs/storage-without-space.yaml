id: storage-without-space
stage: storage
goal: "Free up space on storage {storage}[[ if it is still too full for a backup of {guests_that_may_fit}]]."
goal_many: Free up space on the {subjects:storage|storages} {subjects}.
table: {Storage: storage, Node: node}
cautions:
  - Do not delete the last good backup of a guest.
tested:
  extent: repair
  version: Proxmox VE 9.1.7
  limits: It covered a directory for the backups of an HA container.
  stopped_when: space had been freed
steps:
  - role: check
    text: Check that {storage} still lacks space.
    on: "{node}"
    command: "timeout -k 5 20 pvesm status --storage {storage}"
    expect: The usage is 90% or more, or the next backup or disk would not fit.
    otherwise: Do not delete anything. Skip to {next_step}.
    skip_past: collect-garbage
    when: is_id
  - role: check
    text: Check that {storage} still lacks space.
    on: "{node}"
    command: "timeout -k 5 20 df -h[[ {path}]]"
    expect: "`Use%` is 90% or more."
    otherwise: Do not delete anything. Skip to {next_step}.
    skip_past: collect-garbage
    unless: is_id
  - role: check
    text: Find what uses the space.
    on: "{node}"
    command: "timeout -k 5 60 du -axh --max-depth=2 {path} | sort -h | tail -n 20"
    expect: The last lines show the largest files and directories.
    otherwise: Check the quota, snapshots and other data on the same volume, and continue.
    when: path
  - role: check
    text: List the content of the storage.
    on: "{node}"
    command: "timeout -k 5 60 pvesm list {storage}"
    expect: The sizes show what uses the space.
    otherwise: Check the quota, snapshots and other data on the same volume. Then continue.
    when: is_id
    unless: path
  - role: change
    risks: data_loss
    text: Enlarge {storage} or move data off it. Delete only what you know to be unneeded, and prune old backups through the retention settings. A volume that no guest lists can be the only copy of its data, as after a failed restore or a failover.
  - role: change
    name: collect-garbage
    text: Run garbage collection on the backup server. By default, it frees pruned data only after 24 hours and 5 minutes.
    when: kind=pbs
  - role: verify
    text: Verify the free space.
    on: "{node}"
    command: "timeout -k 5 20 pvesm status --storage {storage}"
    expect: The usage is below 90%, with room for the next backup or disk.
    when: is_id
  - role: verify
    text: Verify the free space.
    on: "{node}"
    command: "timeout -k 5 20 df -h[[ {path}]]"
    expect: "`Use%` is below 90%."
    unless: is_id
  - role: change
    text: Resume any VM that shows `io-error` with `qm resume`.
    when: users
    unless: knows_pauses
  - {include: back-up-again, when: vmids, given: {target: "{storage}"}}
  - role: verify
    text: Verify that the backup exists.
    on: "{node}"
    command: "timeout -k 5 60 pvesm list {storage} --content backup --vmid {vmid}"
    expect: The new backup is listed.
    each: guest_records
examples:
  - name: a full mount that is no storage
    files:
      alpha/df.txt: |
        root@alpha:~# df -h
        Filesystem            Size  Used Avail Use% Mounted on
        /dev/mapper/pve-root   94G   10G   80G  12% /
        /dev/sdb1             900G  900G     0 100% /mnt/usb
    expect: {commands: [--max-depth=2 /mnt/usb, df -h /mnt/usb], never: [pvesm, vzdump]}
  - name: a backup did not fit
    files:
      alpha/var/log/pve/tasks/C/UPID:alpha:00000BB8:0001E240:69B4C42C:vzdump:200:root@pam:: |
        INFO: starting new backup job: vzdump 200 --storage nas --compress zstd
        INFO: Starting Backup of VM 200 (lxc)
        INFO: zstd: error 70 : Write error : cannot write block : No space left on device
        ERROR: Backup of VM 200 failed - command 'tar cpf - ./ | zstd >/mnt/pve/nas/dump/vzdump-lxc-200.tar.dat' failed: exit code 70
        TASK ERROR: job errors
    expect: {commands: [pvesm status --storage nas, vzdump 200 --storage nas --compress zstd --prune-backups keep-all=1], says: [if it is still too full]}
  - name: an uncompressed backup did not fit, and one node shows outdated usage
    files:
      alpha/etc/pve/storage.cfg: |
        nfs: nas
            server 192.0.2.9
            export /backup
            content backup
      alpha/pvesm-status.txt: |
        Name  Type  Status  Total    Used    Available  %
        nas   nfs   active  1000000  400000  600000     40.00%
      beta/pvesm-status.txt: |
        Name  Type  Status  Total    Used    Available  %
        nas   nfs   active  1000000  980000  20000     98.00%
      alpha/var/log/pve/tasks/C/UPID:alpha:00000BB8:0001E240:69B4C42C:vzdump:200:root@pam:: |
        INFO: starting new backup job: vzdump 200 --storage nas
        INFO: Starting Backup of VM 200 (lxc)
        INFO: tar: -: Cannot write: No space left on device
        ERROR: Backup of VM 200 failed - command 'tar cpf - ./ >/mnt/pve/nas/dump/vzdump-lxc-200.dat' failed: exit code 2
        TASK ERROR: job errors
    expect: {commands: [vzdump 200 --storage nas]}
  - name: the storage has room again
    files:
      alpha/var/log/pve/tasks/C/UPID:alpha:00000BB8:0001E240:69B4C42C:vzdump:200:root@pam:: |
        INFO: starting new backup job: vzdump 200 --storage nas --compress zstd
        INFO: Starting Backup of VM 200 (lxc)
        INFO: zstd: error 70 : Write error : cannot write block : No space left on device
        ERROR: Backup of VM 200 failed - command 'tar cpf - ./ | zstd >/mnt/pve/nas/dump/vzdump-lxc-200.tar.dat' failed: exit code 70
        TASK ERROR: job errors
      alpha/pvesm.txt: |
        root@alpha:~# pvesm status
        Name  Type  Status  Total    Used    Available  %
        nas   nfs   active  1000000  400000  600000     40.00%
    expect: {repair: false}
