id: previous-kernel
stage: redundancy
goal: Boot {node} once with its previous kernel, to find out whether {new} causes the failure.
cautions:
  - Have the console at hand. The previous kernel cannot import a ZFS pool that has been upgraded since.
tested: {extent: none, limits: "The lab nodes were containers without a boot loader."}
steps:
  - role: check
    text: Check that the previous kernel is still installed.
    on: "{node}"
    command: proxmox-boot-tool kernel list
    expect: the list has {old}.
    otherwise: Stop. Install that kernel first.
  - role: change
    text: Select it for the next boot only.
    on: "{node}"
    command: proxmox-boot-tool kernel pin {old} --next-boot && proxmox-boot-tool refresh
  - role: change
    text: Migrate or shut down the guests of {node}, and reboot it. In a cluster, the other nodes must keep quorum without it. Check first that each guest can start again.
    acts: [reboot]
  - role: verify
    text: Verify the kernel, and check that the failure is gone.
    on: "{node}"
    command: uname -r
    expect: "`{old}`."
afterward:
  - If the failure is gone, pin the kernel without `--next-boot` until a corrected one is released.
examples:
  - name: a NIC hangs with a new kernel
    files:
      alpha/syslog: |
        2026-03-01T02:00:00+00:00 alpha kernel: Linux version 6.8.12-8-pve (build@proxmox) (gcc 12.2.0) #1 SMP
        2026-03-14T02:00:00+00:00 alpha systemd-logind[500]: System is rebooting.
        2026-03-14T02:00:05+00:00 alpha systemd-journald[300]: Journal stopped
        2026-03-14T02:01:00+00:00 alpha kernel: Linux version 6.8.12-9-pve (build@proxmox) (gcc 12.2.0) #1 SMP
        2026-03-14T02:20:00+00:00 alpha kernel: e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:
        2026-03-14T02:20:02+00:00 alpha kernel: e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:
        2026-03-14T02:20:04+00:00 alpha kernel: e1000e 0000:00:1f.6 eno1: Detected Hardware Unit Hang:
    expect: {commands: [proxmox-boot-tool kernel pin 6.8.12-8-pve --next-boot]}
