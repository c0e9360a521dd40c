id: versions-differ
class: misconfiguration
title: "Cluster package versions differ between nodes ({risk.fields.what})"
summary: "The installed versions are {risk.fields.installed}."
check:
  name: "Versions of the cluster packages"
  second_input: {kind: pveversion, nodes: 2, name: "output of `pveversion -v` from a second node"}
component: cluster
course: fault
criticality: low
severity_reason: "mixed versions are normal during a rolling upgrade"
confidence: 0.95
per: node
merge: {within: 0s, on: any}
find:
  - {as: risk, state: config.versions, on: same}
diagnose: []
avoid: []
fix: []
prevent:
  - text: "Upgrade all nodes to the same version, one at a time, and reboot those that have a new kernel"
why: |
  Mixed versions are intended only for the duration of a rolling upgrade. Running them for longer is not well tested.
not_to_confuse:
  - "A rolling upgrade that is in progress."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#system_software_updates
examples:
  - name: two versions of corosync
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 8.2.0 (running kernel: 6.8.4-2-pve)
        pve-manager: 8.2.2 (running version: 8.2.2/9355359cd7afbae4)
        corosync: 3.1.7-pve3
        pve-cluster: 8.0.6
      beta/pveversion.txt: |
        proxmox-ve: 8.2.0 (running kernel: 6.8.4-2-pve)
        pve-manager: 8.2.2 (running version: 8.2.2/9355359cd7afbae4)
        corosync: 3.1.9-pve1
        pve-cluster: 8.0.6
    expect: {fires: {nodes: [alpha, beta]}}
  - name: one version
    files:
      alpha/pveversion.txt: |
        proxmox-ve: 8.2.0 (running kernel: 6.8.4-2-pve)
        pve-manager: 8.2.2 (running version: 8.2.2/9355359cd7afbae4)
        corosync: 3.1.7-pve3
        pve-cluster: 8.0.6
      beta/pveversion.txt: |
        proxmox-ve: 8.2.0 (running kernel: 6.8.4-2-pve)
        pve-manager: 8.2.2 (running version: 8.2.2/9355359cd7afbae4)
        corosync: 3.1.7-pve3
        pve-cluster: 8.0.6
    expect: {fires: false}
  - name: no corosync.conf
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
