id: started-after-failed-restore
rules: started-after-failed-restore
answers: [task-failed, guest-start-failed]
stage: data
starts: included
goal: Protect the backups of {label} and any new data, and replace it with a complete copy.
goal_many: Protect the backups of {subjects} and any new data, and replace these guests with complete copies.
cautions:
  - Do not delete any backup, replica, import source or remaining volume of {every_guest}, because it may be the last copy of the data.
  - Do not restore a backup over {every_guest}, because that deletes anything written since the start.
forbids: ["{tool} start {vmid}", "ha-manager set {guest} --state started"]
tested: {extent: none, limits: "No VM was started after a failed restore in the lab."}
steps:
  - role: check
    text: Check that {every_guest} has not been repaired since the collection.
    on: "{node}"
    command: pvenode task list --source all --vmid {vmid} --limit 50
    expect: The failed task is listed, and no later creation, restore or removal is running or has ended with `OK` or `WARNINGS`.
    otherwise: Stop, and collect again.
  - role: protect
    text: >-
      Mark the backups of {every_guest} from before the failed task as protected (Storage > Backups > Change Protection).
      Later backups lack the same data, and their job prunes the complete ones. If the task read the backup of another ID, protect that one too.
  - role: protect
    each: active_jobs
    text: Disable the replication of {guest}, because its next run can delete the replica of a disk that the guest no longer has.
    on: "{any_node}"
    command: pvesr disable {item}
  - role: check
    text: Check that nobody has repaired {every_guest} in another way, such as with other disks or a restore inside the guest.
    on: "{node}"
    command: qm config {vmid}
    expect: It has no disks, or only those that the failed task left, and nobody has restored their data.
    otherwise: If it has all of its data again, skip to {next_step}. If it does not, continue.
    skip_past: compare
  - role: protect
    when: loss.fields.disks=incomplete
    text: Keep users off {every_guest}, and copy out the data that was written since the failed task began. Do that before any shutdown, because the VM may not boot again.
  - role: check
    each: replica_nodes
    text: Check whether {item} has a replica of {guest} from before the failed task that is newer than its backups.
    on: "{item}"
    command: zfs list -t snapshot -o name,creation | grep -e -{vmid}-
    expect: No such replica is listed.
    otherwise: Copy it to a new volume with `zfs send`, so that you can use it in place of the backup. Keep the replica, and continue.
  - role: change
    when: loss.fields.type=qmrestore
    text: Restore {every_guest} under a new ID, from a backup from before the failed task. Do not use a live restore, and do not start the copy yet. If the log of that task shows a damaged backup, choose an older one.
  - role: change
    when: loss.fields.type=qmcreate
    text: Fix the error in the log of the failed task, and import {every_guest} again under a new ID. Do not start the copy yet.
  - role: change
    text: Shut down {every_guest}, because the copy has the same addresses. Keep its disks, and turn off its start at boot and by HA. Its services are down until the copy runs.
    risks: [guest_stop]
  - role: check
    text: Check that {every_guest} has stayed off, because HA restarts a guest that is shut down from inside.
    on: "{node}"
    command: qm status {vmid}
    expect: "`status: stopped`. If the source was another guest, that one is off too."
    otherwise: Do not stop a healthy guest. Disconnect the network devices of the copy, and detach from the copy any disk that both share. Then continue.
  - role: verify
    name: compare
    text: Start the copy, and check its data. Then add any data that you saved.
    expect: It runs, and has the data of its source.
    otherwise: Keep all backups and both guests, and try an older backup under another new ID.
  - role: protect
    when: active_jobs
    text: >-
      Once the data is checked, enable the replication of {every_guest} again if you keep that guest. For a new ID, replace the job.
      Both can delete the old replica, so first copy any newer data that you need from it.
    hands_over: true
afterward:
  - Do not remove {every_guest} while it has a disk that its backups exclude, even an unused one. First reassign that disk to the copy.
  - If you use the copy, add its ID to the backup jobs and to HA in place of the old one.
examples:
  - name: a live restore broke off
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:qmshutdown:100:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:qmshutdown:100:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:qmrestore:100:ada@pve:
        Mar 14 02:15:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:qmrestore:100:ada@pve: live-restore failed
        Mar 14 02:16:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C4E0:00534080:69B4C4E0:qmstart:100:ada@pve:
        Mar 14 02:16:03 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C4E0:00534080:69B4C4E0:qmstart:100:ada@pve: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {commands: [qm status 100], says: [protected, copy out, new ID, a backup from before the failed task], never: [qm start 100]}
  - name: the VM has no disk
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:qmshutdown:100:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:qmshutdown:100:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:qmrestore:100:ada@pve:
        Mar 14 02:15:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:qmrestore:100:ada@pve: command '/usr/bin/pbs-restore --repository a@pbs@pbs:main' failed: exit code 255
        Mar 14 02:16:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C4E0:00534080:69B4C4E0:qmstart:100:ada@pve:
        Mar 14 02:16:03 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C4E0:00534080:69B4C4E0:qmstart:100:ada@pve: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [protected, new ID], never: [copy out]}
