id: recorded-guest-pause
split_from: guest-was-paused
class: service_failure
title: "{guests} was paused[[ on {node}]]"
summary: "{guests} was paused[[ on {node}]][[ from {pause.start}]][[ until {pause.end}]]. {pause.fields.how}"
phrases:
  pause.fields.how:
    io-error: "The pause followed an I/O error on a disk."
    internal-error: "The pause followed an internal error of KVM."
    guest-panicked: "The guest operating system had crashed."
    suspended: "The guest operating system had gone to sleep."
    signaled: "A signal had stopped the QEMU process."
    "*": "No task of Proxmox VE had requested the pause."
check: {name: "Pauses of guests that the recorder saw", fallback: true}
course: outage
headline:
  subject: "{guests}"
  says: "was paused"
  many: "were paused"
  since: "has been paused"
  since_many: "have been paused"
  now: "is paused"
  now_many: "are paused"
  recovered: "was running again"
  nodes_after: "on"
  lead: "{pause.fields.how}"
  consequence: "{pause.fields.how}"
criticality: medium
severity_reason: "a running guest did no work"
confidence: 0.97
breaks: "unpaused:{name}"
find:
  - {as: pause, state: recorded.guest, where: {how: [paused, frozen, suspended, signaled, io-error, internal-error, guest-panicked]}}
guests: "{pause.fields.name}"
impact: {effect: hung, text: "Paused"}
diagnose:
  - text: "Check the journal for what preceded the pause"
    on: "{node}"
    command: "journalctl --until {pause.start} -r -n 50 | tac"
why: |
  A paused guest is still listed as running, and neither QEMU nor Proxmox VE logs the pause.
not_to_confuse:
  - "A pause that a user requested, or one within a backup, snapshot or migration."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html
always_tells: It reads only the optional recorder, and is never listed as passed or not run.
examples:
  - name: a VM is paused for three minutes
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 guest vm:100 is paused (was=running age=6)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 guest vm:100 is running (was=paused age=2)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a backup pauses it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 guest vm:100 is paused (was=running age=6 lock=backup)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 guest vm:100 is running (was=paused age=2)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
