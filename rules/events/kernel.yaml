# Kernel messages about watchdogs, CPUs, memory and processes in Proxmox VE 5 to 9.
- id: kernel.wd_did_not_stop
  kind: kernel_watchdog_not_stopped
  says: The watchdog device was closed while the watchdog was still running. The node will be reset unless watchdog updates resume.
  program: [kernel]
  match: 'watchdog: watchdog(?P<id>\d+): watchdog did not stop!'
  versions: kernel 4.x+ (PVE 5+)
  source: 'torvalds/linux:drivers/watchdog/watchdog_dev.c (watchdog_release)'
  severity: crit
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: watchdog: watchdog0: watchdog did not stop!'
      fields:
        id: '0'
  not:
    - 'Mar 14 02:14:07 alpha kernel: watchdog: BUG: soft lockup - CPU#7 stuck for 48s! [kvm:31842]'
    - 'Mar 14 02:14:07 alpha watchdog-mux[903]: client (PID 2094) did not stop watchdog - disable watchdog updates'
- id: kernel.softdog_init
  kind: softdog_initialized
  timeline: true
  says: The software watchdog (softdog) was initialized with the reported settings.
  program: [kernel]
  match: 'softdog: initialized\. soft_noboot=(?P<noboot>\d+) soft_margin=(?P<margin>\d+) sec soft_panic=(?P<panic>\d+) \(nowayout=(?P<nowayout>\d+)\)'
  versions: '4.x+; newer kernels print a second line (kernel.softdog_init2)'
  source: 'torvalds/linux:drivers/watchdog/softdog.c (softdog_init)'
  severity: info
  samples:
    - line: 'Mar 14 02:21:02 alpha kernel: softdog: initialized. soft_noboot=0 soft_margin=60 sec soft_panic=0 (nowayout=0)'
      fields:
        noboot: '0'
        margin: '60'
        panic: '0'
        nowayout: '0'
  not:
    - 'Mar 14 02:20:44 alpha kernel: iTCO_wdt iTCO_wdt: initialized. heartbeat=30 sec (nowayout=0)'
- id: kernel.softdog_init2
  kind: softdog_initialized
  timeline: true
  says: The software watchdog (softdog) reported additional settings during initialization.
  program: [kernel]
  match: 'softdog: +soft_reboot_cmd=(?P<cmd>\S+(?: set>)?) soft_active_on_boot=(?P<active>\d+)'
  versions: 'kernel >= ~5.7 (PVE 7+), second line of the init message; absent from older drivers'
  source: 'torvalds/linux:drivers/watchdog/softdog.c (softdog_init)'
  severity: info
  samples:
    - line: 'Mar 14 02:21:02 alpha kernel: softdog:              soft_reboot_cmd=<not set> soft_active_on_boot=0'
      fields:
        cmd: '<not set>'
        active: '0'
  not:
    - 'Mar 14 02:21:02 alpha kernel: softdog: initialized. soft_noboot=0 soft_margin=60 sec soft_panic=0 (nowayout=0)'
- id: kernel.softdog_fire
  kind: softdog_reboot
  says: The software watchdog (softdog) expired.
  program: [kernel]
  match: '[Ss]oft[Dd]og: (?P<action>Initiating system reboot|Initiating panic|Triggered - Reboot ignored|Reboot didn''t \?\?\?\?\?)'
  versions: all
  source: 'torvalds/linux:drivers/watchdog/softdog.c (softdog_fire)'
  severity: crit
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: softdog: Initiating system reboot'
      fields:
        action: 'Initiating system reboot'
  not:
    - 'Mar 14 03:00:43 alpha kernel: reboot: Restarting system'
- id: kernel.ipmi_wd_close
  kind: kernel_watchdog_not_stopped
  says: The watchdog device was closed unexpectedly while the watchdog was still running. The node will be reset unless watchdog updates resume.
  program: [kernel]
  match: '(?:IPMI Watchdog|ipmi_watchdog|softdog|iTCO_wdt)(?:\S*): Unexpected close, not stopping watchdog!'
  versions: all
  source: 'torvalds/linux:drivers/char/ipmi/ipmi_watchdog.c (ipmi_close)'
  severity: crit
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: IPMI Watchdog: Unexpected close, not stopping watchdog!'
      fields: {}
  not:
    - 'Mar 14 02:14:07 alpha kernel: watchdog: watchdog0: watchdog did not stop!'
- id: kernel.ipmi_wd_pretimeout
  kind: kernel_watchdog_pretimeout
  says: The watchdog timed out and triggered a kernel panic. This indicates fencing rather than a kernel bug.
  program: [kernel]
  match: 'Kernel panic - not syncing: (?:Watchdog pre-timeout|watchdog pretimeout event|Software Watchdog Timer expired)'
  versions: all
  source: 'torvalds/linux:drivers/char/ipmi/ipmi_watchdog.c; drivers/watchdog/pretimeout_panic.c; softdog.c'
  severity: emerg
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: Kernel panic - not syncing: Watchdog pre-timeout'
      fields: {}
    - line: 'Mar 14 02:14:07 alpha kernel: Kernel panic - not syncing: watchdog pretimeout event'
      fields: {}
    - line: 'Mar 14 02:14:07 alpha kernel: Kernel panic - not syncing: Software Watchdog Timer expired'
      fields: {}
  not:
    - 'Mar 14 02:14:07 alpha kernel: Kernel panic - not syncing: Fatal exception in interrupt'
- id: kernel.itco_init
  kind: hardware_watchdog_initialized
  timeline: true
  says: The Intel chipset watchdog (iTCO_wdt) was initialized, or it was found to be disabled by the hardware or BIOS.
  program: [kernel]
  match: 'iTCO_wdt(?: iTCO_wdt\S*)?: (?:initialized\. heartbeat=(?P<heartbeat>\d+) sec|(?P<problem>unable to reset NO_REBOOT flag, device disabled by hardware/BIOS))'
  versions: all
  source: 'torvalds/linux:drivers/watchdog/iTCO_wdt.c'
  severity: info
  samples:
    - line: 'Mar 14 02:20:44 alpha kernel: iTCO_wdt iTCO_wdt: initialized. heartbeat=30 sec (nowayout=0)'
      fields:
        heartbeat: '30'
  not:
    - 'Mar 14 02:21:02 alpha kernel: softdog: initialized. soft_noboot=0 soft_margin=60 sec soft_panic=0 (nowayout=0)'
