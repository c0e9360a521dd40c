id: guest-was-paused
class: service_failure
title: "{guests} had to be resumed[[ on {node}]]"
summary: "{guests} had to be resumed at {pause.end}.[[ {pause.fields.actor} requested that.]][[ Storage {pause.fields.storage} had been full shortly before, which pauses a VM that writes to it.]]"
headline:
  subject: "{guests}"
  says: "was paused"
  many: "were paused"
  since: "has been paused"
  since_many: "have been paused"
  now: "is paused"
  now_many: "are paused"
  recovered: "resumed"
  nodes_after: on
  lead: "[[Storage {pause.fields.storage} had filled up.]]"
  mechanism: "When a write fails for lack of space, QEMU pauses the VM without a log message. A resume lasts only if there is free space again."
check: {name: "Pauses that have ended", fallback: true}
course: outage
impact: {effect: hung, text: "Paused"}
criticality: low
severity_reason: "the VM has been resumed"
confidence: 0.9
per: node
merge: {within: 10m, by: [storage], subjects: any}
guests: "{pause.fields.guest}"
storages: "{pause.fields.storage}"
find:
  - {as: pause, state: guest.resumed, where: {why: full}, on: same}
prevent:
  - text: "Monitor the status of each VM and the free space of its storage, because a paused VM is listed as running"
why: |
  QEMU pauses a VM when its storage refuses a write, and logs nothing. Afterward, only the task that resumed it remains.
not_to_confuse:
  - "A pause that a user requested and ended, which is a planned row of the downtime table."
  - "A request to resume a VM that was running, which also succeeds."
references:
  - https://pve.proxmox.com/pve-docs/qm.1.html
examples:
  - name: a VM is paused and resumed on request
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/102.conf: |
        cores: 1
        memory: 512
        onboot: 1
    lines:
      alpha: |
        Mar 14 02:10:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:10:05 alpha systemd[1]: Started cron.service.
        Mar 14 02:11:07 alpha qm[3309]: <root@pam> starting task UPID:alpha:00000D00:000070CA:69B4C3BB:qmpause:102:root@pam:
        Mar 14 02:11:08 alpha qm[3309]: <root@pam> end task UPID:alpha:00000D00:000070CA:69B4C3BB:qmpause:102:root@pam: OK
        Mar 14 02:13:07 alpha qm[3409]: <root@pam> starting task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam:
        Mar 14 02:13:07 alpha qm[3409]: <root@pam> end task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam: OK
        Mar 14 02:15:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a VM is resumed after its storage was full
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/102.conf: |
        cores: 1
        memory: 512
        scsi0: ssd:102/vm-102-disk-0.qcow2,size=8G
      alpha/var/lib/rrdcached/journal/rrd.journal.1773000000.0: |
        update /var/lib/rrdcached/db/pve2-storage/alpha/ssd 1773454267:1000:1000
        update /var/lib/rrdcached/db/pve2-storage/alpha/ssd 1773454377:1000:600
    lines:
      alpha: |
        Mar 14 02:13:07 alpha qm[3409]: <root@pam> starting task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam:
        Mar 14 02:13:07 alpha qm[3409]: <root@pam> end task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam: OK
    expect: {fires: {nodes: [alpha]}}
  - name: nothing else shows a pause, as on the target of a live migration
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/102.conf: |
        cores: 1
        memory: 512
        onboot: 1
    lines:
      alpha: |
        Mar 14 02:10:00 alpha kernel: Linux version 6.8.12-4-pve
        Mar 14 02:10:05 alpha systemd[1]: Started cron.service.
        Mar 14 02:11:07 alpha qm[3309]: <root@pam> starting task UPID:alpha:00000D00:000070CA:69B4C3BB:qmstart:102:root@pam:
        Mar 14 02:11:08 alpha qm[3309]: <root@pam> end task UPID:alpha:00000D00:000070CA:69B4C3BB:qmstart:102:root@pam: OK
        Mar 14 02:13:07 alpha qm[3409]: <root@pam> starting task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam:
        Mar 14 02:13:07 alpha qm[3409]: <root@pam> end task UPID:alpha:00000D70:000078CA:69B4C433:qmresume:102:root@pam: OK
        Mar 14 02:15:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: no logs
    base: three-nodes
    expect: {could_not_check: true}
