id: container-started-without-share
class: storage_failure
title: "{guests} started without {lack.fields.mount}"
summary: "{guests} started at {lack.start}, but {lack.fields.mount} {lack.fields.how} on {node}. Its bind mount[[ {lack.fields.inside}]] therefore showed the directory below that mount point."
phrases:
  lack.fields.how: {failed: had failed to mount, late: was not mounted yet}
headline:
  subject: "{guests}"
  says: "started without the files of {lack.fields.mount}"
  since: "has been running without the files of {lack.fields.mount}"
  since_many: "have been running without the files of {lack.fields.mount}"
  now: "is running without the files of {lack.fields.mount}"
  now_many: "are running without the files of {lack.fields.mount}"
  recovered: "was started with them"
  lead: "That file system {lack.fields.how} on {node}, so the container got the empty mount point."
check: {name: "Mounts of the node before the start of containers", fallback: true}
course: outage
breaks: "bind-mounts:{guest}"
impact: {effect: unknown, text: "Running without the files of a bind mount"}
criticality: medium
severity_reason: "a container lacks its data, and what it writes there lands on another file system"
confidence: 0.85
per: node
find:
  - {as: lack, state: guest.share_missing, on: same}
guests: "{lack.fields.guest}"
storages: "{lack.fields.storage}"
diagnose:
  - text: "Check why {lack.fields.mount} was not mounted in time"
    on: "{node}"
    command: "systemctl status --no-pager {lack.fields.mount}"
prevent:
  - text: "Make {guests} wait for {lack.fields.mount}, for example by using a directory that exists only on that file system as the source of the bind mount"
why: |
  A bind mount needs only a directory. If the share or disk that belongs there is not mounted, the container starts with
  the empty mount point, and can need a restart to see a later mount.
references:
  - https://pve.proxmox.com/pve-docs/chapter-pct.html#_bind_mount_points
examples:
  - name: the share fails to mount during the boot
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:00:05 alpha CRON[700]: (CRON) INFO (Running @reboot jobs)
        Mar 14 02:00:11 alpha systemd[1]: mnt-films.mount: Failed with result 'exit-code'.
        Mar 14 02:00:15 alpha pve-guests[900]: <root@pam> starting task UPID:alpha:00000385:00000708:69B4C12F:vzstart:200:root@pam:
        Mar 14 02:00:17 alpha pve-guests[900]: <root@pam> end task UPID:alpha:00000385:00000708:69B4C12F:vzstart:200:root@pam: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "hostname: media\nmp0: /mnt/films,mp=/films\nrootfs: local-lvm:vm-200-disk-0,size=8G\n"
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the share is mounted in time
    lines:
      alpha: |
        Mar 14 02:00:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:00:05 alpha CRON[700]: (CRON) INFO (Running @reboot jobs)
        Mar 14 02:00:11 alpha systemd[1]: Mounted mnt-films.mount - /mnt/films.
        Mar 14 02:00:15 alpha pve-guests[900]: <root@pam> starting task UPID:alpha:00000385:00000708:69B4C12F:vzstart:200:root@pam:
        Mar 14 02:00:17 alpha pve-guests[900]: <root@pam> end task UPID:alpha:00000385:00000708:69B4C12F:vzstart:200:root@pam: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/lxc/200.conf: "hostname: media\nmp0: /mnt/films,mp=/films\nrootfs: local-lvm:vm-200-disk-0,size=8G\n"
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