- id: kernel.restarting
  kind: kernel_restart
  says: The kernel is rebooting, powering off or halting the node. This is normally the last message of a clean shutdown.
  program: [kernel]
  match: 'reboot: (?P<what>Restarting system(?: with command ''(?P<cmd>[^'']*)'')?|Power down|System halted)'
  versions: all
  source: 'torvalds/linux:kernel/reboot.c (kernel_restart, kernel_power_off)'
  severity: emerg
  samples:
    - line: 'Mar 14 03:00:43 alpha kernel: reboot: Restarting system'
      fields:
        what: 'Restarting system'
  not:
    - 'Mar 14 02:14:07 alpha kernel: softdog: Initiating system reboot'
- id: kernel.linux_version
  kind: boot_started
  says: The kernel started booting and reported its version.
  program: [kernel]
  match: 'Linux version (?P<release>\S+) \((?:.* PVE (?P<package>\d[\w.+~-]*))?'
  versions: all
  source: 'torvalds/linux:init/version.c (linux_banner)'
  severity: notice
  samples:
    - line: 'Mar 14 02:20:41 alpha kernel: Linux version 6.8.12-9-pve (build@proxmox) (gcc (Debian 12.2.0-14) 12.2.0, GNU ld (GNU Binutils for Debian) 2.40) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-9'
      fields:
        release: '6.8.12-9-pve'
    - line: 'Mar 14 02:20:41 alpha kernel: [    0.000000] Linux version 5.15.108-1-pve (build@proxmox) (gcc (Debian 10.2.1-6) 10.2.1 20210110) #1 SMP PVE 5.15.108-1'
      fields:
        release: '5.15.108-1-pve'
        package: '5.15.108-1'
  not:
    - 'Mar  4 02:14:31 alpha kernel: nfs: server 192.0.2.5 not responding, still trying'
- id: kernel.cmdline
  kind: boot_cmdline
  says: The kernel reported the command line that it was booted with.
  program: [kernel]
  match: 'Command line: (?P<cmdline>(?:BOOT_IMAGE=|initrd=|root=).*)'
  versions: all ("Kernel command line:" is also logged shortly afterward); on systemd-boot and ZFS hosts, it begins with initrd= or root=ZFS=
  source: 'torvalds/linux:init/main.c, arch/x86/kernel/setup.c'
  severity: notice
  samples:
    - line: 'Mar 14 02:20:41 alpha kernel: Command line: BOOT_IMAGE=/boot/vmlinuz-6.8.12-9-pve root=/dev/mapper/pve-root ro quiet'
      fields:
        cmdline: 'BOOT_IMAGE=/boot/vmlinuz-6.8.12-9-pve root=/dev/mapper/pve-root ro quiet'
  not:
    - 'Mar 14 02:20:41 alpha kernel: Kernel command line: BOOT_IMAGE=/boot/vmlinuz-6.8.12-9-pve root=/dev/mapper/pve-root ro quiet'
    - 'Mar  4 02:14:31 alpha kernel: bond0: (slave eno2): making interface the new active one'
- id: pstore.saved
  kind: pstore_record
  says: A crash record from a previous boot was found in persistent storage (pstore).
  program: [systemd-pstore]
  match: 'PStore (?P<file>\S+?)(?:\.$| moved to (?P<path>\S+))'
  versions: 'Debian 11+ (systemd v247+; unchanged in v256)'
  source: 'systemd/systemd:src/pstore/pstore.c (move_file)'
  severity: info
  samples:
    - line: 'Mar 14 02:20:46 alpha systemd-pstore[520]: PStore dmesg-efi-177345081901001.enc.z moved to /var/lib/systemd/pstore/177345081/001/dmesg-efi-177345081901001.enc.z'
      fields:
        file: 'dmesg-efi-177345081901001.enc.z'
        path: '/var/lib/systemd/pstore/177345081/001/dmesg-efi-177345081901001.enc.z'
  not:
    - 'Mar 14 02:13:08 alpha pmxcfs[1411]: [status] notice: received sync request (epoch 1/1411/0000001C)'
- id: kernel.panic
  kind: kernel_panic
  says: A kernel panic occurred.
  program: [kernel]
  match: 'Kernel panic - not syncing: (?P<reason>.+)'
  versions: all
  source: 'torvalds/linux:kernel/panic.c'
  severity: emerg
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: Kernel panic - not syncing: Fatal exception in interrupt'
      fields:
        reason: 'Fatal exception in interrupt'
  not:
    - 'Mar 14 02:14:07 alpha kernel: Kernel Offset: 0x1c000000 from 0xffffffff81000000'
    - 'Mar 14 02:13:01 alpha kernel: bond0: now running without any active interface!'
- id: kernel.oops
  kind: kernel_oops
  says: The kernel encountered an internal error (oops).
  program: [kernel]
  match: '(?:BUG: (?P<bug>unable to handle (?:page fault|kernel NULL pointer dereference|kernel paging request)[^\n]*|kernel NULL pointer dereference[^\n]*|scheduling while atomic[^\n]*)|Oops: (?:[a-z ]*: )?(?P<oops>[0-9a-f]{4}) \[#\d+\]|Oops: general protection fault|general protection fault[^\n]* \[#\d+\]|(?P<trap>invalid opcode|divide error|double fault|stack segment|segment not present|invalid TSS|alignment check|control protection fault|int3|bounds): [0-9a-f]{4} \[#\d+\]|kernel BUG at (?P<at>\S+)|BUG: (?P<memory>Bad (?:page state|page map|rss-counter state)))'
  versions: all
  source: 'torvalds/linux:arch/x86/mm/fault.c, kernel/panic.c'
  severity: alert
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: BUG: kernel NULL pointer dereference, address: 0000000000000010'
      fields:
        bug: 'kernel NULL pointer dereference, address: 0000000000000010'
    - line: 'Mar 14 02:14:07 alpha kernel: general protection fault, probably for non-canonical address 0xdead000000000108: 0000 [#1] PREEMPT SMP NOPTI'
      fields: {}
    - line: 'Mar 14 02:14:07 alpha kernel: Oops: general protection fault, probably for non-canonical address 0x2000000000010'
      fields: {}
    - line: 'Mar 14 02:14:07 alpha kernel: Oops: 0002 [#1] SMP PTI'
      fields:
        oops: '0002'
    - line: 'Mar 14 02:14:07 alpha kernel: invalid opcode: 0000 [#1] SMP NOPTI'
      fields:
        trap: 'invalid opcode'
    - line: 'Mar 14 02:14:07 alpha kernel: BUG: Bad page state in process kvm  pfn:4a5b6c'
      fields:
        memory: 'Bad page state'
    - line: 'Mar 14 02:14:07 alpha kernel: BUG: unable to handle page fault for address: ffffb3d2c0a3d000'
      fields:
        bug: 'unable to handle page fault for address: ffffb3d2c0a3d000'
  not:
    - 'Mar 14 02:14:07 alpha kernel: traps: pvestatd[1820] general protection fault ip:55d0c1 sp:7ffc10 error:0 in perl[55d000+160000]'
    - 'Mar 14 02:20:41 alpha kernel: mce: [Hardware Error]: CPU 5: Machine Check: 0 Bank 5: bea0000000000108'
