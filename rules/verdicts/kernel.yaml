# Kernel: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- kinds: [kernel_oops]
  verdict: trouble
  diagnose: [kernel-log, crash-records]
  rules: [kernel-oops]
- kinds: [kernel_panic, hard_lockup]
  verdict: trouble
  diagnose: [kernel-log, crash-records]
- kinds: [pstore_record]
  verdict: trouble
  diagnose: [crash-records, boots]
- kinds: [soft_lockup, rcu_stall]
  verdict: trouble
  diagnose: [kernel-log, load]
- kinds: [hung_task, kernel.hung_task, kernel.hung_task_limit]
  verdict: trouble
  diagnose: [blocked, kernel-log]
  rules: [tasks-hang]
- kinds: [fuse_wait]
  verdict: trouble
  diagnose: [blocked, kernel-log]
- kinds: [memory_wait]
  verdict: trouble
  diagnose: [memory, kernel-log]
- kinds: [oom_kill, host.oom_detail, host.oom_invoked, host.oom_limit, service.oom_killed]
  verdict: trouble
  diagnose: [oom, memory]
  rules: [out-of-memory]
- kinds: [memory.allocation_failed, process.fork_failed]
  verdict: trouble
  diagnose: [memory, kernel-log]
- kinds: [memory_pressure]
  verdict: depends
  when: An isolated message has no effect. Frequent ones indicate that the node is short of memory.
  diagnose: [memory, load]
  rules: [memory-short]
- kinds: [host.swap_failed]
  verdict: trouble
  diagnose: [disks, kernel-log]
- kinds: [process.segfault, process.trap]
  verdict: trouble
  diagnose: [failed-units, kernel-log]
- kinds: [guest.vcpu_stopped]
  verdict: trouble
  diagnose: [kernel-log]
- kinds: [kernel_warning]
  verdict: depends
  when: An isolated warning usually has no effect. It matters if it recurs or if an oops, a hang or a panic follows.
  diagnose: [kernel-log]
- kinds: [kernel_fault_place, kernel_trace_module, kernel_trace_process, kernel_trace_end, kernel_report_begins]
  verdict: depends
  when: >-
    The first lines of the trace decide. An isolated warning usually has no effect, but an oops, a lockup or a hung task
    is a fault.
  diagnose: [kernel-log]
- kinds: [vm_pause_or_tsc]
  verdict: depends
  when: >-
    The kernel switches to another clock source, which is usually harmless. It matters if the node was paused or its
    clock jumped at that time.
  diagnose: [kernel-log, time]
- kinds: [sysrq_reboot, forced_reboot_typed]
  verdict: depends
  when: It is expected only if an administrator intended it. A forced reset does not stop guests or services cleanly.
  diagnose: [boots]
  rules: [reset-by-command]
