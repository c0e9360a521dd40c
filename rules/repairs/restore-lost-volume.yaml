id: restore-lost-volume
rules: [restore-lost-volume, restore-may-have-lost-volume]
stage: data
starts: included
goal: Check {loss.fields.volumes} of {label} for missing data, and keep any other copy of it.
goal_many: Check the excluded volumes of {subjects} for missing data, and keep any other copy of them.
cautions:
  - Do not delete any backup, replica or unused volume of {every_guest}, because it may be the last copy of that data.
steps:
  - role: protect
    text: >-
      Mark the backups of {every_guest} from before the restore as protected (Storage > Backups > Change Protection), so that no job prunes them.
      One that is newer or older than the restored backup can have the missing data.
  - role: protect
    each: active_jobs
    text: Disable the replication of {guest}, because its next run can delete the replica of the previous volume.
    on: "{any_node}"
    command: pvesr disable {item}
  - role: check
    text: Check the data of {loss.fields.volumes} inside {guest}.
    expect: The data from before the restore is missing.
    otherwise: Nothing has to be recovered, so skip to {next_step}.
    skip_past: recover
  - role: check
    when: loss.fields.type=vzrestore
    text: Check in the configuration of the last backup before the restore (Storage > Backups > Show Configuration) which volumes {every_guest} had.
    expect: Their names have the ID of that guest.
    otherwise: A volume of another ID was not deleted. Attach it again unless another guest uses it, and continue.
  - role: check
    each: replica_nodes
    text: Check whether {item} still has a replica of the previous volume.
    on: "{item}"
    command: zfs list -o name,used,creation | grep -e -{vmid}-
    expect: A volume has the size of the missing data.
    otherwise: Look for another copy, and continue.
  - role: protect
    name: recover
    text: >-
      If another backup includes the missing data, restore that backup under a new ID, and copy the data from there.
      That copy has the same addresses, so turn off its start at boot, and disconnect its network before you start it.
      Otherwise, copy it from a replica, a snapshot of the storage or a file backup. Inform the users of {guest}.
  - role: protect
    when: active_jobs
    text: Once the data is copied or you no longer need it, enable the replication of {every_guest} again.
    hands_over: true
examples:
  - name: a replicated mount point has no backup
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve:
        Mar 14 02:15:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: |
        rootfs: tank:subvol-200-disk-2,size=8G
        mp1: tank:subvol-200-disk-3,mp=/var/mail,size=50G
      alpha/etc/pve/replication.cfg: "local: 200-0\n\ttarget beta\n\tsource alpha\n"
    expect: {commands: [pvesr disable 200-0, zfs list], says: [mp1]}