- id: swap-not-writable
  kind: host.swap_failed
  says: The kernel could not read from or write to a swap device.
  program: [kernel]
  match: '(?P<what>Write|Read)-error on swap-device \((?P<dev>\d+:\d+):\d+\)'
  storm: true
  versions: all
  source: 'torvalds/linux:mm/page_io.c'
  severity: alert
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: Write-error on swap-device (252:0:16318728)'
      fields:
        what: 'Write'
        dev: '252:0'
  not:
    - 'Mar 14 02:14:07 alpha kernel: Adding 8388604k swap on /dev/mapper/pve-swap.  Priority:-2 extents:1 across:8388604k FS'
- id: kernel.mce
  kind: hardware_error
  says: The CPU reported a hardware error (machine check).
  program: [kernel]
  match: '(?:mce: )?\[Hardware Error\]: CPU (?P<cpu>\d+): Machine Check(?P<exc> Exception)?: (?P<mcg>[0-9a-f]+) Bank (?P<bank>\d+): (?P<status>[0-9a-f]{16})'
  versions: all
  source: 'torvalds/linux:arch/x86/kernel/cpu/mce/core.c (__print_mce)'
  severity: emerg
  samples:
    - line: 'Mar 14 02:20:41 alpha kernel: mce: [Hardware Error]: CPU 5: Machine Check: 0 Bank 5: bea0000000000108'
      fields:
        cpu: '5'
        mcg: '0'
        bank: '5'
        status: 'bea0000000000108'
  not:
    - 'Mar  4 02:14:31 alpha kernel: mce: [Hardware Error]: Machine check events logged'
- id: kernel.bert
  kind: hardware_error_previous_boot
  says: The firmware recorded a fatal hardware error during the previous boot.
  program: [kernel]
  match: 'BERT: (?:Error records from previous boot:|\[Hardware Error\]: Skipped (?P<n>\d+) error records)'
  versions: all with ACPI BERT
  source: 'torvalds/linux:drivers/acpi/apei/bert.c (bert_print_all)'
  severity: info
  samples:
    - line: 'Mar 14 02:20:41 alpha kernel: BERT: Error records from previous boot:'
      fields: {}
  not:
    - 'Mar 14 02:20:42 alpha kernel: EXT4-fs (dm-1): recovery complete'
- id: kernel.ghes
  kind: hardware_error
  says: The firmware reported a hardware error.
  program: [kernel]
  match: '\[Hardware Error\]: Hardware error from APEI Generic Hardware Error Source: (?P<source>\d+)'
  storm: true
  versions: all
  source: 'torvalds/linux:drivers/acpi/apei/ghes.c'
  severity: info
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: {1}[Hardware Error]: Hardware error from APEI Generic Hardware Error Source: 4'
      fields:
        source: '4'
  not:
    - 'Mar  4 02:14:31 alpha kernel: mce: [Hardware Error]: Machine check events logged'
- id: kernel.edac
  kind: memory_error
  says: The memory controller reported a memory error. CE indicates a corrected error, and UE indicates an uncorrectable error.
  program: [kernel]
  match: 'EDAC MC(?P<mc>\d+): (?P<count>\d+) (?P<kind>CE|UE|FATAL) (?P<detail>.*?) ?on (?P<label>[^(]+?) \('
  versions: all
  source: 'torvalds/linux:drivers/edac/edac_mc.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: EDAC MC0: 1 UE memory read error on CPU_SrcID#0_MC#0_Chan#1_DIMM#0 (channel:1 slot:0 page:0x2ff offset:0x0 grain:32)'
      fields:
        mc: '0'
        count: '1'
        kind: 'UE'
        detail: 'memory read error'
        label: 'CPU_SrcID#0_MC#0_Chan#1_DIMM#0'
  not:
    - 'Mar  4 02:14:31 alpha kernel: mce: [Hardware Error]: Machine check events logged'
- id: kernel.amd_reset_reason
  kind: previous_reset_reason
  says: The AMD CPU reported the reason for the previous system reset.
  program: [kernel]
  match: 'x86/amd: Previous system reset reason \[(?P<value>0x[0-9a-f]{8})\]: (?P<reason>.+)'
  versions: 'kernel >= 6.16 on AMD Zen (PVE 9 with 6.17)'
  source: 'torvalds/linux:arch/x86/kernel/cpu/amd.c (print_s5_reset_status_mmio)'
  severity: info
  samples:
    - line: 'Mar 14 02:20:41 alpha kernel: x86/amd: Previous system reset reason [0x02000800]: hardware watchdog timer expired'
      fields:
        value: '0x02000800'
        reason: 'hardware watchdog timer expired'
  not:
    - 'Mar 14 02:14:07 alpha kernel: Kernel panic - not syncing: Watchdog pre-timeout'
- id: kernel.fuse_wait
  kind: fuse_wait
  says: A call trace shows a process that is waiting for a FUSE file system, such as pmxcfs (/etc/pve).
  program: [kernel]
  match: '^\s*(?:\[<[0-9a-f]+>\] )?(?:request_wait_answer|fuse_simple_request|__fuse_simple_request|fuse_lock_inode)\+0x'
  versions: all
  source: 'torvalds/linux:fs/fuse/dev.c, fs/fuse/inode.c'
  severity: info
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel:  request_wait_answer+0x133/0x210'
      fields: {}
  not:
    - 'Mar 14 02:14:07 alpha kernel:  ? request_wait_answer+0x133/0x210'
- id: kernel.memory_wait
  kind: memory_wait
  says: A call trace shows a process that is waiting for a page from swap, or for the kernel to reclaim memory.
  program: [kernel]
  match: '^\s*(?:\[<[0-9a-f]+>\] )?(?:do_swap_page|shmem_swapin_folio|try_to_free_pages|throttle_direct_reclaim)\+0x'
  versions: all
  source: 'torvalds/linux:mm/memory.c, mm/shmem.c, mm/vmscan.c'
  severity: info
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel:  do_swap_page+0x2a4/0xb10'
      fields: {}
  not:
    - 'Mar 14 02:14:07 alpha kernel:  ? do_swap_page+0x2a4/0xb10'
