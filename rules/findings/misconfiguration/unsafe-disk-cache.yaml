id: unsafe-disk-cache
class: misconfiguration
title: "cache=unsafe is set for {guests}"
summary: "cache=unsafe is set for[[ {risk.fields.disks} of]] {guests}, so QEMU ignores the guest's flush requests. Data that is still in the memory of the node is lost if the node resets."
check: "Cache mode of guest disks"
course: fault
headline:
  subject: "{guests}"
  says: "used cache=unsafe"
  since: "has used cache=unsafe"
  since_many: "have used cache=unsafe"
  now: "uses cache=unsafe"
  now_many: "use cache=unsafe"
  consequence: "A node reset can lose data that the guest considers written."
impact: {effect: unknown, text: "Unsafe disk cache"}
criticality: medium
severity_reason: "a node reset can lose data that the guest considers written"
confidence: 0.95
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.cache, on: same}
guests: "{risk.fields.guest}"
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Replace cache=unsafe with the default cache mode on the disks of {guests}. The change takes effect after a shutdown and start"
why: |
  A node that is fenced, crashes or loses power cannot flush its cache. With cache=unsafe, this can corrupt the guest's
  databases and file systems, even on shared storage.
not_to_confuse:
  - "cache=writeback, which loses only data that the guest has not flushed."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_hard_disk
examples:
  - name: one drive
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        scsi0: nas:100/vm-100-disk-0.qcow2,cache=unsafe
    expect: {fires: {nodes: [alpha], criticality: medium}}
  - name: writeback
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        scsi0: nas:100/vm-100-disk-0.qcow2,cache=writeback
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
