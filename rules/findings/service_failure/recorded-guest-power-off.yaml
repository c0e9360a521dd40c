id: recorded-guest-power-off
class: service_failure
title: "{guests} stayed powered off[[ on {node}]] while it was listed as running"
summary: "{guests} was powered off[[ on {node}]][[ from {halt.start}]][[ until {halt.end}]], but its QEMU process kept running. Proxmox VE does not start a VM that still has a process."
check: {name: "VMs that the recorder saw powered off with a running process", fallback: true}
course: outage
headline:
  subject: "{guests}"
  says: "went down"
  since: "has been down"
  since_many: "have been down"
  now: "is down"
  now_many: "are down"
  recovered: "was running again"
  because: "qmeventd[[ on {node}]] did not end its QEMU process after a power-off"
  because_many: "qmeventd[[ on {node}]] did not end their QEMU processes after a power-off"
  consequence: "It was still listed as running, so it could not be started."
criticality: medium
severity_reason: "a VM was off although it was listed as running"
confidence: 0.97
breaks: "unpaused:{name}"
find:
  - {as: halt, state: recorded.guest, where: {how: shutdown}}
guests: "{halt.fields.name}"
impact: {effect: hung, text: "Powered off, but listed as running"}
diagnose:
  - text: "Check that qmeventd is enabled and running"
    on: "{node}"
    command: "systemctl status qmeventd --no-pager"
    urgency: cause
fix:
  - text: "If the status of {guests} is still `shutdown`, stop the VM and start it again"
    acts: [restart guest]
    aim: restore
    while: lasting
why: |
  QEMU keeps running when its guest powers off. qmeventd then ends the process, and starts the VM again if a reboot was requested.
  Until then, the VM is listed as running, and shutdown and reboot tasks time out.
not_to_confuse:
  - "A VM that powers off during its backup. Its process is kept until the backup is complete."
references:
  - https://pve.proxmox.com/pve-docs/qmeventd.8.html
always_tells: It reads only the optional recorder, and is never listed as passed or not run.
examples:
  - name: the process outlasts the power-off
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 guest vm:100 is shutdown (was=running age=6)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 guest vm:100 is stopped (was=shutdown age=2)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the process ends within seconds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 guest vm:100 is shutdown (was=running age=6)
        Mar 14 02:13:23 alpha pveforensics-recorder[812]: recorder/1 guest vm:100 is stopped (was=shutdown age=6)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a backup keeps the process
    lines:
      alpha: |
        Mar 14 02:00:00 alpha pveforensics-recorder[812]: recorder/1 service recorder is starting
        Mar 14 02:13:13 alpha pveforensics-recorder[812]: recorder/1 guest vm:100 is shutdown (was=running age=6 lock=backup)
        Mar 14 02:16:09 alpha pveforensics-recorder[812]: recorder/1 guest vm:100 is stopped (was=shutdown age=2)
        Mar 14 02:40:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