- id: kernel.oom
  kind: oom_kill
  says: The OOM killer terminated a process because the host or a cgroup ran out of memory.
  program: [kernel]
  match: '(?P<scope>Out of memory|Memory cgroup out of memory)(?: \(oom_kill_allocating_task\))?: Kill(?:ed)? process (?P<pid>\d+) \((?P<comm>[^)]*)\)(?: total-vm:\d+kB, anon-rss:(?P<rss_kib>\d+)kB)?'
  versions: '''Kill process ... score ... or sacrifice child'' on PVE 5; ''Killed process'' since kernel 5.x'
  source: 'torvalds/linux:mm/oom_kill.c (__oom_kill_process)'
  severity: err
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: Out of memory: Killed process 31842 (kvm) total-vm:17825792kB, anon-rss:16777216kB, file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:33440kB oom_score_adj:0'
      fields:
        scope: 'Out of memory'
        pid: '31842'
        comm: 'kvm'
        rss_kib: '16777216'
    - line: 'Mar 14 02:14:07 alpha kernel: Memory cgroup out of memory: Killed process 31842 (mysqld) total-vm:1825792kB, anon-rss:1677721kB, file-rss:0kB, shmem-rss:0kB, UID:100000 pgtables:3344kB oom_score_adj:0'
      fields:
        scope: 'Memory cgroup out of memory'
        pid: '31842'
        comm: 'mysqld'
        rss_kib: '1677721'
  not:
    - 'Mar  4 02:14:31 alpha kernel: Buffer I/O error on dev dm-7, logical block 31457264, async page read'
- id: kernel.hung_task
  kind: hung_task
  says: A process was blocked in uninterruptible sleep for the reported time. It is usually waiting for storage I/O.
  program: [kernel]
  match: 'INFO: task (?P<comm>.+?):(?P<pid>\d+) blocked (?:in I/O wait )?for more than (?P<seconds>\d+) seconds\.'
  versions: all; first reported after 120 s, with at most 10 reports
  source: 'torvalds/linux:kernel/hung_task.c (hung_task_info)'
  severity: err
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: INFO: task pmxcfs:1411 blocked for more than 120 seconds.'
      fields:
        comm: 'pmxcfs'
        pid: '1411'
        seconds: '120'
    - line: 'Mar 14 02:14:07 alpha kernel: INFO: task txg_sync:911 blocked in I/O wait for more than 122 seconds.'
      fields:
        comm: 'txg_sync'
        pid: '911'
        seconds: '122'
  not:
    - 'Mar  4 02:14:31 alpha kernel: INFO: task kvm:40211 is blocked on a mutex likely owned by task txg_sync:911.'
- id: kernel.soft_lockup
  kind: soft_lockup
  says: A CPU was stuck in kernel code for too long (soft lockup). This message does not come from the watchdog that is used for fencing.
  program: [kernel]
  match: '(?:watchdog: )?BUG: soft lockup - CPU#(?P<cpu>\d+) stuck for (?P<seconds>\d+)s! \[(?P<comm>[^\]]+):(?P<pid>\d+)\]'
  versions: all
  source: 'torvalds/linux:kernel/watchdog.c (watchdog_timer_fn)'
  severity: emerg
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: watchdog: BUG: soft lockup - CPU#7 stuck for 48s! [kvm:31842]'
      fields:
        cpu: '7'
        seconds: '48'
        comm: 'kvm'
        pid: '31842'
  not:
    - 'Mar 14 02:14:07 alpha kernel: watchdog: watchdog0: watchdog did not stop!'
- id: kernel.hard_lockup
  kind: hard_lockup
  says: A CPU stopped handling interrupts (hard lockup). This message does not come from the watchdog that is used for fencing.
  program: [kernel]
  match: '(?:NMI )?[Ww]atchdog: (?:CPU\d+: )?Watchdog detected hard LOCKUP on cpu (?P<cpu>\d+)'
  versions: all
  source: 'torvalds/linux:kernel/watchdog_hld.c'
  severity: emerg
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: watchdog: Watchdog detected hard LOCKUP on cpu 12'
      fields:
        cpu: '12'
  not:
    - 'Mar 14 02:14:07 alpha kernel: watchdog: watchdog0: watchdog did not stop!'
- id: kernel.rcu_stall
  kind: rcu_stall
  says: The kernel detected that a CPU made no progress for a long time (RCU stall).
  program: [kernel]
  match: 'INFO: rcu_\w+ (?:self-detected stall on CPU|detected (?:expedited )?stalls on CPUs/tasks)'
  versions: all
  source: 'torvalds/linux:kernel/rcu/tree_stall.h'
  severity: err
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: rcu: INFO: rcu_sched self-detected stall on CPU'
      fields: {}
    - line: 'Mar 14 02:14:07 alpha kernel: INFO: rcu_sched detected stalls on CPUs/tasks:'
      fields: {}
  not:
    - 'Mar 14 02:14:07 alpha kernel: watchdog: Watchdog detected hard LOCKUP on cpu 12'
- id: kernel.clocksource
  kind: vm_pause_or_tsc
  says: The kernel marked its clock source as unstable. This can happen after the entire system was paused.
  program: [kernel]
  match: 'clocksource: timekeeping watchdog on CPU(?P<cpu>\d+): (?:[\w -]+ )?Marking clocksource ''(?P<name>[^'']+)'' as unstable'
  versions: all
  source: 'torvalds/linux:kernel/time/clocksource.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: clocksource: timekeeping watchdog on CPU3: Marking clocksource ''tsc'' as unstable because the skew is too large:'
      fields:
        cpu: '3'
        name: 'tsc'
  not:
    - 'Mar  4 02:14:31 alpha kernel: bond0: (slave eno2): making interface the new active one'
- id: kernel.hypervisor
  kind: host_is_virtual_machine
  says: The node is running as a virtual machine.
  program: [kernel, systemd]
  match: '(?:Hypervisor detected: (?P<name>.+)|Detected virtualization (?P<virt>[\w-]+)\.)'
  versions: all
  source: 'torvalds/linux:arch/x86/kernel/cpu/hypervisor.c; systemd/systemd:src/core/main.c'
  severity: info
  samples:
    - line: 'Mar 14 02:20:41 alpha kernel: Hypervisor detected: KVM'
      fields:
        name: 'KVM'
    - line: 'Mar 14 02:20:43 alpha systemd[1]: Detected virtualization kvm.'
      fields:
        virt: 'kvm'
  not:
    - 'Mar  4 02:14:31 alpha kernel:  connection1:0: detected conn error (1022)'
- id: kernel.thermal
  kind: thermal_shutdown
  says: The host reached a critical temperature and is shutting down.
  program: [kernel]
  match: 'thermal thermal_zone(?P<zone>\d+): (?:\S+: )?critical temperature reached(?: ?\((?P<temp>\d+) C\))?, shutting down'
  versions: '''({t} C)'' before ~5.12, type name since'
  source: 'torvalds/linux:drivers/thermal/thermal_core.c'
  severity: emerg
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: thermal thermal_zone0: acpitz: critical temperature reached, shutting down'
      fields:
        zone: '0'
  not:
    - 'Mar 14 02:14:07 alpha kernel: mce: CPU4: Package temperature above threshold, cpu clock throttled (total events = 1201)'
