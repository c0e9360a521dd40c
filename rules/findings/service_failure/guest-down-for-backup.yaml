id: guest-down-for-backup
class: service_failure
title: "A backup in stop mode kept {guests}[[ on {node}]] down"
summary: "A backup in stop mode shut {guests} down at {stop.start}.[[ Its bandwidth limit was {stop.fields.limit}.]]"
headline:
  subject: "{guests}"
  says: "went down"
  since: "has been down"
  since_many: "have been down"
  now: "is down"
  now_many: "are down"
  recovered: "was running again"
  nodes_after: on
  because: "{stop.fields.crawls}"
  reason: "a backup in stop mode was running"
  lead: "[[The log of the backup states a bandwidth limit of {stop.fields.limit}.]]"
  mechanism: "A backup in stop mode starts a container again only when it ends."
phrases:
  stop.fields.crawls:
    "yes": "its backup in stop mode was limited to {stop.fields.limit}"
    "": "a backup in stop mode had shut it down"
check: {name: "Guests that a backup kept down", fallback: true}
course: outage
criticality: medium
severity_reason: "the guest cannot be started until its backup ends"
confidence: 0.95
per: node
guests: "{stop.fields.guest}"
find:
  - {as: stop, state: guest.down_for_backup, on: same}
prevent:
  - text: "Raise the bandwidth limit (`bwlimit`, in KiB/s) in the backup job or in /etc/vzdump.conf on {node}"
    where: {crawls: "yes"}
  - text: "Back up {guests} in snapshot mode if its storage supports that, or at a time when it is not needed"
    where: {crawls: ""}
why: |
  A backup in stop mode keeps a container shut down and locked until the archive is complete.
not_to_confuse:
  - "A backup in stop mode at full speed, during which nobody tried to use the guest."
references:
  - https://pve.proxmox.com/pve-docs/chapter-vzdump.html
examples:
  - name: a start is refused during the backup
    files:
      alpha/etc/pve/nodes/alpha/lxc/202.conf: "arch: amd64\nhostname: proxy\nlock: backup\nonboot: 1\n"
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:13:55 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000076F:008F2672:69B4C463:vzdump:202:root@pam:
        Mar 14 02:13:55 alpha pvedaemon[1903]: INFO: starting new backup job: vzdump 202 --storage backup --mode stop
        Mar 14 02:13:55 alpha pvedaemon[1903]: INFO: Starting Backup of VM 202 (lxc)
        Mar 14 02:14:00 alpha systemd[1]: pve-container@202.service: Deactivated successfully.
        Mar 14 02:15:07 alpha pct[2256]: <root@pam> starting task UPID:alpha:000008D6:008F4293:69B4C4AB:vzstart:202:root@pam:
        Mar 14 02:15:07 alpha pct[2262]: CT is locked (backup)
        Mar 14 02:15:07 alpha pct[2256]: <root@pam> end task UPID:alpha:000008D6:008F4293:69B4C4AB:vzstart:202:root@pam: CT is locked (backup)
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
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
    expect: {fires: {nodes: [alpha]}}
  - name: the bundle was collected during an ordinary backup
    files:
      alpha/etc/pve/nodes/alpha/lxc/202.conf: "arch: amd64\nhostname: proxy\nlock: backup\nonboot: 1\n"
      alpha/var/log/vzdump/lxc-202.log: |
        2026-03-14 02:13:55 INFO: Starting Backup of VM 202 (lxc)
        2026-03-14 02:13:55 INFO: bandwidth limit: 51200 KiB/s
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:13:55 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000076F:008F2672:69B4C463:vzdump:202:root@pam:
        Mar 14 02:13:55 alpha pvedaemon[1903]: INFO: starting new backup job: vzdump 202 --storage backup --mode stop
        Mar 14 02:13:55 alpha pvedaemon[1903]: INFO: Starting Backup of VM 202 (lxc)
        Mar 14 02:14:00 alpha systemd[1]: pve-container@202.service: Deactivated successfully.
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
