id: guest-stopped-on-request
class: guest_stopped
title: "{stop.fields.operation} {guests}[[ on {node}]]"
summary: "{stop.fields.operation} {guests}[[ on {node}]] at {stop.start}. The guest {stop.fields.managed}, and no later start is logged."
phrases:
  stop.fields.operation:
    "*": "{stop.fields.actor} stopped"
    hibernation: "{stop.fields.actor} hibernated"
    rollback: "a snapshot rollback by {stop.fields.actor} stopped"
  stop.fields.bulk: {"yes": "with a bulk shutdown"}
  stop.fields.managed: {"yes": "is managed by HA", "no": "is set to start at boot"}
headline:
  subject: "{guests}"
  says: "went down"
  since: "has been down"
  since_many: "have been down"
  now: "is stopped"
  now_many: "are stopped"
  because: "{stop.fields.operation} it[[ {stop.fields.bulk}]][[ on {node}]]"
  because_many: "{stop.fields.operation} them[[ {stop.fields.bulk}]][[ on {node}]]"
  reason: "{stop.fields.operation} {guests}"
check: "Guests that a user recently stopped"
course: outage
criticality: info
severity_reason: "a stop on request is not a failure"
confidence: 0.99
per: node
find:
  - {as: stop, state: guest.left_stopped, on: same}
guests: "{stop.fields.guest}"
why: |
  Every task names the user or API token that requested it. Proxmox VE does not restart a guest that was stopped on
  request, except at the next boot of its node if `onboot` is set.
not_to_confuse:
  - "A guest that was stopped for the shutdown of its node."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_startup_and_shutdown
examples:
  - name: a user stops a VM that starts at boot
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
        ostype: l26
    expect: {fires: {nodes: [alpha]}}
  - name: HA stops a VM for a user
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:40 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BDF10:69B4C364:hastop:103:helpdesk@pve:
        Mar 14 02:09:41 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BDF10:69B4C364:hastop:103:helpdesk@pve: OK
        Mar 14 02:09:58 alpha pve-ha-lrm[731]: <root@pam> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam:
        Mar 14 02:10:02 alpha pve-ha-lrm[731]: <root@pam> end task UPID:alpha:0000128F:000BE618:69B4C376:qmshutdown:103:root@pam: OK
        Mar 14 02:10:03 alpha pve-ha-lrm[731]: service status vm:103 stopped
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the VM does not start at boot
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 0
        ostype: l26
    expect: {fires: false}
  - name: the VM is started again
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve: OK
        Mar 14 02:12:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000C15C0:69B4C3F0:qmstart:103:root@pam:
        Mar 14 02:12:04 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000C15C0:69B4C3F0:qmstart:103:root@pam: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
        ostype: l26
    expect: {fires: false}
  - name: the VM is removed
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve: OK
        Mar 14 02:12:00 alpha pvedaemon[731]: <root@pam> starting task UPID:alpha:0000128F:000C15C0:69B4C3F0:qmdestroy:103:root@pam:
        Mar 14 02:12:04 alpha pvedaemon[731]: <root@pam> end task UPID:alpha:0000128F:000C15C0:69B4C3F0:qmdestroy:103:root@pam: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
        ostype: l26
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
