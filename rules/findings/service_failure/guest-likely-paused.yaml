id: guest-likely-paused
class: service_failure
title: "{guests} had to be resumed[[ on {node}]]"
summary: "{guests} had to be resumed at {pause.end}. {pause.fields.why}"
phrases:
  pause.fields.why:
    refused_start: "Shortly before, a start was refused because the VM still had its process."
    repeated_resume: "An earlier resume had not lasted."
    other_vm: "Another VM on the same storage was paused at that time."
headline:
  subject: "{guests}"
  says: "was likely paused"
  many: "were likely paused"
  since: "has likely been paused"
  since_many: "have likely been paused"
  now: "is likely paused"
  now_many: "are likely paused"
  recovered: "resumed"
  nodes_after: on
  because: "[[storage {pause.fields.storage} was full]]"
  inferred: true
  lead: "No logged task had paused the VM."
  mechanism: "By default, QEMU pauses a VM whose write fails for lack of space. It logs nothing, so the pause can have begun earlier."
  question: "[[Whether storage {pause.fields.suspects} was full. Nothing in the bundle has the usage at that time, so check the usage graph of the storage first.]]"
check: {name: "Pauses that only a resume shows", fallback: true}
course: outage
impact: {effect: hung, text: "Likely paused"}
criticality: low
severity_reason: "the VM has been resumed"
confidence: 0.75
per: node
merge: {within: 30m, subjects: any}
guests: "{pause.fields.guest}"
find:
  - {as: pause, state: guest.resumed, where: {why: [refused_start, repeated_resume, other_vm]}, on: same}
diagnose:
  - text: "Check the free space of the storages, because a full storage is the usual cause of such a pause"
    on: "{node}"
    command: "timeout -k 5 20 pvesm status"
    expect: "every storage with guest disks is active and well below 100 %."
prevent:
  - text: "Monitor the status of each VM and the free space of its storage, because a paused VM is listed as running"
why: |
  QEMU pauses a VM when its storage refuses a write, and logs nothing. A resume also succeeds for a running VM, so it
  shows a pause only with a second sign. The pause can have begun long before the first of them.
not_to_confuse:
  - "A pause on a storage that the bundle shows to have been full (guest-was-paused)."
  - "A single resume, or one after a snapshot, a backup or a migration."
references:
  - https://pve.proxmox.com/pve-docs/qm.1.html
examples:
  - name: a start is refused, and the VM is then resumed
    lines:
      alpha: |
        Mar 14 02:11:07 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:00000D00:000070CA:69B4C3BB:qmstart:102:root@pam:
        Mar 14 02:11:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00000D00:000070CA:69B4C3BB:qmstart:102:root@pam: VM 102 already running
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam:
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam: OK
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a running VM is resumed once
    lines:
      alpha: |
        Mar 14 02:10:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:10:05 alpha systemd[1]: Started cron.service.
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> starting task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam:
        Mar 14 02:13:07 alpha pvedaemon[1501]: <root@pam> end task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam: OK
        Mar 14 02:15:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
