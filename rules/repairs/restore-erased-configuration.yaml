id: restore-erased-configuration
rules: restore-erased-configuration
answers: [task-failed, guest-start-failed]
stage: data
starts: included
goal: Keep the previous volumes of {label}[[ ({loss.fields.volumes})]], and restore only its configuration.
goal_many: Keep the previous volumes of {subjects}, and restore only their configurations.
cautions:
  - Do not remove any volume of {every_guest} to free up space. It looks unused, but can be the only copy of the current data.
steps:
  - role: check
    text: Check that {every_guest} still has no configuration.
    on: "{node}"
    command: ls /etc/pve/nodes/*/*/{vmid}.conf
    expect: "`No such file or directory`."
    otherwise: Stop, and collect again.
  - role: check
    text: List the volumes of {every_guest}.
    on: "{node}"
    command: timeout -k 5 20 pvesm status | grep -w active | cut -d ' ' -f 1 | xargs -n1 timeout -k 5 20 pvesm list | grep -e -{vmid}-
    expect: The root disk and each mount point have a volume.
    otherwise: Stop, and keep any listed volume or replica. Restore the last backup under a new ID, on a storage with enough space.
  - role: change
    text: >-
      Save the configuration of the last backup (Storage > Backups > Show Configuration) as /etc/pve/lxc/{vmid}.conf on {node}.
      Make sure that `rootfs` and each mount point name the listed volumes.
  - role: change
    text: Start {every_guest}.
    on: "{node}"
    command: pct start {vmid}
  - role: verify
    text: Check the data inside {every_guest}.
    expect: It is that from before the restore.
    otherwise: Do not use the container yet, and keep all of its volumes and backups. Its configuration may name an older volume.
afterward:
  - If you still need the state of the backup, restore it under a new ID, on a storage with enough space.
examples:
  - name: the pool has no space for a second volume
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:08:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve:
        Mar 14 02:08:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C300:00528500:69B4C300:vzshutdown:200:ada@pve: OK
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve:
        Mar 14 02:10:02 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:vzrestore:200:ada@pve: unable to restore CT 200 - zfs error: cannot create 'tank/subvol-200-disk-1': out of space
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {says: [Do not remove any volume, /etc/pve/lxc/200.conf], commands: [pvesm list, pct start 200]}
