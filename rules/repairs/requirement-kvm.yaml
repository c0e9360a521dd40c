id: requirement-kvm
rules: requirement-unmet
when: need.fields.thing=kvm
unless: need.fields.role=dormant|refuted
subject: "{need.fields.resource} on {node}"
answers: guest-start-failed
stage: services
goal: Enable hardware virtualization on {node}.
tested:
  extent: commands
  version: Proxmox VE 9.1.7
  limits: The lab had no hardware virtualization, so only the fallback to emulation was tested.
  stopped_when: /dev/kvm existed
steps:
  - role: check
    text: Check that KVM is still unavailable.
    on: "{node}"
    command: ls -l /dev/kvm
    expect: "`No such file or directory`."
    otherwise: Skip to {next_step}, because {node} needs no reboot.
    skip_past: enable-in-firmware
  - role: change
    name: enable-in-firmware
    risks: guest_stop
    text: Enable VT-x or AMD-V in the firmware of {node}, which requires a reboot. If the node is itself a VM, enable nested virtualization for it.
  - role: verify
    text: Verify that KVM is available.
    on: "{node}"
    command: ls -l /dev/kvm
    expect: The device is listed.
    otherwise: As a fallback, set `kvm` to 0 (Options, KVM hardware virtualization) for each affected VM. It then runs in much slower emulation, and cannot use the CPU type `host`.
examples:
  - name: the device is missing
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: |
        memory: 2048
        onboot: 1
        cores: 1
      alpha/commands/referenced-paths.txt: |
        ### [alpha] query referenced_paths ###
        # began 2026-03-14T02:30:00+0000, limit 10 s
        path=/dev/kvm	state=missing	parent=/dev
        # ended 2026-03-14T02:30:00+0000, ok, exit 0
    expect: {commands: [ls -l /dev/kvm]}
