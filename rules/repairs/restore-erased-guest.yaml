id: restore-erased-guest
rules: restore-erased-guest
answers: [task-failed, guest-start-failed]
stage: data
starts: included
goal: Protect the backups of {label}, and restore one of them.
goal_many: Protect the backups of {subjects}, and restore these guests.
cautions:
  - Do not delete any backup, replica or remaining volume of {every_guest}, because it may be the last copy of the data.
  - Do not start {every_guest}, because the disks are missing or incomplete.
forbids: ["{tool} start {vmid}"]
steps:
  - role: check
    text: Check that {every_guest} has not been restored or started since the collection.
    on: "{node}"
    command: pvenode task list --source all --vmid {vmid} --limit 50
    expect: The failed restore is listed, and no later restore or start is running or has ended with `OK` or `WARNINGS`.
    otherwise: Stop, and collect again. These steps would replace newer data.
  - role: protect
    each: active_jobs
    text: Disable the replication of {guest}, because its next run can delete the replica of a disk that the guest no longer has.
    on: "{any_node}"
    command: pvesr disable {item}
  - role: protect
    text: Mark the backups of {every_guest} as protected (Storage > Backups > Change Protection), so that no job prunes them.
  - role: check
    each: replica_nodes
    text: Check whether the replica of {guest} on {item} is newer than its backups.
    on: "{item}"
    command: zfs list -t snapshot -o name,creation | grep -e -{vmid}-
    expect: No disk is listed, or you want the state of a backup.
    otherwise: >-
      Use the replica instead. Move what is left of {vmid}.conf to /root, but do not remove the guest, which can delete its disks and replica.
      Save only the configuration from a backup as that file in the directory of {item} in /etc/pve/nodes, and make it name the listed disks.
      Then skip to {next_step}.
    skip_past: restore
  - role: change
    name: restore
    text: Restore {every_guest} under a new ID, from a backup from before the failed task. If the log of that task shows a damaged backup, choose an older one.
  - role: verify
    text: Start the restored guest, and check its data.
    expect: It runs, and has the data of that backup or replica.
  - role: protect
    when: active_jobs
    text: >-
      Once the data is checked, enable the replication of {every_guest} again if it runs on its replica. For a new ID, replace the job.
      That deletes the old replica, so first copy any newer data that you need from it.
    hands_over: true
examples:
  - name: the archive is truncated
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve:
        Mar 14 02:15:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve: unable to restore CT 200 - command 'tar xpf - --zstd -C /var/lib/lxc/200/rootfs' failed: exit code 2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [protected, new ID], never: [pct start 200]}
