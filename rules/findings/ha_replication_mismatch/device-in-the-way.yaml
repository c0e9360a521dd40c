id: device-in-the-way
class: ha_replication_mismatch
title: "{guests} needs {place.fields.missing}, which is missing on {place.fields.nodes}"
summary: "An HA start on {place.fields.nodes} would fail because {place.fields.why}."
headline:
  subject: "{guests}"
  says: "could not fail over to {place.fields.nodes}"
  since: "has been unable to fail over to {place.fields.nodes}"
  since_many: "have been unable to fail over to {place.fields.nodes}"
  now: "cannot fail over to {place.fields.nodes}"
  because: "{place.fields.missing} is missing there"
check: "Devices and bridges on failover nodes"
predicts: start_fails
component: ha
course: fault
impact: {effect: unknown, text: "Failover would fail"}
criticality: high
severity_reason: "HA may choose a node on which the guest cannot start"
confidence: 0.85
per: node
merge: {within: 0s, by: [missing, nodes, suitable]}
find:
  - {as: place, state: guest.placement, where: {about: device, verdict: start_fails}, on: same}
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Add {place.fields.missing} to {place.fields.nodes}, or restrict {guests} to {place.fields.suitable} with {ha_restriction}"
why: |
  HA does not check devices or bridges when it selects a node. The start fails on a node that lacks one of them.
not_to_confuse:
  - "A bridge that is defined by SDN or by a file in interfaces.d."
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#resource_mapping
examples:
  - name: a mapping without the other nodes
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        hostpci0: mapping=gpu
        scsi0: nas:100/a.qcow2
      alpha/etc/pve/mapping/pci.cfg: |
        gpu
          map id=10de:1b80,node=alpha,path=0000:01:00.0
    expect: {fires: {nodes: [alpha]}}
  - name: all nodes are mapped
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        hostpci0: mapping=gpu
        scsi0: nas:100/a.qcow2
      alpha/etc/pve/mapping/pci.cfg: |
        gpu
          map id=10de:1b80,node=alpha,path=0000:01:00.0
          map id=10de:1b80,node=beta,path=0000:01:00.0
          map id=10de:1b80,node=gamma,path=0000:01:00.0
    expect: {fires: false}
  - name: a raw address, and no list of devices
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        hostpci0: 0000:01:00.0
        scsi0: nas:100/a.qcow2
    expect: {could_not_check: true}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