- id: kernel.throttle
  kind: thermal_throttle
  says: A CPU exceeded its temperature threshold and was throttled.
  program: [kernel]
  match: 'CPU(?P<cpu>\d+): (?P<scope>Core|Package) temperature(?:/speed)? above threshold, cpu clock throttled(?: \(total events = (?P<n>\d+)\))?'
  storm: true
  versions: all
  source: 'torvalds/linux:drivers/thermal/intel/therm_throt.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: mce: CPU4: Package temperature above threshold, cpu clock throttled (total events = 1201)'
      fields:
        cpu: '4'
        scope: 'Package'
        n: '1201'
  not:
    - 'Mar 14 02:14:07 alpha kernel: thermal thermal_zone0: acpitz: critical temperature reached, shutting down'
- id: kernel.nmi
  kind: nmi_unknown
  says: The hardware or the BMC raised a non-maskable interrupt (NMI).
  program: [kernel]
  match: '(?:Uhhuh\. NMI received for unknown reason (?P<reason>[0-9a-f]{2}) on CPU (?P<cpu>\d+)\.|NMI: (?P<kind>PCI system error \(SERR\)|IOCK error \(debug interrupt\?\)) for reason)'
  versions: all
  source: 'torvalds/linux:arch/x86/kernel/nmi.c'
  severity: emerg
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: Uhhuh. NMI received for unknown reason 21 on CPU 0.'
      fields:
        reason: '21'
        cpu: '0'
  not:
    - 'Mar 14 02:14:07 alpha kernel: rcu: INFO: rcu_sched self-detected stall on CPU'
- id: kernel.kexec
  kind: kexec_boot
  says: The kernel is starting a new kernel through kexec, which bypasses the firmware.
  program: [kernel]
  match: 'kexec_core: Starting new kernel'
  versions: all
  source: 'torvalds/linux:kernel/kexec_core.c'
  severity: emerg
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: kexec_core: Starting new kernel'
      fields: {}
  not:
    - 'Mar 14 03:00:43 alpha kernel: reboot: Restarting system'
- id: kernel.sysrq
  kind: sysrq_reboot
  says: A user or process triggered a SysRq action, such as an immediate reset, a crash or an emergency sync.
  program: [kernel]
  match: 'sysrq: (?:SysRq : )?(?P<action>Resetting|Trigger a crash|Emergency Sync|Emergency Remount R/O|Power Off)'
  versions: all
  source: 'torvalds/linux:drivers/tty/sysrq.c'
  severity: info
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: sysrq: Resetting'
      fields:
        action: 'Resetting'
  not:
    - 'Mar 14 03:00:43 alpha kernel: reboot: Restarting system'
- id: zfs.deadman
  kind: zfs_deadman
  says: The ZFS event daemon (ZED) reported a hung or slow I/O request, an I/O or checksum error, or a device state change.
  program: [zed]
  match: 'eid=(?P<eid>\d+) class=(?P<class>deadman|delay|io_failure|io|checksum|data|statechange) pool=''?(?P<pool>[^'' ]+)''?(?:.*\bvdev=(?P<vdev>\S+))?(?:.*\bvdev_state=(?P<vdev_state>\S+))?'
  versions: 'all; deadman after 300 s per I/O, 600 s per txg'
  source: 'openzfs/zfs:cmd/zed/zed.d/all-syslog.sh; module/zfs/zio.c (zio_deadman)'
  severity: notice
  samples:
    - line: 'Mar 14 02:13:20 alpha zed[4711]: eid=57 class=deadman pool=''rpool'' vdev=sda3 size=131072 offset=5368709120 priority=3 err=0 flags=0x180880 delay=302144ms bookmark=0:0:0:1'
      fields:
        eid: '57'
        class: 'deadman'
        pool: 'rpool'
        vdev: 'sda3'
    - line: 'Mar 14 02:13:20 alpha zed[4711]: eid=41 class=statechange pool=''tank'' vdev=sdc1 vdev_state=FAULTED'
      fields:
        eid: '41'
        class: 'statechange'
        pool: 'tank'
        vdev: 'sdc1'
        vdev_state: 'FAULTED'
  not:
    - 'Mar  4 02:14:31 alpha zed[20110]: eid=44 class=resilver_finish pool=''tank'' vdev=sdc1 vdev_state=ONLINE'
- id: blk.no_room
  kind: storage.device_without_room
  says: A disk rejected a write because its backing storage has no free space.
  program: [kernel]
  match: 'critical space allocation error, dev (?P<dev>[\w-]+), sector (?P<sector>\d+)'
  storm: true
  versions: all
  source: 'torvalds/linux:block/blk-core.c (BLK_STS_NOSPC)'
  severity: err
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: critical space allocation error, dev sdb, sector 81920 op 0x1:(WRITE) flags 0x0 phys_seg 1 prio class 2'
      fields:
        dev: 'sdb'
        sector: '81920'
  not:
    - 'Mar 14 02:14:07 alpha kernel: I/O error, dev sda, sector 123456789 op 0x1:(WRITE) flags 0x800 phys_seg 1 prio class 2'
- id: kernel.io_error
  kind: disk_io_error
  says: An I/O request to a disk failed.
  program: [kernel]
  match: '(?P<what>I/O|critical [a-z ]+|timeout|recoverable transport|protection|operation not supported|device offline|device resource|zone resource) error, dev (?P<dev>[\w-]+), sector (?P<sector>\d+)(?: op 0x[0-9a-f]+:\((?P<op>\w+)\))?'
  versions: all
  source: 'torvalds/linux:block/blk-core.c, blk-mq.c'
  severity: err
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: I/O error, dev sda, sector 123456789 op 0x1:(WRITE) flags 0x800 phys_seg 1 prio class 2'
      fields:
        what: 'I/O'
        dev: 'sda'
        sector: '123456789'
        op: 'WRITE'
    - line: 'Mar 14 02:14:07 alpha kernel: blk_update_request: critical medium error, dev sdc, sector 195035136 op 0x0:(READ) flags 0x0 phys_seg 1 prio class 0'
      fields:
        what: 'critical medium'
        dev: 'sdc'
        sector: '195035136'
        op: 'READ'
  not:
    - 'Mar  4 02:14:31 alpha kernel: Buffer I/O error on dev dm-7, logical block 31457264, async page read'
