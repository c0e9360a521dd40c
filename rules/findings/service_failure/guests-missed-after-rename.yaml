id: guests-missed-after-rename
class: service_failure
title: "{guests} did not start at boot after a node was renamed"
summary: "Node {miss.fields.former} booted as {miss.fields.actual} at {miss.start}, and did not start {guests}. A node reads its guests from the directory in /etc/pve/nodes that has its name."
headline:
  subject: "{guests}"
  says: "stayed down after a reboot"
  since: "has been down"
  since_many: "have been down"
  now: "is down"
  now_many: "are down"
  recovered: "started again"
  because: "node {miss.fields.former} had been renamed to {miss.fields.actual}"
  lead: "A node reads its guests from the directory in /etc/pve/nodes that has its name."
check: {name: "Guests that a renamed node did not start"}
course: outage
impact: {effect: down, text: "Down"}
criticality: high
severity_reason: "guests that are set to start at boot stayed down"
confidence: 0.95
per: node
merge: {within: 1s, by: [former, actual], subjects: any}
find:
  - {as: miss, state: guest.missed, where: {why: renamed}, on: same}
guests: "{miss.fields.guest}"
prevent:
  - text: "Rename a node only while it has no guests, and never while it is in a cluster"
why: |
  A new hostname takes effect at the next boot, which can be long after the change. The node then logs no error, because it knows of no guests.
not_to_confuse:
  - "A node whose guests are still under its old name (guests-under-former-name)."
references:
  - https://pve.proxmox.com/wiki/Renaming_a_PVE_node
examples:
  - name: the guest is started manually
    lines:
      alpha: |
        Mar 14 01:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 01:00:05 alpha pmxcfs[901]: [main] notice: resolved node name 'alpha' to '192.0.2.11' for default node IP address
        Mar 14 02:09:55 alpha systemd-logind[512]: System is rebooting.
        Mar 14 02:09:58 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:02 alpha qmeventd[4760]: Starting cleanup for 103
        Mar 14 02:10:03 alpha pve-guests[4750]: end task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:08 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:10:09 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:11:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:11:05 alpha pmxcfs[905]: [main] notice: resolved node name 'attic' to '192.0.2.11' for default node IP address
        Mar 14 02:14:58 alpha qm[731]: <root@pam> starting task UPID:alpha:0000138F:000BE618:69B4C4A2:qmstart:103:root@pam:
        Mar 14 02:14:58 alpha qm[731]: <root@pam> end task UPID:alpha:0000138F:000BE618:69B4C4A2:qmstart:103:root@pam: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "memory: 2048\nonboot: 1\n"
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the boot starts the guest
    lines:
      alpha: |
        Mar 14 01:00:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 01:00:05 alpha pmxcfs[901]: [main] notice: resolved node name 'alpha' to '192.0.2.11' for default node IP address
        Mar 14 02:09:55 alpha systemd-logind[512]: System is rebooting.
        Mar 14 02:09:58 alpha pve-guests[4750]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:02 alpha qmeventd[4760]: Starting cleanup for 103
        Mar 14 02:10:03 alpha pve-guests[4750]: end task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:08 alpha systemd[1]: Reached target reboot.target - System Reboot.
        Mar 14 02:10:09 alpha systemd-journald[301]: Journal stopped
        Mar 14 02:11:00 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:11:05 alpha pmxcfs[905]: [main] notice: resolved node name 'attic' to '192.0.2.11' for default node IP address
        Mar 14 02:11:20 alpha pve-guests[731]: <root@pam> starting task UPID:alpha:0000138F:000BE618:69B4C3C8:qmstart:103:root@pam:
        Mar 14 02:11:20 alpha pve-guests[731]: <root@pam> end task UPID:alpha:0000138F:000BE618:69B4C3C8:qmstart:103:root@pam: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: "memory: 2048\nonboot: 1\n"
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
