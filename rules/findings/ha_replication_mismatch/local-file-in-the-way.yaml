id: local-file-in-the-way
class: ha_replication_mismatch
title: "A file on local storage can prevent {guests} from starting on {place.fields.nodes}"
summary: "An HA start on {place.fields.nodes} can fail because {place.fields.why}. The missing file is enough to fail the start, even if all disks are available."
headline:
  subject: "{guests}"
  says: "was dependent on a file on local storage"
  since: "has been dependent on a file on local storage"
  now: "is dependent on a file on local storage"
  many: "were dependent on a file on local storage"
  since_many: "have been dependent on a file on local storage"
  now_many: "are dependent on a file on local storage"
  consequence: "A start on {place.fields.nodes} fails if the file is missing there."
check: "Local images and snippets of HA guests"
predicts: start_fails
component: ha
course: fault
impact: {effect: unknown, text: "Failover may fail"}
criticality: medium
severity_reason: "the guest cannot start on a node that lacks the file"
criticality_when:
  - {to: high, because: "HA has already moved the guest to a node on which it cannot start", when: {state: guest.placement, where: {about: image, moved_there: "yes", guest: "{place.fields.guest}"}, on: same}}
confidence: 0.7
per: node
merge: 0s
find:
  - {as: place, state: guest.placement, where: {about: image, verdict: start_fails}, on: same}
storages: "{place.fields.storage}"
diagnose:
  - text: "Check which drive or option of {guests} uses the local file"
    on: "{place.fields.home}"
    command: "{tool} config {vmid}"
    expect: "no drive or option refers to a file on local storage. A common leftover is an installation ISO in `ide2`."
avoid: []
fix:
  - text: "Remove drive {place.fields.disk} with the local image from {guests}, then start the guest again"
    aim: restore
    on: "the node of {guests}"
    command: "qm set {place.fields.vmid} --delete {place.fields.disk}"
    while: lasting
    where: {moved_there: "yes", row: "14"}
    urgency: off
prevent:
  - text: "Detach the local file from {guests}, or move it to a storage that all nodes can access"
why: |
  A guest does not start if a configured image or script is missing. This is a common reason for a failed recovery when
  disks and replication are healthy.
not_to_confuse:
  - "A file that was copied manually to every node under the same name."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html
examples:
  - name: an installation image was left in the drive
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        ide2: local:iso/debian.iso,media=cdrom
        scsi0: nas:100/vm-100-disk-0.qcow2
    expect: {fires: {nodes: [alpha]}}
  - name: the drive is empty
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        ide2: none,media=cdrom
        scsi0: nas:100/vm-100-disk-0.qcow2
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
