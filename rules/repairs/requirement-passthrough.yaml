id: requirement-passthrough
rules: requirement-unmet
when: need.fields.thing=pci|usb|mapping
unless: need.fields.role=dormant
subject: "{guest} {need.fields.option} {need.fields.resource}"
answers: guest-start-failed
stage: guests
goal: Correct the passthrough `{need.fields.option}` of {label}.
goal_many: Correct the passthrough devices of {every_guest}.
cautions:
  - text: Do not guess a PCI address, because the node loses any NIC or disk controller that a VM takes over.
    when: [need.fields.thing=pci, need.fields.problem=missing|mismatch]
tested:
  extent: commands
  version: Proxmox VE 9.1.7
  limits: The lab had no device to pass through, so only the removal of the option from an HA guest was tested.
  stopped_when: the option had been removed
steps:
  - {include: check-guest-option, given: {option: "{need.fields.option}"}}
  - role: check
    text: Find the current address of the device.
    when: [need.fields.thing=pci, need.fields.problem=missing]
    unless: need.fields.similar
    on: "{node}"
    command: lspci -nn
    expect: The device is listed. Addresses can shift when hardware is added or removed.
    otherwise: Reseat the device, and check that the firmware has not disabled it. Then repeat this check.
  - role: change
    risks: lockout
    text: Replace {need.fields.resource} with that address in `{need.fields.option}` of {guest}.
    when: [need.fields.thing=pci, need.fields.problem=missing]
    unless: need.fields.mapping
  - role: change
    text: Plug USB device {need.fields.resource} into {node}.
    when: need.fields.thing=usb
  - role: change
    text: Under Datacenter > Resource Mappings, set the entry of {node} in the mapping {need.fields.mapping} to what that node has now.
    when: need.fields.mapping
    unless: need.fields.problem=no_iommu
  - role: change
    text: Enable VT-d or AMD-Vi in the firmware of {node}, which requires a reboot. Kernels before 6.8 also need `intel_iommu=on` for Intel CPUs.
    when: need.fields.problem=no_iommu
  - role: change
    risks: guest_stop
    text: Shut down {need.fields.actual} if {guest} should have the device. Only one VM can use it at a time.
    when: need.fields.problem=in_use
  - role: change
    text: Alternatively, if {guest} can work without it, run `qm set {vmid} --delete {need.fields.option}`.
  - include: verify-guest-option
examples:
  - name: a device has another address
    base: node-with-listings
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        hostpci0: 0000:01:00,pcie=1
    expect: {commands: [lspci -nn], says: [qm set 100 --delete hostpci0]}
