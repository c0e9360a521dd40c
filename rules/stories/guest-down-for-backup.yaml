id: guest-down-for-backup
title: A backup in stop mode keeps its guest down
rules: guest-down-for-backup
sentences:
  - role: trigger
    text: "{stop.at}, a backup in stop mode shut {guests} down."
    cite: stop
    topic: failure
  - text: "The log of the backup states a bandwidth limit of {stop.fields.limit}."
    cite: stop
  - text: "A backup in stop mode starts a container again only when it ends."
    cite: stop
    topic: explanation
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
    expect: {says: [a backup in stop mode shut CT 202, limit of 2 KiB/s]}
