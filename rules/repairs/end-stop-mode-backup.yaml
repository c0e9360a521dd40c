id: end-stop-mode-backup
rules: guest-down-for-backup
# A backup at normal speed starts its guest when it ends, and stopping it would cost this run's archives.
when: stop.fields.crawls
answers: [guest-start-failed]
stage: guests
starts: included
goal: Stop the backup that keeps {label} down, and raise its bandwidth limit.
cautions:
  - Do not unlock {guest} while its backup is running.
tested:
  extent: none
steps:
  - role: check
    text: Check that the backup of {guest} is still running, because the job may have continued with other guests.
    on: "{node}"
    command: "{tool} config {vmid} | grep ^lock; {tool} status {vmid}"
    expect: "`lock: backup` and `status: stopped`."
    otherwise: Stop, and let any running backup finish.
  - role: change
    text: If {guest} cannot wait, stop the backup job, which unlocks and starts it. Existing backups are kept, but this run creates none of {guest}, and may create none of its remaining guests.
    on: "{node}"
    command: vzdump --stop 1
  - role: verify
    text: Verify that the stopped backup has started {guest} again.
    on: "{node}"
    command: "{tool} status {vmid}"
    expect: "`status: running`."
    otherwise: If `pvenode task list --source active` shows no backup, collect again for the steps that remove its lock.
  - role: change
    text: Raise or remove `bwlimit` in the backup job, in /etc/vzdump.conf or for the target storage, whichever sets {stop.fields.limit}. Its unit is KiB/s.
    on: "{node}"
afterward:
  - Repeat the backup of {guest}, and of any guest that the job skipped, at a time when the downtime is acceptable.
examples:
  - name: the backup is limited to 2 KiB/s
    files:
      alpha/etc/pve/nodes/alpha/lxc/202.conf: "arch: amd64\nhostname: proxy\nlock: backup\nonboot: 1\n"
      alpha/var/log/vzdump/lxc-202.log: |
        2026-03-14 02:13:55 INFO: Starting Backup of VM 202 (lxc)
        2026-03-14 02:13:55 INFO: bandwidth limit: 2 KiB/s
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:13:55 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000076F:008F2672:69B4C463:vzdump:202:root@pam:
        Mar 14 02:13:55 alpha pvedaemon[1903]: INFO: starting new backup job: vzdump 202 --storage backup --mode stop
        Mar 14 02:13:55 alpha pvedaemon[1903]: INFO: Starting Backup of VM 202 (lxc)
        Mar 14 02:14:00 alpha systemd[1]: pve-container@202.service: Deactivated successfully.
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {commands: [pct status 202, vzdump --stop 1], never: [pct unlock], says: [bwlimit]}
