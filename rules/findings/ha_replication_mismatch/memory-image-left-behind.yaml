id: memory-image-left-behind
class: ha_replication_mismatch
title: "{guests} is hibernated and cannot be resumed on {place.fields.nodes}"
summary: "The saved memory on storage {place.fields.storage} of {place.fields.home} is not available on {place.fields.nodes}. HA recovery removes the lock, but the VM cannot be resumed there and its saved state would be lost."
headline:
  subject: "{guests}"
  says: "could not be resumed on {place.fields.nodes}"
  since: "has been unable to be resumed on {place.fields.nodes}"
  since_many: "have been unable to be resumed on {place.fields.nodes}"
  now: "cannot be resumed on {place.fields.nodes}"
  because: "the saved memory is not available there"
check: "Hibernated HA guests"
predicts: start_fails
component: ha
course: fault
impact: {effect: unknown, text: "Cannot be resumed after a failover"}
criticality: medium
severity_reason: "a failover would lose the saved memory of the VM"
confidence: 0.85
per: node
find:
  - {as: place, state: guest.placement, where: {about: memory}, on: same}
storages: "{place.fields.storage}"
diagnose:
  - text: "Check whether {guests} is still hibernated"
    on: "{place.fields.home}"
    command: "qm config {vmid} | grep -E '^(lock|vmstate)'"
    expect: "the output is empty, which means that the VM has been resumed."
avoid: []
fix: []
prevent:
  - text: "Resume {guests} on {place.fields.home} if it should be running, because HA cannot resume it on another node"
why: |
  The memory of a hibernated VM is saved in a separate volume. That volume is replicated only if it is on ZFS and a
  replication job targets the other node.
not_to_confuse: []
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#qm_hibernate
examples:
  - name: the saved memory state is on a local pool
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        lock: suspended
        scsi0: nas:100/a.qcow2
        vmstate: local-zfs:vm-100-state-suspend-2026-03-14
    expect: {fires: {nodes: [alpha]}}
  - name: the saved memory state is on shared storage
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        lock: suspended
        scsi0: nas:100/a.qcow2
        vmstate: nas:100/vm-100-state.raw
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
