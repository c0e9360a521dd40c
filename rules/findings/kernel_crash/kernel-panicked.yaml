id: kernel-panicked
class: kernel_crash
title: "The kernel of {node} panicked"
summary: "The kernel of {node} panicked[[ at {panic.start}]][[ in {place.fields.module}]][[ (function {place.fields.function})]]: “{panic.fields.reason}”."
headline:
  says: "crashed with a kernel panic[[ in {place.fields.module}]]"
  many: "crashed with a kernel panic"
  reason: "the kernel[[ of {elsewhere}]] panicked[[ in {place.fields.module}]]"
  detail: "{panic.fields.reason}"
  weight: 15
  lead: "[[The fault occurred in the function {place.fields.function}.]]"
  mechanism: "A panic halts the node at once, without shutting down its guests."
course: event
criticality: high
severity_reason: "a kernel panic stops the node and every guest on it"
confidence: 0.97
check: "Kernel panic"
per: node
merge: 2m
find:
  - {as: panic, event: kernel_panic, on: same}
  - {as: place, state: node.kernel_fault, on: same, between: [panic.start - 10s, panic.start + 1s], pick: last, optional: true}
  - as: ended  # A panic from a console capture has no date, and gets that of the boot that it ended.
    all:
      - {state: node.ended, where: {unclean_markers: {has: crash_record}}, on: same}
      - {absence: {state: node.running, on: same, between: [panic.start - 1m, panic.start]}, coverage: best_effort}
    optional: true
  - as: crash  # The peers date the crash better than the last log line does.
    any:
      - all:
          - {state: node.unreachable, where: {manner: vanished}, on: same, between: [ended.start, ended.end], pick: last}
          - {state: node.outlived_log, on: same, between: [ended.start, ended.start]}
      - {state: node.ended, on: same, between: [ended.start, ended.start]}
    optional: true
  - {as: part, state: node.failed_part, where: {severity: {not: [corrected, info]}}, on: same, between: [panic.start - 10s, panic.start + 1s], optional: true}
start: crash.start
proof: [panic, place]
phrases:
  place.fields.module: {zfs: "ZFS", zcommon: "ZFS", spl: "ZFS", nfs: "the NFS client", nfsv3: "the NFS client", nfsv4: "the NFS client", nfsd: "the NFS server", ceph: "the Ceph client", libceph: "the Ceph client", rbd: "the Ceph client", cifs: "the SMB client", usb_storage: "the USB storage driver", uas: "the USB storage driver", xhci_hcd: "the USB driver", kvm: "KVM", kvm_intel: "KVM", kvm_amd: "KVM"}
causes:
  - {name: kernel, cause: unknown, prior: 0.5, decided_by: "the changelog of newer kernels for a fix that matches this panic"}
  - name: sysrq
    cause: operator
    prior: -5.0
    for:
      - {weight: 9.0, stated: true, because: "the panic was triggered through SysRq", any: [{event: kernel_panic, where: {reason: {contains: sysrq}}, on: same, between: [panic.start, panic.start]}, {event: sysrq_reboot, where: {action: "Trigger a crash"}, on: same, between: [panic.start - 10s, panic.start]}]}
    decided_by: "the shell history and the console log of the node"
  - name: hardware
    cause: hardware
    prior: 0.0
    for:
      - {weight: 2.0, because: "the hardware reported errors", event: [hardware_error, memory_error, hardware.machine_check], on: same, between: [panic.start - 1d, panic.start]}
    asks_for: bmc_log
    decided_by: "the BMC's event log and the result of a hardware test"
diagnose:
  - text: "Check who or what wrote to /proc/sysrq-trigger on {node}, or sent SysRq from its console"
    on: "{node}"
    where: {reason: {contains: sysrq}}
  - text: "Check whether {node} saved a kernel crash record"
    on: "{node}"
    command: "ls -l /var/lib/systemd/pstore /sys/fs/pstore"
    expect: "files named `dmesg-...` if a crash was recorded. Add them to the bundle."
    where: {part.fields.device: "", part.fields.part2: "", part.fields.part: ""}  # Otherwise, the record has been read.
avoid: []
fix: []
prevent:
  - text: "If the fault began with a new kernel, boot the previous kernel once (`proxmox-boot-tool kernel pin` with its version and `--next-boot`, then `proxmox-boot-tool refresh`) and report the bug"
    where: {reason: {not: "sysrq triggered crash"}, part.fields.device: "", part.fields.part2: "", part.fields.part: ""}
    follows_check: true
why: |
  A kernel panic stops the node and all of its guests. If `kernel.panic` is set, the node reboots automatically.
not_to_confuse:
  - "A watchdog reset, which leaves no panic message."
references:
  - https://pve.proxmox.com/wiki/Proxmox_VE_Kernel
examples:
  - name: a panic on the console log
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: Kernel panic - not syncing: Fatal exception in interrupt
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: a setting with that name
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: Kernel command line: panic=10 root=/dev/sda1
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
