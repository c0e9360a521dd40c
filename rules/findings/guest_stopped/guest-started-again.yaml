id: guest-started-again
class: guest_stopped
title: "{guests} was stopped and started again[[ on {node}]]"
summary: "{guests} was down[[ on {node}]] from {stop.start} to {stop.end} because {stop.fields.operation}."
phrases:
  stop.fields.operation:
    "*": "{stop.fields.actor} stopped it"
    hibernation: "{stop.fields.actor} hibernated it"
    rollback: "{stop.fields.actor} rolled it back to a snapshot"
    restore: "{stop.fields.actor} stopped it before its deletion and restore"
    order: "HA stopped it on request"
    overwrite: "{stop.fields.actor} stopped it before it was restored from a backup"
    "": "“Start at boot” was not enabled when the node booted"
  stop.fields.restore:
    lossy: "The restore discarded its changes since the backup."
    unproven: "A restore keeps only the data that its backup has."
    lossless: "The backup had ended as the guest stopped."
  stop.fields.bulk: {"yes": "with a bulk shutdown"}
headline:
  subject: "{guests}"
  says: "went down"
  since: "has been down"
  since_many: "have been down"
  now: "is stopped"
  now_many: "are stopped"
  recovered: "was started again"
  because: "{stop.fields.operation}[[ {stop.fields.bulk}]]"
  because_many: "[[{stop.fields.requester} stopped them]][[ {stop.fields.bulk}]]"
  lead: "[[It had run for {stop.fields.unsaved} since its last backup began. ]][[{stop.fields.restore}]]"
check: {name: "Stops that somebody undid", fallback: true}
course: outage
criticality: info
severity_reason: "a stop on request is not a failure"
confidence: 0.97
per: node
find:
  - {as: stop, state: guest.started_again, on: same}
guests: "{stop.fields.guest}"
why: |
  A stop that was not meant to last looks like planned work in the logs. It leads the report only if nothing failed.
not_to_confuse:
  - "A guest whose start failed after the stop."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_startup_and_shutdown
examples:
  - name: a VM is stopped for five minutes
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve: OK
        Mar 14 02:14:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000C5B48:69B4C4A2:qmstart:103:ops@pve:
        Mar 14 02:15:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000C5B48:69B4C4A2:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/103.conf: |
        cores: 2
        memory: 2048
        onboot: 1
    expect: {fires: {nodes: [alpha]}}
  - name: a VM is stopped for seconds
    lines:
      alpha: |
        Mar 14 02:00:01 alpha CRON[2302]: (root) CMD (true)
        Mar 14 02:09:58 alpha pvedaemon[731]: <helpdesk@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <helpdesk@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:helpdesk@pve: OK
        Mar 14 02:10:18 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BEDE8:69B4C38A:qmstart:103:ops@pve:
        Mar 14 02:10:22 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BEDE8:69B4C38A:qmstart:103:ops@pve: OK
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
