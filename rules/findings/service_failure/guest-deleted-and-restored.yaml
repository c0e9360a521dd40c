id: guest-deleted-and-restored
class: service_failure
title: "{guests} was deleted and restored[[ on {node}]]"
summary: "{guests} was down[[ on {node}]] from {miss.start} to {miss.end} because {miss.fields.actor} deleted it. It was restored from a backup."
phrases:
  miss.fields.restore:
    "*": "{guests} has the data of the restored backup, without any later changes."
    unproven: "{guests} has only the data that the restored backup had."
    lossless: "{guests} was restored from a backup that had ended with the stop."
headline:
  subject: "{guests}"
  says: "went down"
  since: "has been down"
  since_many: "have been down"
  now: "is down"
  now_many: "are down"
  recovered: "started again"
  because: "{miss.fields.actor} deleted it"
  because_many: "{miss.fields.actor} deleted them"
  mechanism: "{miss.fields.restore}"
check: {name: "Deletions that were undone", fallback: true}
course: outage
impact: {effect: down, text: "Deleted, and restored from a backup", harm: overwrites_data}
criticality: high
severity_reason: "a guest was deleted, and came back only from a backup"
confidence: 0.97
per: node
find:
  - {as: miss, state: guest.missed, where: {why: deleted}, on: same}
guests: "{miss.fields.guest}"
fix:
  - text: "Check {guests} for missing data from the time since the restored backup"
    aim: protect_data
    urgency: doubtful
    where: {restore: {not: lossless}}
prevent:
  - text: "Enable the Protection option of {guests}, which prevents its deletion"
why: |
  The deletion of a guest is planned work, unless the guest is restored afterward.
not_to_confuse:
  - "A guest that was deleted in order to restore it."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_startup_and_shutdown
examples:
  - name: a VM is deleted and restored
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:ops@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:ops@pve: OK
        Mar 14 02:10:08 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:00001290:000BEA00:69B4C380:qmdestroy:103:ops@pve:
        Mar 14 02:10:09 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:00001290:000BEA00:69B4C380:qmdestroy:103:ops@pve: OK
        Mar 14 02:13:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000137F:000C43D8:69B4C466:qmrestore:103:ops@pve:
        Mar 14 02:14:40 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000137F:000C43D8:69B4C466:qmrestore:103:ops@pve: OK
        Mar 14 02:14:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000C5B48:69B4C4A2:qmstart:103:ops@pve:
        Mar 14 02:15:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000C5B48:69B4C4A2:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a VM is stopped and restored in place
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:ops@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:ops@pve: OK
        Mar 14 02:13:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000137F:000C43D8:69B4C466:qmrestore:103:ops@pve:
        Mar 14 02:14:40 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000137F:000C43D8:69B4C466:qmrestore:103:ops@pve: OK
        Mar 14 02:14:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000C5B48:69B4C4A2:qmstart:103:ops@pve:
        Mar 14 02:15:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000C5B48:69B4C4A2:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
