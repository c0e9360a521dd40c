id: kernel-oops
class: kernel_crash
title: "The kernel of {node} logged an oops"
summary: "The kernel of {node} logged an oops or BUG[[ at {oops.start}]][[ in {oops.fields.module}]][[ (function {oops.fields.function})]][[ while {oops.fields.comm} was running]]. A node can keep running after an oops, but may be unstable until it is rebooted."
headline:
  says: "had a kernel oops[[ in {oops.fields.module}]]"
  many: "had a kernel oops"
  reason: "the kernel[[ of {elsewhere}]] had an oops[[ in {oops.fields.module}]]"
  lead: "[[The fault occurred in the function {oops.fields.function}.]]"
  mechanism: "An oops aborts the affected task and can leave the node unstable until it is rebooted."
course: event
criticality: high
severity_reason: "a kernel oops can leave the node unstable until it is rebooted"
confidence: 0.96
check: "Kernel oops"
per: node
merge: 2m
find:
  - {as: oops, state: node.kernel_fault, on: same}
phrases:
  oops.fields.module: {zfs: "ZFS", zcommon: "ZFS", spl: "ZFS", nfs: "the NFS client", nfsv3: "the NFS client", nfsv4: "the NFS client", nfsd: "the NFS server", ceph: "the Ceph client", libceph: "the Ceph client", rbd: "the Ceph client", cifs: "the SMB client", usb_storage: "the USB storage driver", uas: "the USB storage driver", xhci_hcd: "the USB driver", kvm: "KVM", kvm_intel: "KVM", kvm_amd: "KVM"}
causes:
  - {name: kernel, cause: unknown, prior: 0.5, decided_by: "the changelog of newer kernels for a fix that matches this oops"}
  - name: hardware
    cause: hardware
    prior: 0.0
    for:
      - {weight: 2.0, because: "the hardware reported errors", event: [hardware_error, memory_error, hardware.machine_check], on: same}
      - {weight: 1.3, because: "several oopses occurred in unrelated code", state: node.kernel_fault, where: {scattered: "yes"}, on: same}
    decided_by: "the result of a memory test"
diagnose:
  - text: "Test the memory of {node} with Memtest86+ in a maintenance window, because the oopses occurred in different places"
    where: {places: {above: 1}}
  - text: "Review the oops, whose first lines name the function and the modules involved"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --since {oops.start} --no-pager | head -n 60"
  - text: "Check which kernel is running and which kernels are installed"
    on: "{node}"
    command: "uname -r; proxmox-boot-tool kernel list"
avoid:
  - text: "Do not start more guests on {node} until it has been rebooted, because an oops can leave kernel locks held"
    while: same_boot
    where: {rebooted: {not: "yes"}}
fix:
  - text: "Migrate the guests away from {node}, then reboot it"
    aim: restore
    standalone: "Shut down the guests of {node}, then reboot it"
    while: same_boot
    where: {rebooted: {not: "yes"}}
prevent:
  - text: "If the fault began with a new kernel, boot the previous kernel once (`proxmox-boot-tool kernel pin` with its version and `--next-boot`, then `proxmox-boot-tool refresh`) and report the bug"
    where: {function: {not: sysrq_handle_crash}, scattered: "no"}
    follows_check: true
why: |
  After an oops, storage I/O, guests or even a reboot can hang indefinitely.
not_to_confuse:
  - "`traps:` or `segfault` messages, which report a crash in user space."
  - "A WARNING with a call trace, after which the kernel continues normally."
references:
  - https://pve.proxmox.com/wiki/Proxmox_VE_Kernel
examples:
  - name: a null pointer
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: BUG: kernel NULL pointer dereference, address: 0000000000000008
        Mar 14 02:13:07 alpha kernel: Oops: 0002 [#1] PREEMPT SMP NOPTI
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: dmesg without wall clock
    files:
      alpha/dmesg.txt: |
        [44340.409058] BUG: unable to handle page fault for address: 0000020000000088
        [44340.409090] #PF: supervisor read access in kernel mode
        [44340.409137] Oops: Oops: 0000 [#1] PREEMPT SMP NOPTI
    expect: {fires: {nodes: [alpha]}}
  - name: a fault before the word Oops was printed with it, with its place
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: invalid opcode: 0000 [#1] SMP NOPTI
        Mar 14 02:13:07 alpha kernel: CPU: 1 PID: 4711 Comm: nfsd Tainted: G        W         5.15.108-1-pve #1
        Mar 14 02:13:07 alpha kernel: RIP: 0010:nfs_wb_page+0x1c/0x190 [nfs]
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: only the end of the report is there
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: ---[ end trace 0000000000000000 ]---
        Mar 14 02:13:07 alpha kernel: RIP: 0010:kmem_cache_free+0x181/0x330
        Mar 14 02:13:07 alpha kernel: RSP: 0018:ffffb0f14155a6f3 EFLAGS: 00010246
    expect: {fires: {nodes: [alpha]}}
  - name: two warnings, one after the other
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:08 alpha kernel: WARNING: CPU: 3 PID: 2100 at net/sched/sch_generic.c:1 dev_watchdog+0x1/0x2
        Mar 14 02:13:08 alpha kernel: CPU: 3 PID: 2100 Comm: kvm Tainted: P           O       6.8.12-9-pve #1
        Mar 14 02:13:08 alpha kernel: RIP: 0010:dev_watchdog+0x1/0x2
        Mar 14 02:13:08 alpha kernel: ---[ end trace 0000000000000000 ]---
        Mar 14 02:13:08 alpha kernel: CPU: 3 PID: 2100 Comm: kvm Tainted: P        W  O       6.8.12-9-pve #1
        Mar 14 02:13:08 alpha kernel: RIP: 0010:dev_watchdog+0x1/0x2
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a program's crash, and a warning
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: traps: pvestatd[1820] general protection fault ip:5a604c85ee3a sp:7fff60e65990 error:0 in perl[5a604c767000+195000]
        Mar 14 02:13:08 alpha kernel: WARNING: CPU: 3 PID: 2100 at arch/x86/kvm/mmu.c:1 kvm_mmu+0x1/0x2 [kvm]
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
