id: snapshot-incomplete
class: misconfiguration
title: "Snapshot {left.fields.snapshot} of {guests} is incomplete"
summary: "The creation or removal of snapshot {left.fields.snapshot} of {guests} was interrupted. The snapshot remains in the configuration with a `snapstate` line, and the guest cannot be rolled back to it."
course: fault
kind: state
headline:
  subject: "{guests}"
  says: "was left with the incomplete snapshot {left.fields.snapshot}"
  since: "has had the incomplete snapshot {left.fields.snapshot}"
  now: "has the incomplete snapshot {left.fields.snapshot}"
  reason: "a snapshot of {guests} was incomplete"
check: "Incomplete snapshots"
criticality: low
severity_reason: "the snapshot is listed, but cannot be used for a rollback"
confidence: 0.95
per: node
find:
  - {as: left, state: guest.incomplete_snapshot, on: same}
diagnose: []
avoid: []
fix:
  # While the guest is locked, the finding about the lock gives this step after the unlock.
  - text: "Delete the incomplete snapshot {left.fields.snapshot} of {guests}"
    aim: prevent
    on: "{node}"
    command: "{tool} delsnapshot {vmid} {left.fields.snapshot}"
    caution: "If the command fails, it leaves the guest locked. Add `--force` only if the error says that a disk does not have the snapshot. After any other error, it would leave the snapshot on its storage, hidden from Proxmox VE."
    requires: snapshot-incomplete
    follows_check: true
    where: {lock: ""}
    while: lasting
why: |
  Proxmox VE marks a snapshot with `snapstate` until its creation or removal has finished. Unlocking the guest does not
  remove the snapshot. With `--force`, it is removed from the configuration even if a storage fails to delete it.
not_to_confuse:
  - "A snapshot whose task is still running."
references:
  - https://pve.proxmox.com/pve-docs/qm.1.html
examples:
  - name: the guest was unlocked
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web

        [monday]
        memory: 2048
        snapstate: delete
    expect: {fires: {nodes: [alpha], criticality: low}}
  - name: its task is running
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        lock: snapshot
        memory: 2048
        name: web

        [monday]
        memory: 2048
        snapstate: prepare
      alpha/var/log/pve/tasks/active: |
        UPID:alpha:00001000:00002000:69B3CF10:qmsnapshot:100:root@pam: 0
    expect: {fires: false}
  - name: no guest configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
