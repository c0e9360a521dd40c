id: wrong-device-would-be-taken
class: ha_replication_mismatch
title: "A different device on {place.fields.nodes} has the PCI address that {guests} passes through"
summary: "After a failover, the VM would take the wrong device from the host because {place.fields.why}."
headline:
  subject: "{guests}"
  says: "was at risk of taking the wrong PCI device on {place.fields.nodes}"
  since: "has been at risk of taking the wrong PCI device on {place.fields.nodes}"
  now: "is at risk of taking the wrong PCI device on {place.fields.nodes}"
  many: "were at risk of taking the wrong PCI device on {place.fields.nodes}"
  since_many: "have been at risk of taking the wrong PCI device on {place.fields.nodes}"
  now_many: "are at risk of taking the wrong PCI device on {place.fields.nodes}"
  because: "a different device has the same address there"
check: "PCI passthrough on failover nodes"
predicts: wrong_data
component: ha
course: fault
impact: {effect: unknown, text: "Failover would use the wrong device"}
criticality: catastrophic
severity_reason: "a failover would take the wrong PCI device away from the host"
confidence: 0.85
per: node
find:
  - {as: place, state: guest.placement, where: {about: device, verdict: wrong_data}, on: same}
diagnose:
  - text: "Compare the PCI devices of the nodes"
    on: "{place.fields.home} and {place.fields.nodes}"
    command: "lspci -nn"
avoid: []
fix: []
prevent:
  - text: "Use a resource mapping (Datacenter > Resource Mappings) instead of the PCI address, or restrict {guests} to {place.fields.suitable} with {ha_restriction}"
why: |
  PCI passthrough takes whichever device has the configured address. On another node, that can be a NIC or disk
  controller that the host needs.
not_to_confuse: []
references:
  - https://pve.proxmox.com/pve-docs/chapter-qm.html#resource_mapping
examples:
  - name: a network card at the graphics card's address
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        hostpci0: 0000:01:00.0
        scsi0: nas:100/a.qcow2
      alpha/lspci.txt: |
        00:00.0 Host bridge [0600]: Intel Corporation Device [8086:3e30]
        01:00.0 VGA compatible controller [0200]: Vendor Thing [10de:1b80]
      beta/lspci.txt: |
        00:00.0 Host bridge [0600]: Intel Corporation Device [8086:3e30]
        01:00.0 Ethernet controller [0200]: Vendor Thing [8086:1521]
    expect: {fires: {nodes: [alpha]}}
  - name: the same card
    base: ha-guest-on-zfs
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        cores: 2
        memory: 2048
        name: web
        hostpci0: 0000:01:00.0
        scsi0: nas:100/a.qcow2
      alpha/lspci.txt: |
        00:00.0 Host bridge [0600]: Intel Corporation Device [8086:3e30]
        01:00.0 VGA compatible controller [0200]: Vendor Thing [10de:1b80]
      beta/lspci.txt: |
        00:00.0 Host bridge [0600]: Intel Corporation Device [8086:3e30]
        01:00.0 VGA compatible controller [0200]: Vendor Thing [10de:1b80]
      gamma/lspci.txt: |
        00:00.0 Host bridge [0600]: Intel Corporation Device [8086:3e30]
        01:00.0 VGA compatible controller [0200]: Vendor Thing [10de:1b80]
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
