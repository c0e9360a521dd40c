id: leftover-no-autostart
stage: leftovers
goal: Enable “Start at boot” for {label} if it should start with its node.
goal_many: Enable “Start at boot” for {subjects} if they should start with their nodes.
table: {Guest: guest, Node: node}
steps:
  - role: change
    text: Enable the option for {every_guest}. Leave out any guest that is meant to be started manually.
    on: "{node}"
    command: "{tool} set {vmid} --onboot 1"
  - role: verify
    text: Verify the option.
    on: "{node}"
    command: "{tool} config {vmid} | grep onboot"
    expect: "`onboot: 1`."
examples:
  - name: the guest was started manually after a crash of its node
    lines:
      alpha: |
        Mar 14 01:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc 12.2.0) #1 SMP
        Mar 14 01:05:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:00001100:000BE618:69B4B43C:qmstart:103:root@pam:
        Mar 14 01:05:02 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:00001100:000BE618:69B4B43C:qmstart:103:root@pam: OK
        Mar 14 02:00:00 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc 12.2.0) #1 SMP
        Mar 14 02:01:20 alpha pve-guests[900]: <root@pam> starting task UPID:alpha:00000390:00000A00:69B4C170:startall::root@pam:
        Mar 14 02:01:21 alpha pve-guests[900]: <root@pam> end task UPID:alpha:00000390:00000A00:69B4C170:startall::root@pam: OK
        Mar 14 02:01:30 alpha systemd[1]: Startup finished in 4.1s (kernel) + 26.0s (userspace) = 30.1s.
        Mar 14 02:20:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:00001200:0001C000:69B4C5D0:qmstart:103:root@pam:
        Mar 14 02:20:02 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:00001200:0001C000:69B4C5D0:qmstart:103:root@pam: OK
        Mar 14 02:40:00 alpha CRON[2402]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "name: files\nmemory: 512\n"
    expect: {commands: [qm set 103 --onboot 1]}
  - name: the option has been enabled since
    lines:
      alpha: |
        Mar 14 01:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc 12.2.0) #1 SMP
        Mar 14 01:05:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:00001100:000BE618:69B4B43C:qmstart:103:root@pam:
        Mar 14 01:05:02 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:00001100:000BE618:69B4B43C:qmstart:103:root@pam: OK
        Mar 14 02:00:00 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:01:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc 12.2.0) #1 SMP
        Mar 14 02:01:20 alpha pve-guests[900]: <root@pam> starting task UPID:alpha:00000390:00000A00:69B4C170:startall::root@pam:
        Mar 14 02:01:21 alpha pve-guests[900]: <root@pam> end task UPID:alpha:00000390:00000A00:69B4C170:startall::root@pam: OK
        Mar 14 02:01:30 alpha systemd[1]: Startup finished in 4.1s (kernel) + 26.0s (userspace) = 30.1s.
        Mar 14 02:20:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:00001200:0001C000:69B4C5D0:qmstart:103:root@pam:
        Mar 14 02:20:02 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:00001200:0001C000:69B4C5D0:qmstart:103:root@pam: OK
        Mar 14 02:40:00 alpha CRON[2402]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "name: files\nmemory: 512\nonboot: 1\n"
    expect: {repair: false}
