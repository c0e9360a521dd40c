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
look:
  - text: "See which of its drives holds the file"
    on: "{place.fields.home}"
    command: "{tool} config {vmid}"
    expect: "Often `ide2` with an installation image that nobody needs any more."
hold: []
press:
  - text: "Take the drive {place.fields.disk} with that image off {guests}, as it keeps the guest from starting; then ask for it again"
    on: "the node of {guests}"
    command: "qm set {place.fields.vmid} --delete {place.fields.disk}"
    where: {moved_there: "yes", row: "14"}
    haste: off
later:
  - text: "Take the image out of the drive of {guests}, or put it on a storage that all nodes have"
why: |
  QEMU does not start with an image or script that is missing. It is the commonest reason why a recovery fails although disks and
  replication are in order.
not_to_confuse:
  - "A file of the same name that was put on every node by hand."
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