- id: segfault
  kind: process.segfault
  says: A process crashed because of an invalid memory access (segmentation fault).
  program: [kernel]
  match: '(?P<process>[^\s\[\]][^\[\]]{0,14})\[(?P<pid>\d+)\]: segfault at (?P<addr>[0-9a-f]+)(?: ip (?P<ip>[0-9a-f]+) sp (?P<sp>[0-9a-f]+))?[ .…]+error (?P<err>[0-9a-f]+)(?: in (?P<object>[^\[]+)\[)?(?:.* likely on CPU (?P<cpu>\d+) \(core (?P<core>\d+), socket (?P<socket>\d+)\))?'
  versions: all PVE kernels
  source: 'torvalds/linux:arch/x86/mm/fault.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: cfs_loop[1310]: segfault at 7f3a88000010 ip 000055d0c3a1b2f4 sp 00007f3a8effb9d0 error 4 in pmxcfs[55d0c3a0f000+18000] likely on CPU 3 (core 1, socket 0)'
      fields:
        process: 'cfs_loop'
        pid: '1310'
        addr: '7f3a88000010'
        ip: '000055d0c3a1b2f4'
        sp: '00007f3a8effb9d0'
        err: '4'
        object: 'pmxcfs'
        cpu: '3'
        core: '1'
        socket: '0'
    - line: 'Mar  4 02:14:31 alpha kernel: task UPID:alpha[4711]: segfault at 10 ... error 4 ... likely on CPU 7 (core 5, socket 0)'
      fields:
        process: 'task UPID:alpha'
        pid: '4711'
        addr: '10'
        err: '4'
        cpu: '7'
        core: '5'
        socket: '0'
  not:
    - 'Mar  4 02:14:31 alpha kernel: traps: pvestatd[1432] general protection fault ip:55d0c1 sp:7ffc10 error:0 in perl[55d000+160000]'
    - 'Mar  4 02:14:31 alpha kernel: bnxt_en 0000:81:00.0 enp129s0f0np0: TX timeout detected, starting reset task!'
- id: oom-constraint
  kind: host.oom_detail
  says: The OOM killer reported the process that it selected and the cgroup (guest or service) that the process belongs to.
  program: [kernel]
  match: '(?:oom-kill:constraint=(?P<constraint>\w+),|^\s*mems_allowed=)(?:.*oom_memcg=(?P<limited>[^,]+),)?.*task_memcg=(?P<memcg>[^,]+), ?task=(?P<task>[^,]+)(?:, ?pid=(?P<pid>\d+))?'
  versions: 'kernel >= 5.0'
  source: 'torvalds/linux:mm/oom_kill.c'
  severity: info
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=/,mems_allowed=0-1,global_oom,task_memcg=/qemu.slice/101.scope,task=kvm,pid=40211,uid=0'
      fields:
        constraint: 'CONSTRAINT_NONE'
        memcg: '/qemu.slice/101.scope'
        task: 'kvm'
        pid: '40211'
  not:
    - 'Mar  4 02:14:31 alpha kernel: pvestatd invoked oom-killer: gfp_mask=0x140cca(GFP_HIGHUSER_MOVABLE|__GFP_COMP), order=0, oom_score_adj=0'
- id: oom-invoked
  kind: host.oom_invoked
  says: A memory request by the reported process triggered the OOM killer. This is not necessarily the process that was killed.
  program: [kernel]
  match: '(?P<process>\S+(?: \S+)?) invoked oom-killer(?:: gfp_mask=(?P<gfp>0x[0-9a-f]+))?'
  versions: all PVE kernels
  source: 'torvalds/linux:mm/oom_kill.c'
  severity: warning
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: pvestatd invoked oom-killer: gfp_mask=0x140cca(GFP_HIGHUSER_MOVABLE|__GFP_COMP), order=0, oom_score_adj=0'
      fields:
        process: 'pvestatd'
        gfp: '0x140cca'
  not:
    - 'Mar  4 02:14:31 alpha kernel: oom-kill:constraint=CONSTRAINT_NONE,nodemask=(null),cpuset=/,mems_allowed=0-1,global_oom,task_memcg=/qemu.slice/101.scope,task=kvm,pid=40211,uid=0'
- id: mce
  kind: hardware.machine_check
  says: The CPU reported a hardware error (machine check), which can originate in the CPU or in memory.
  program: [kernel, mcelog, rasdaemon]
  match: 'mce: \[Hardware Error\]: (?P<detail>.+)'
  versions: all
  source: 'torvalds/linux:arch/x86/kernel/cpu/mce (seen in many public logs)'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: mce: [Hardware Error]: Machine check events logged'
      fields:
        detail: 'Machine check events logged'
  not:
    - 'Mar 14 02:14:07 alpha kernel: {1}[Hardware Error]: Hardware error from APEI Generic Hardware Error Source: 4'
# The following messages cover user-space crashes and iSCSI disks that QEMU accesses directly.
- id: user-trap
  kind: process.trap
  says: A process crashed because of an invalid instruction or memory access. The kernel itself was not affected.
  program: [kernel]
  match: 'traps: (?P<process>\S[^\[]*)\[(?P<pid>\d+)\] (?P<trap>general protection(?: fault)?|trap [\w ]+?)(?: fault)? ip:(?P<ip>[0-9a-f]+)(?: sp:(?P<sp>[0-9a-f]+))?(?: error:(?P<err>[0-9a-f]+))?(?: in (?P<object>[^\[]+)\[)?'
  versions: all PVE kernels
  source: 'torvalds/linux:arch/x86/kernel/traps.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha kernel: traps: pvestatd[2220] general protection fault ip:5a604c85ee3a sp:7fff60e65990 error:0 in perl[5a604c767000+195000]'
      fields:
        process: 'pvestatd'
        pid: '2220'
        trap: 'general protection fault'
        ip: '5a604c85ee3a'
        sp: '7fff60e65990'
        err: '0'
        object: 'perl'
  not:
    - 'Mar  4 02:14:31 alpha kernel: general protection fault, probably for non-canonical address 0xdead000000000108: 0000 [#1] PREEMPT SMP NOPTI'
