id: container-process-ended
title: A container ended without a request
rules: guest-process-ended
when: exit.fields.type=ct
sentences:
  - role: trigger
    text: "{failure.at}, {failure}[[{reason}]]."
    link: went down
    topic: failure
  - role: unknown
    text: "Whether {guests} powered off, crashed or ended because of another process. The system log inside a container would show a power-off."
    when: is_first
    replaces: [unknown]
examples:
  - name: nothing explains the end
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:vzstart:203:root@pam:
        Mar 14 02:09:59 alpha systemd[1]: Started pve-container@203.service - PVE LXC Container: 203.
        Mar 14 02:10:02 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000BE618:69B4C376:vzstart:203:root@pam: OK
        Mar 14 02:20:00 alpha kernel: vmbr0: port 2(veth203i0) entered disabled state
        Mar 14 02:20:00 alpha systemd[1]: pve-container@203.service: Deactivated successfully.
        Mar 14 02:26:38 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000138F:000D6CB8:69B4C75E:vzstart:203:root@pam:
        Mar 14 02:26:40 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000138F:000D6CB8:69B4C75E:vzstart:203:root@pam: OK
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/lxc/203.conf: |
        arch: amd64
        hostname: wiki
        memory: 512
        onboot: 1
        ostype: debian
        rootfs: local-lvm:vm-203-disk-0,size=8G
    expect: {says: [went down, Whether CT 203]}
