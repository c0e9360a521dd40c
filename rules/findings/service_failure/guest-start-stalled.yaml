id: guest-start-stalled
split_from: guest-started-again
class: service_failure
title: "The start of {guests} hung[[ on {node}]]"
summary: "The start of {guests}[[ on {node}]] began at {miss.start} and finished only at {miss.end}. Its earlier starts usually took {miss.fields.usual}."
headline:
  subject: "The start of {guests}"
  says: "hung"
  since: "has been hanging"
  now: "is hanging"
  recovered: "finished"
  nodes_after: on
  lead: "Its earlier starts usually took {miss.fields.usual}."
check: {name: "Starts that took unusually long", fallback: true}
course: outage
impact: {effect: down, text: "Down"}
criticality: medium
severity_reason: "a guest that should have been running was down"
confidence: 0.97
per: node
find:
  - {as: miss, state: guest.missed, where: {why: stalled}, on: same}
guests: "{miss.fields.guest}"
diagnose:
  - text: "Check what the start of {guests} was waiting for in the log of its task, such as a disk, a device or a hook script"
    on: "{node}"
    command: "pvenode task list --limit 10[[ --vmid {vmid}]]"
why: |
  A start waits for the disks of a guest, its devices and its hook script. It logs nothing while it waits, and succeeds when they are ready.
not_to_confuse:
  - "The first start after a PCI device was added, which has to reserve all memory of the VM."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_startup_and_shutdown
examples:
  - name: a start takes three minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:00001100:000BE618:69B4C120:qmstart:103:ops@pve:
        Mar 14 02:00:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:00001100:000BE618:69B4C120:qmstart:103:ops@pve: OK
        Mar 14 02:09:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:ops@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:ops@pve: OK
        Mar 14 02:10:10 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4C382:qmstart:103:ops@pve:
        Mar 14 02:13:10 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4C382:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: every start takes minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:00001100:000BE618:69B4C120:qmstart:103:ops@pve:
        Mar 14 02:02:30 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:00001100:000BE618:69B4C120:qmstart:103:ops@pve: OK
        Mar 14 02:09:58 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:ops@pve:
        Mar 14 02:10:02 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000128F:000BE618:69B4C376:qmstop:103:ops@pve: OK
        Mar 14 02:10:10 alpha pvedaemon[731]: <ops@pve> starting task UPID:alpha:0000138F:000BE618:69B4C382:qmstart:103:ops@pve:
        Mar 14 02:13:10 alpha pvedaemon[731]: <ops@pve> end task UPID:alpha:0000138F:000BE618:69B4C382:qmstart:103:ops@pve: OK
        Mar 14 02:17:01 alpha CRON[2302]: (root) CMD (true)
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
