id: guest-paused-on-io-error
class: storage_failure
title: "QEMU paused {guests}[[ on {node}]] after an I/O error"
summary: "The collected status of {guests}[[ on {node}]] is `io-error`. QEMU pauses a VM when it cannot write to a disk."
headline:
  subject: "{guests}"
  says: "was paused after an I/O error"
  many: "were paused after I/O errors"
  since: "has been paused after an I/O error"
  since_many: "have been paused after I/O errors"
  now: "is paused after an I/O error"
  now_many: "are paused after I/O errors"
  nodes_after: on
  reason: "QEMU paused {guests} after an I/O error"
  weight: -1
  mechanism: "By default, QEMU pauses a VM whose write fails for lack of space, and does not resume it automatically."
check: {name: "VMs that are paused after an I/O error", fallback: true}
course: fault
kind: state
impact: {effect: hung, text: "Paused after an I/O error"}
criticality: high
severity_reason: "a paused VM does not execute until it is resumed"
confidence: 0.99
per: node
merge: {within: 1h, by: [blocked_by]}
find:
  - {as: pause, state: guest.paused, where: {status: io-error}, on: same}
why: |
  A paused VM keeps its memory and its pending writes, so it can continue once its storage works. `qm list` shows it as
  running, and HA does not restart it.
not_to_confuse:
  - "A VM that a backup or a migration pauses briefly."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_hard_disk
examples:
  - name: the metrics show the error
    files:
      alpha/etc/pve/.rrd: |
        pve2.3-vm/100:86400:erp:io-error:0:1773455395:2:0:2147483648:1073741824:34359738368:0:1000:1000:1000:1000
    expect: {fires: {nodes: [alpha]}}
  - name: the VM is running
    files:
      alpha/etc/pve/.rrd: |
        pve2.3-vm/100:86400:erp:running:0:1773455395:2:0:2147483648:1073741824:34359738368:0:1000:1000:1000:1000
    expect: {fires: false}
  - name: no status
    base: three-nodes
    expect: {could_not_check: true}
