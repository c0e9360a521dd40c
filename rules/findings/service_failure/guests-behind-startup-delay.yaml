id: guests-behind-startup-delay
class: service_failure
title: "{guests} waited for a startup delay[[ on {node}]]"
summary: "The boot[[ of {node}]] started {miss.fields.waits_for} and then waited for its startup delay of {miss.fields.delay_s} seconds. {guests} stayed down for a part of that time."
headline:
  subject: "{guests}"
  says: "stayed down after a reboot"
  since: "has been down"
  since_many: "have been down"
  now: "is down"
  now_many: "are down"
  recovered: "started again"
  because: "{miss.fields.waits_for} had a startup delay of {miss.fields.delay_s} seconds"
  lead: "A startup delay applies to the guests that start later, not to the guest on which it is set."
check: {name: "Guests that waited for a long startup delay", fallback: true}
course: outage
impact: {effect: down, text: "Down"}
criticality: medium
severity_reason: "guests that are set to start at boot stayed down"
confidence: 0.95
per: node
merge: {within: 1s, by: [waits_for], subjects: any}
find:
  - {as: miss, state: guest.missed, where: {why: delayed}, on: same}
guests: "{miss.fields.guest}"
prevent:
  - text: "Keep startup delays short, and use the startup order to make a guest start last"
why: |
  pve-guests starts the guests one by one in their startup order, and waits for the startup delay of each.
  A long delay counts as an outage only if somebody started a guest before it had elapsed.
not_to_confuse:
  - "Guests that are still waiting at the end of the logs (guest-not-running)."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_startup_and_shutdown
examples:
  - name: somebody starts a guest during a long delay
    lines:
      alpha: |
        Mar 14 02:09:55 alpha systemd-logind[512]: System is rebooting.
        Mar 14 02:09:58 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:02 alpha qmeventd[4760]: Starting cleanup for 103
        Mar 14 02:10:09 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:11:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:11:30 alpha pve-guests[901]: <root@pam> starting task UPID:alpha:00000386:00000BB8:69B4C3D2:qmstart:100:root@pam:
        Mar 14 02:11:30 alpha pvesh[900]: Waiting for 1800 seconds (startup delay)
        Mar 14 02:14:31 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000138F:0000526C:69B4C487:qmstart:103:root@pam:
        Mar 14 02:14:33 alpha pvedaemon[5007]: VM 103 started with PID 5020.
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a long delay elapses
    lines:
      alpha: |
        Mar 14 02:09:55 alpha systemd-logind[512]: System is rebooting.
        Mar 14 02:09:58 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:02 alpha qmeventd[4760]: Starting cleanup for 103
        Mar 14 02:10:09 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:11:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:11:30 alpha pve-guests[901]: <root@pam> starting task UPID:alpha:00000386:00000BB8:69B4C3D2:qmstart:100:root@pam:
        Mar 14 02:11:30 alpha pvesh[900]: Waiting for 1800 seconds (startup delay)
        Mar 14 02:41:31 alpha pve-guests[901]: <root@pam> starting task UPID:alpha:0000138F:0002CB3C:69B4CADB:qmstart:103:root@pam:
        Mar 14 02:41:33 alpha pve-guests[5007]: VM 103 started with PID 5020.
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
    expect: {fires: false}
  - name: somebody starts a guest during a usual delay
    lines:
      alpha: |
        Mar 14 02:09:55 alpha systemd-logind[512]: System is rebooting.
        Mar 14 02:09:58 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:02 alpha qmeventd[4760]: Starting cleanup for 103
        Mar 14 02:10:09 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:11:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:11:30 alpha pve-guests[901]: <root@pam> starting task UPID:alpha:00000386:00000BB8:69B4C3D2:qmstart:100:root@pam:
        Mar 14 02:11:30 alpha pvesh[900]: Waiting for 300 seconds (startup delay)
        Mar 14 02:14:31 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000138F:0000526C:69B4C487:qmstart:103:root@pam:
        Mar 14 02:14:33 alpha pvedaemon[5007]: VM 103 started with PID 5020.
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
