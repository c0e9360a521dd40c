id: guest-powered-off-late
split_from: task-failed
class: service_failure
title: "{guests} stayed off after its {off.fields.operation}[[ on {node}]]"
summary: "{guests} powered off[[ on {node}]] at {off.start}. Its {off.fields.operation} {off.fields.outcome} by then, and did not start it again."
phrases:
  off.fields.outcome: {aborted: "had been aborted", "*": "had timed out"}
headline:
  subject: "{guests}"
  says: "went down"
  since: "has been down"
  since_many: "have been down"
  now: "is down"
  now_many: "are down"
  recovered: "started again"
  because: "the power-off came only after the {off.fields.operation} {off.fields.outcome}"
  lead: "It powered off {off.fields.took} after the request, and a {off.fields.operation} that has stopped waiting does not start the guest again."
check: {name: "Guests that shut down too late for their restart", fallback: true}
course: outage
impact: {effect: down, text: "Down"}
criticality: medium
severity_reason: "a guest that was only meant to restart stayed down"
confidence: 0.95
per: node
breaks: "running:{guest}"
find:
  - {as: off, state: guest.powered_off_late, on: same}
guests: "{off.fields.guest}"
prevent:
  - text: "Reboot {guests} from inside or with a longer `--timeout` when its shutdown can be slow, as during updates"
    where: {operation: reboot}
  - text: "Raise `stopwait` for the backup of {guests}, or back it up in snapshot mode"
    where: {operation: backup}
why: |
  A reboot waits 60 seconds for the shutdown by default, and a backup in stop mode waits 10 minutes. The task then fails,
  but the guest continues its shutdown.
not_to_confuse:
  - "A guest that ignores the request and keeps running."
  - "A later power-off inside a guest that had ignored the request. Only the log of the guest shows that."
references:
  - https://pve.proxmox.com/pve-docs/qm.1.html
examples:
  - name: the VM powers off after the timeout
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:qmreboot:100:ada@pve:
        Mar 14 02:11:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:qmreboot:100:ada@pve: VM quit/powerdown failed - got timeout
        Mar 14 02:16:00 alpha qmeventd[998]: Starting cleanup for 100
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: true}
  - name: the VM keeps running
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Starting logrotate.service - Rotate log files...
        Mar 14 02:00:01 alpha rsyslogd[410]: rsyslogd was HUPed
        Mar 14 02:10:00 alpha pvedaemon[1501]: <ada@pve> starting task UPID:alpha:0000C378:0052B3E0:69B4C378:qmreboot:100:ada@pve:
        Mar 14 02:11:00 alpha pvedaemon[1501]: <ada@pve> end task UPID:alpha:0000C378:0052B3E0:69B4C378:qmreboot:100:ada@pve: VM quit/powerdown failed - got timeout
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
