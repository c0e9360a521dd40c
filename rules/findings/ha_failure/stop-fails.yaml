id: stop-fails
class: ha_failure
title: "HA could not stop {guests}"
summary: "HA[[ on {node}]] reported that it could not stop {guests}.[[ The problem was detected at {stop.at}.]]"
headline:
  subject: "{guests}"
  says: "could not be stopped by HA"
  reason: "a stop by HA failed"
check: "Failed HA guest stops"
component: ha
course: event
impact: {effect: unknown, text: "HA could not stop it"}
criticality: medium
severity_reason: "the guest may keep running, and HA may put it into the error state"
confidence: 0.95
per: node
merge: 15m
guests: "{stop.fields.sid}"
find:
  - {as: stop, event: ha_service_stop_failed, on: same}
diagnose:
  - text: "Check why the stop failed"
    on: "{node}"
    command: "pvenode task list --errors 1 --vmid {vmid} --limit 10"
    expect: "the list includes the failed stop. Run `pvenode task log` with its UPID to see the error."
avoid:
  - text: "Do not start {guests} on another node while it is still running, because two instances would write to the same disk"
fix: []
why: |
  A guest keeps running if it ignores the shutdown request or its disk I/O is blocked. Operations that wait for the
  guest, such as a reboot of its node, are delayed too.
not_to_confuse:
  - "A guest that could not be started."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: a guest does not stop
    lines:
      alpha: |
        Mar 14 02:13:07 alpha pve-ha-lrm[20941]: unable to stop service vm:104 (still running)
    expect: {fires: {nodes: [alpha]}}
  - name: a guest stops
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha pve-ha-lrm[20941]: stopping service vm:104
        Mar 14 02:20:00 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:25:09 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
