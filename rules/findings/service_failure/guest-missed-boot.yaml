id: guest-missed-boot
class: service_failure
title: "{guests} stayed down after a reboot[[ of {node}]]"
summary: "{guests} stayed down[[ on {node}]] from the boot at {miss.start} to {miss.end} because {miss.fields.why}.[[ {miss.fields.corrected}]]"
phrases:
  miss.fields.why: {no_onboot: "“Start at boot” was disabled", no_autostart: "the boot did not run the guest autostart (pve-guests)"}
  miss.fields.corrected: {"yes": "“Start at boot” has since been enabled."}
headline:
  subject: "{guests}"
  says: "stayed down after a reboot"
  since: "has been down"
  since_many: "have been down"
  now: "is down"
  now_many: "are down"
  recovered: "started again"
  because: "{miss.fields.why}"
  lead: "The boot skipped {guests}.[[ {miss.fields.corrected}]]"
check: {name: "Guests that were missed after a reboot", fallback: true}
course: outage
impact: {effect: down, text: "Down"}
criticality: medium
severity_reason: "a guest that should have been running was down"
confidence: 0.97
per: node
merge: {within: 1s, by: [why], subjects: any}
find:
  - {as: miss, state: guest.missed, where: {why: [no_onboot, no_autostart]}, on: same}
guests: "{miss.fields.guest}"
prevent:
  - text: "Check that pve-guests is enabled on {node}, because a manual start of the guests does not repair their autostart"
    on: "{node}"
    command: "systemctl is-enabled pve-guests"
    expect: "`enabled`. Otherwise, run `systemctl unmask pve-guests` and `systemctl enable pve-guests`."
    where: {why: no_autostart}
    while: same_boot
why: |
  A guest without “Start at boot” is meant to stay off, unless that option is enabled after somebody had to start the guest.
  With that option, it still stays off if the boot does not run pve-guests.service, as when that unit is disabled.
not_to_confuse:
  - "A guest that is always started manually."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_startup_and_shutdown
examples:
  - name: the option is enabled after a manual start
    lines:
      alpha: |
        Mar 14 02:00:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -onboot 0
        Mar 14 02:09:55 alpha systemd-logind[512]: System is rebooting.
        Mar 14 02:09:58 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:02 alpha qmeventd[4760]: Starting cleanup for 103
        Mar 14 02:10:03 alpha pve-guests[4750]: end task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:08 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:10:09 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:11:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:14:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4C4A2:qmstart:103:ops@pve:
        Mar 14 02:15:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4C4A2:qmstart:103:ops@pve: OK
        Mar 14 02:15:30 alpha pvedaemon[731]: <ops@pve> update VM 103: -onboot 1
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the option stays disabled
    lines:
      alpha: |
        Mar 14 02:00:01 alpha pvedaemon[731]: <ops@pve> update VM 103: -onboot 0
        Mar 14 02:09:55 alpha systemd-logind[512]: System is rebooting.
        Mar 14 02:09:58 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:02 alpha qmeventd[4760]: Starting cleanup for 103
        Mar 14 02:10:03 alpha pve-guests[4750]: end task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:08 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:10:09 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:11:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:14:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4C4A2:qmstart:103:ops@pve:
        Mar 14 02:15:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4C4A2:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 0
    expect: {fires: false}
  - name: the boot is completed without the autostart
    lines:
      alpha: |
        Mar 14 02:09:55 alpha systemd-logind[512]: System is rebooting.
        Mar 14 02:09:58 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:02 alpha qmeventd[4760]: Starting cleanup for 103
        Mar 14 02:10:03 alpha pve-guests[4750]: end task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:08 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:10:09 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:11:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:11:20 alpha systemd[1]: Reached target multi-user.target - Multi-User System.
        Mar 14 02:14:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4C4A2:qmstart:103:ops@pve:
        Mar 14 02:15:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4C4A2:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "memory: 2048\nonboot: 1\n"
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the guest is started before a slow boot is completed
    lines:
      alpha: |
        Mar 14 02:09:55 alpha systemd-logind[512]: System is rebooting.
        Mar 14 02:09:58 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:02 alpha qmeventd[4760]: Starting cleanup for 103
        Mar 14 02:10:03 alpha pve-guests[4750]: end task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:08 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:10:09 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:11:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:14:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4C4A2:qmstart:103:ops@pve:
        Mar 14 02:15:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4C4A2:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "memory: 2048\nonboot: 1\n"
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
