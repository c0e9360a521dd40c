id: leftover-emulation
stage: leftovers
goal: Make hardware virtualization available on {node}, and then enable KVM for {label} again. Until then, the VM runs in slow software emulation.
tested: {extent: none, limits: "The lab had no hardware virtualization."}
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
    text: In a maintenance window, enable VT-x or AMD-V in the firmware of {node}, which requires a reboot. If the node is itself a VM, enable nested virtualization for it.
  - role: check
    text: Check that KVM is available.
    on: "{node}"
    command: ls -l /dev/kvm
    expect: The device is listed.
    otherwise: Stop, because {guest} would not start with KVM enabled.
  - role: change
    text: Enable KVM for {guest}. This takes effect at its next start.
    on: "{node}"
    command: qm set {vmid} --kvm 1
examples:
  - name: the VM started after KVM was disabled
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "name: web\nmemory: 512\nonboot: 1\nkvm: 0\n"
    lines:
      alpha: |
        Mar 14 02:10:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001002:00003770:69B4C378:qmstart:100:root@pam: KVM virtualisation configured, but not available. Either disable in VM configuration or enable in BIOS.
        Mar 14 02:19:00 alpha pvedaemon[900]: <root@pam> update VM 100: -kvm 0
        Mar 14 02:20:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001004:000121D0:69B4C5D0:qmstart:100:root@pam: OK
        Mar 14 03:00:00 alpha CRON[2201]: (root) CMD (true)
    expect: {commands: [ls -l /dev/kvm, qm set 100 --kvm 1]}
  - name: KVM has been enabled since
    files:
      alpha/etc/pve/nodes/alpha/qemu-server/100.conf: "name: web\nmemory: 512\nonboot: 1\n"
    lines:
      alpha: |
        Mar 14 02:10:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001002:00003770:69B4C378:qmstart:100:root@pam: KVM virtualisation configured, but not available. Either disable in VM configuration or enable in BIOS.
        Mar 14 02:19:00 alpha pvedaemon[900]: <root@pam> update VM 100: -kvm 0
        Mar 14 02:20:02 alpha pvedaemon[900]: <root@pam> end task UPID:alpha:00001004:000121D0:69B4C5D0:qmstart:100:root@pam: OK
        Mar 14 03:00:00 alpha CRON[2201]: (root) CMD (true)
    expect: {repair: false}