- id: qemu-assertion
  kind: process.trap
  says: QEMU aborted after an internal consistency check (assertion) failed, which terminated the VM.
  match: '(?P<process>kvm|qemu-system-\w+): (?P<trap>\S+\.c:\d+: \w+: Assertion `[^'']+'' failed)'
  versions: PVE 4-9
  source: 'qemu/qemu:block/*.c; glibc:assert/assert.c'
  severity: err
  samples:
    - line: 'Mar  4 02:14:31 alpha QEMU[4711]: kvm: ../block/block-backend.c:1780: blk_drain: Assertion `qemu_in_main_thread()'' failed.'
      fields:
        process: 'kvm'
        trap: '../block/block-backend.c:1780: blk_drain: Assertion `qemu_in_main_thread()'' failed'
  not:
    - 'Mar  4 02:14:31 alpha QEMU[4711]: kvm: terminating on signal 15 from pid 870 (/usr/sbin/qmeventd)'
- id: qemu-vcpu-stopped
  kind: guest.vcpu_stopped
  says: KVM could not continue to run a virtual CPU, so QEMU stopped the VM.
  program: [QEMU, kvm]
  match: 'KVM internal error\. Suberror: \d+|KVM: entry failed, hardware error 0x[0-9a-f]+|kvm run failed:? [A-Z][\w /]+'
  versions: PVE 4-9
  source: 'qemu/qemu:accel/kvm/kvm-all.c, target/i386/kvm/kvm.c'
  severity: err
  samples:
    - 'Mar  4 02:14:31 alpha QEMU[4711]: KVM internal error. Suberror: 3'
    - 'Mar  4 02:14:31 alpha QEMU[4711]: KVM: entry failed, hardware error 0x80000021'
    - 'Mar  4 02:14:31 alpha QEMU[4711]: error: kvm run failed Input/output error'
  not:
    - 'Mar  4 02:14:31 alpha QEMU[4711]: kvm: terminating on signal 15 from pid 870 (/usr/sbin/qmeventd)'
