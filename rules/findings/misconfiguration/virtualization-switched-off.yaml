id: virtualization-switched-off
class: misconfiguration
title: "Hardware virtualization is not available[[ on {node}]]"
summary: "The kernel[[ of {node}]] could not enable KVM[[ at {off.start}]]: “{off.quote}”. Virtualization is disabled in the firmware or not supported by the CPU."
check: "Kernel messages about disabled hardware virtualization"
course: fault
headline:
  subject: "Hardware virtualization[[ on {node}]]"
  says: "was unavailable"
  since: "has been unavailable"
  now: "is unavailable"
  consequence: "VMs that use KVM cannot start without it."
  detail: "{off.fields.what}"
  reason: "hardware virtualization was unavailable[[ on {elsewhere}]]"
criticality: medium
severity_reason: "VMs that use KVM cannot start on the node"
confidence: 0.9
per: node
merge: 7d
find:
  - {as: off, event: host.no_virtualization, on: same}
diagnose:
  - text: "Check whether KVM is available"
    on: "{node}"
    command: "ls -l /dev/kvm"
    expect: "/dev/kvm exists."
avoid: []
fix:
  - text: "Enable `Intel VT-x` or `AMD SVM` in the firmware setup of {node}. If the node is a virtual machine, enable nested virtualization on its host"
    aim: prevent
why: |
  A firmware update or an empty CMOS battery can reset the firmware to its defaults, which often disable virtualization.
not_to_confuse:
  - "A message about nested virtualization, which is needed only by guests that run their own VMs."
references:
  - https://pve.proxmox.com/pve-docs/chapter-pve-installation.html#install_recommended_requirements
examples:
  - name: after a firmware update
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: kvm: disabled by bios
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: nothing of it
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:14:07 alpha systemd[1]: Started session-4.scope - Session 4 of User root.
        Mar 14 02:20:00 alpha pmxcfs[1411]: [status] notice: received log
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
