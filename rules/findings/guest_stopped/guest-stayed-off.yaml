id: guest-stayed-off
class: guest_stopped
title: "{guests} stayed off[[ on {node}]]"
summary: "{guests} was running[[ on {node}]] until {off.start}. It is still stopped because {off.fields.why}."
phrases:
  off.fields.why:
    no_onboot: "“Start at boot” was not enabled when the node booted"
    guest: the operating system in the guest powered off
headline:
  subject: "{guests}"
  says: "went down"
  since: "has been down"
  since_many: "have been down"
  now: "is stopped"
  now_many: "are stopped"
  because: "{off.fields.why}"
check: {name: "Guests that nothing starts again", fallback: true}
course: outage
criticality: info
severity_reason: "Proxmox VE behaved as it is configured"
confidence: 0.97
per: node
find:
  - {as: off, state: guest.stayed_off, on: same}
why: |
  Proxmox VE does not remember which guests were running before a reboot. Only HA restarts a guest that powers itself off.
not_to_confuse:
  - "A guest whose start at boot failed."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_startup_and_shutdown
examples:
  - name: the guest is not set to start at boot
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:00:01 alpha systemd-logind[700]: System is rebooting.
        Mar 14 02:00:02 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C122:qmshutdown:103:root@pam:
        Mar 14 02:00:09 alpha pve-guests[4750]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C122:qmshutdown:103:root@pam: OK
        Mar 14 02:00:20 alpha systemd-journald[400]: Journal stopped
        Mar 14 02:01:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc 12.2.0) #1 SMP
        Mar 14 02:01:30 alpha systemd[1]: Startup finished in 4.1s (kernel) + 26.0s (userspace) = 30.1s.
        Mar 14 02:05:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 0
      alpha/commands/qm-list.txt: |
        ### [alpha] qm list ###
        # began 2026-03-14T02:05:10+0000, limit 20 s
              VMID NAME   STATUS     MEM(MB)    BOOTDISK(GB) PID
               103 files  stopped    2048              32.00 0
        # ended 2026-03-14T02:05:10+0000, ok, exit 0
    expect: {fires: {nodes: [alpha]}}
  - name: the boot skips a guest
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:00:01 alpha systemd-logind[700]: System is rebooting.
        Mar 14 02:00:02 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000B13F0:69B4C122:qmshutdown:103:root@pam:
        Mar 14 02:00:09 alpha pve-guests[4750]: <root@pam> end task UPID:alpha:0000128F:000B13F0:69B4C122:qmshutdown:103:root@pam: OK
        Mar 14 02:00:20 alpha systemd-journald[400]: Journal stopped
        Mar 14 02:01:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) (gcc 12.2.0) #1 SMP
        Mar 14 02:01:30 alpha systemd[1]: Startup finished in 4.1s (kernel) + 26.0s (userspace) = 30.1s.
        Mar 14 02:05:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
      alpha/commands/qm-list.txt: |
        ### [alpha] qm list ###
        # began 2026-03-14T02:05:10+0000, limit 20 s
              VMID NAME   STATUS     MEM(MB)    BOOTDISK(GB) PID
               103 files  stopped    2048              32.00 0
        # ended 2026-03-14T02:05:10+0000, ok, exit 0
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