- id: qemu-iscsi-first-retry
  kind: storage.iscsi_first_retry
  says: An iSCSI target was busy, and QEMU repeated its request for the first time.
  program: [QEMU, kvm]
  match: 'iSCSI Busy/TaskSetFull/TimeOut \(retry #1 in \d+ ms\): (?P<status>BUSY|TASK_SET_FULL)'
  versions: all
  source: 'qemu/qemu:block/iscsi.c'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha QEMU[4711]: kvm: iSCSI Busy/TaskSetFull/TimeOut (retry #1 in 4 ms): BUSY'
      fields:
        status: 'BUSY'
  not:
    - 'Mar  4 02:14:31 alpha QEMU[4711]: kvm: iSCSI Busy/TaskSetFull/TimeOut (retry #5 in 900 ms): BUSY'
- id: qemu-iscsi-no-allocation-status
  kind: storage.iscsi_no_allocation_status
  says: An iSCSI target rejected a query for the allocation status of its blocks.
  program: [QEMU, kvm]
  match: 'iSCSI GET_LBA_STATUS failed at lba \S+ SENSE KEY:ILLEGAL_REQUEST'
  versions: all
  source: 'qemu/qemu:block/iscsi.c'
  severity: notice
  samples:
    - line: 'Mar  4 02:14:31 alpha QEMU[4711]: kvm: iSCSI GET_LBA_STATUS failed at lba 0: SENSE KEY:ILLEGAL_REQUEST(5) ASCQ:INVALID_FIELD_IN_CDB(0x2400)'
  not:
    - 'Mar  4 02:14:31 alpha QEMU[4711]: kvm: iSCSI GET_LBA_STATUS failed at lba 0: SENSE KEY:MEDIUM_ERROR(3)'
- id: qemu-iscsi-connect
  kind: storage.iscsi_connect_failed
  says: QEMU could not connect to the iSCSI LUN of a VM.
  program: [kvm, qm, pvedaemon, pve-ha-lrm, pve-guests, pvesh, pvenode]
  match: '(?:file=|")iscsi://(?P<portal>[^/",\s]+)/[^\n]*iSCSI: (?P<login>Failed to connect to LUN)'
  versions: all
  source: 'qemu/qemu:block/iscsi.c'
  severity: err
  samples:
    - line: 'kvm: -drive file=iscsi://192.0.2.4/iqn.2005-10.org.example:target/0,if=none,id=drive-scsi0: iSCSI: Failed to connect to LUN : iscsi_service failed'
      fields:
        portal: '192.0.2.4'
        login: 'Failed to connect to LUN'
  not:
    - 'kvm: -drive file=iscsi://192.0.2.4/iqn.2005-10.org.example:target/0,if=none,id=drive-scsi0: Could not open: Permission denied'
- id: kernel.fault_place
  kind: kernel_fault_place
  says: This line of a kernel trace identifies the function and module that the CPU was executing.
  program: [kernel]
  match: '(?:RIP: )?0010:(?P<function>[\w.]+)\+0x[0-9a-f]+/0x[0-9a-f]+(?: \[(?P<module>\w+)\])?'
  versions: all
  source: 'torvalds/linux:arch/x86/kernel/process_64.c (show_iret_regs)'
  severity: warning
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: RIP: 0010:nfs_wb_page+0x1c/0x190 [nfs]'
      fields:
        function: 'nfs_wb_page'
        module: 'nfs'
    - line: 'Mar 14 02:14:07 alpha kernel: RIP: 0010:kmem_cache_free+0x181/0x330'
      fields:
        function: 'kmem_cache_free'
  not:
    - 'Mar 14 02:14:07 alpha kernel: RIP: 0033:0x7f3a8c1b2f4d'
- id: kernel.trace_module
  kind: kernel_trace_module
  says: This line of a kernel trace identifies a module that was involved in the operation.
  program: [kernel]
  match: '^(?: *|Workqueue: \S+ )(?P<function>[\w.]+)(?:\+0x[0-9a-f]+/0x[0-9a-f]+)? \[(?P<module>zfs|nfs|nfsv4|nfsd|sunrpc|cifs|ceph|libceph|rbd|btrfs|overlay|drbd|dm_thin_pool|nvme|mpt3sas|megaraid_sas|usb_storage|uas|xhci_hcd|kvm|kvm_intel|kvm_amd|vhost_net|i915|xe|amdgpu|nvidia|e1000e|igb|igc|ixgbe|i40e|ice|tg3|bnx2x|bnxt_en|bnxt_re|mlx4_en|mlx5_core|r8125|r8168|r8169|bridge|bonding|openvswitch|nf_conntrack|nf_tables)\]'
  versions: all
  source: 'torvalds/linux:arch/x86/kernel/dumpstack.c (show_trace_log_lvl)'
  severity: warning
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel:  zpl_iter_write+0x111/0x190 [zfs]'
      fields:
        function: 'zpl_iter_write'
        module: 'zfs'
    - line: 'Mar 14 02:14:07 alpha kernel: Workqueue: i915 __i915_vm_release [i915]'
      fields:
        function: '__i915_vm_release'
        module: 'i915'
  not:
    - 'Mar 14 02:14:07 alpha kernel:  ? zpl_iter_write+0x111/0x190 [zfs]'
    - 'Mar 14 02:14:07 alpha kernel:  ksys_write+0xaf/0x130'
- id: kernel.trace_process
  kind: kernel_trace_process
  says: This line of a kernel trace identifies the running process and the kernel version.
  program: [kernel]
  match: 'CPU: \d+ (?:UID: \d+ )?PID: (?P<pid>\d+) Comm: (?P<comm>.+?) (?:Kdump: loaded )?(?:Tainted: [A-Z ]*?|Not tainted) *(?P<kernel>\d+\.\d+\.\d+\S*)'
  versions: all
  source: 'torvalds/linux:lib/dump_stack.c (dump_stack_print_info)'
  severity: warning
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: CPU: 4 UID: 0 PID: 2210 Comm: CPU 1/KVM Tainted: P           O       6.14.8-2-pve #1 PREEMPT(voluntary)'
      fields:
        pid: '2210'
        comm: 'CPU 1/KVM'
        kernel: '6.14.8-2-pve'
  not:
    - 'Mar 14 02:14:07 alpha kernel: RIP: 0010:kmem_cache_free+0x181/0x330'
- id: kernel.trace_end
  kind: kernel_trace_end
  says: This line marks the end of a kernel trace. After an oops, the kernel repeats the location of the fault below it.
  program: [kernel]
  match: '---\[ end trace [0-9a-f]+ \]---'
  versions: all
  source: 'torvalds/linux:kernel/panic.c (print_oops_end_marker); arch/x86/kernel/dumpstack.c (oops_end)'
  severity: warning
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: ---[ end trace 0000000000000000 ]---'
      fields: {}
  not:
    - 'Mar 14 02:14:07 alpha kernel: ------------[ cut here ]------------'
- id: kernel.allocation_failed
  kind: memory.allocation_failed
  storm: true
  says: The kernel could not allocate a contiguous block of memory.
  program: [kernel]
  match: '(?P<comm>\S+): page allocation failure: order:(?P<order>\d+)|XFS: (?P<comm2>[^(\s]+)\((?P<pid>\d+)\) possible memory allocation deadlock'
  versions: all
  source: 'linux:mm/page_alloc.c warn_alloc; fs/xfs/kmem.c'
  severity: warning
  samples:
    - line: 'Mar 14 02:14:06 alpha kernel: vhost-2310: page allocation failure: order:4, mode:0x40dc0(GFP_KERNEL|__GFP_COMP|__GFP_ZERO), nodemask=(null),cpuset=/,mems_allowed=0'
      fields:
        comm: 'vhost-2310'
        order: '4'
  not:
    - 'Mar 14 02:14:06 alpha kernel: Out of memory: Killed process 2310 (kvm) total-vm:9321100kB, anon-rss:8221000kB, file-rss:1024kB, shmem-rss:0kB, UID:0 pgtables:17000kB oom_score_adj:0'
- id: kernel.no_virtualization
  kind: host.no_virtualization
  says: KVM is unavailable because hardware virtualization is disabled in the BIOS or is not supported by the CPU.
  program: [kernel]
  match: 'kvm(?:_intel|_amd)?: (?:\S+: )?(?P<what>disabled by bios|VMX not supported by CPU \d+|SVM disabled \(by BIOS\).*|support for .+ disabled by bios|no hardware support)'
  versions: all
  source: 'linux:arch/x86/kvm/x86.c, vmx/vmx.c, svm/svm.c'
  severity: err
  samples:
    - line: 'Mar 14 02:14:06 alpha kernel: kvm: disabled by bios'
      fields:
        what: 'disabled by bios'
  not:
    - 'Mar 14 02:14:06 alpha kernel: kvm: Nested Virtualization enabled'
- id: kernel.report_begins
  kind: kernel_report_begins
  timeline: true
  says: This line marks the start of a kernel trace. The next line identifies the error or warning.
  program: [kernel]
  match: '-{6,}\[ cut here \]-{6,}'
  versions: all
  source: 'torvalds/linux:include/asm-generic/bug.h (CUT_HERE)'
  severity: info
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: ------------[ cut here ]------------'
      fields: {}
  not:
    - 'Mar 14 02:14:07 alpha kernel: ---[ end trace 0000000000000000 ]---'
- id: kernel.warning
  kind: kernel_warning
  says: The kernel logged a warning about an unexpected internal state and continued running.
  program: [kernel]
  match: 'WARNING: (?:CPU: \d+ (?:UID: \d+ )?PID: \d+ at\b(?: (?P<place>[\w./-]+:\d+))?(?: (?P<function>[\w.]+)\+0x)?|(?P<place2>[\w./-]+\.[ch]:\d+) at (?P<function2>[\w.]+)\+0x)'
  versions: all
  source: 'torvalds/linux:kernel/panic.c (__warn)'
  severity: notice
  samples:
    - line: 'Mar 14 02:14:07 alpha kernel: WARNING: CPU: 4 PID: 2210 at mm/page_alloc.c:4512 __alloc_pages+0x2f1/0x340'
      fields:
        place: 'mm/page_alloc.c:4512'
        function: '__alloc_pages'
    - line: 'Mar 14 02:14:07 alpha kernel: WARNING: mm/page_alloc.c:4512 at __alloc_pages+0x2f1/0x340, CPU#4: kvm/2210'
      fields:
        place2: 'mm/page_alloc.c:4512'
        function2: '__alloc_pages'
  not:
    - 'Mar 14 02:14:07 alpha kernel: WARNING: Pool ''tank'' has encountered an uncorrectable I/O failure and has been suspended.'
    - 'Mar 14 02:14:07 alpha kernel: kernel BUG at mm/slub.c:553!'
- id: oom-cgroup-limit
  kind: host.oom_limit
  says: The OOM killer reported the memory usage and the limit of a control group.
  program: [kernel]
  match: 'memory: usage \d+kB, limit (?P<limit_kib>\d{1,18})kB, failcnt'
  versions: all
  source: 'torvalds/linux:mm/memcontrol.c'
  severity: info
  samples:
    - line: 'Mar 14 02:13:07 alpha kernel: memory: usage 262144kB, limit 262144kB, failcnt 20'
      fields:
        limit_kib: '262144'
  not:
    - 'Mar 14 02:13:07 alpha kernel: swap: usage 0kB, limit 0kB, failcnt 0'
