id: guests-not-under-ha
class: misconfiguration
title: "HA does not manage {risk.fields.count} of the guests on {nodes}"
summary: "HA manages other guests, but not {risk.fields.guests}. If {nodes} fails, guests without HA are not restarted on another node."
check:
  name: "HA coverage of guests that start at boot"
  second_input: {kind: guest_config, name: "guest configuration files"}
component: ha
course: fault
phrases:
  risk.fields.count: {"1": "one"}
criticality: info
severity_reason: "leaving guests out of HA is often intended"
confidence: 0.95
per: node
find:
  - {as: risk, state: config.unwatched, on: same}
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Add the guests that need failover to HA (Datacenter > HA), each with its current state as the requested state"
why: |
  HA recovers only the guests that are configured as HA resources. Other guests stay down until their node returns or an
  administrator moves them.
not_to_confuse:
  - "A deliberate choice, for example for guests that have their own redundancy."
references:
  - https://pve.proxmox.com/pve-docs/chapter-ha-manager.html
examples:
  - name: one of two that start at boot
    base: ha-guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/101.conf: |
        cores: 2
        memory: 2048
        name: mail
        onboot: 1
        scsi0: local-zfs:vm-101-disk-0
    expect: {fires: {nodes: [alpha], criticality: info}}
  - name: a standalone node has no failover
    files:
      alpha/etc/pve/.members: |
        {"nodename": "alpha", "version": 0}
      alpha/etc/pve/ha/resources.cfg: |
        vm: 100
            state started
      alpha/etc/pve/nodes/alpha/qemu-server/101.conf: |
        memory: 2048
        onboot: 1
        scsi0: local-zfs:vm-101-disk-0
    expect: {fires: false}
  - name: a guest that is not started at boot
    base: ha-guest-on-nas
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/101.conf: |
        cores: 2
        memory: 2048
        name: mail
        scsi0: local-zfs:vm-101-disk-0
    expect: {fires: false}
  - name: logs without any configuration
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
