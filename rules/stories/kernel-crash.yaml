id: kernel-crash
title: The kernel panicked or had an oops
rules: [kernel-panicked, kernel-oops]
facts: kernel_crash
when: crash
sentences:
  - role: trigger
    text:
      - {text: "[[{crash.at}, ]]the kernel of {nodes} panicked[[ with the message {error}]][[{reason}]].", when: rule=kernel-panicked}
      - "[[{crash.at}, ]]the kernel of {nodes} had an oops[[{reason}]]."
    link: [panicked, had an oops]
  - text: "The fault occurred in the function {function}[[ of the {module} module]][[ (kernel {kernel})]][[ while {process} was running]]."
  - text: "A panic halts the node at once, without shutting down its guests."
    when: rule=kernel-panicked
    cite: [crash, node_end]
    topic: explanation
  - text: "An oops aborts the affected task and can leave the node unstable until it is rebooted."
    when: rule=kernel-oops
    topic: explanation
examples:
  - name: a panic in a driver
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: BUG: kernel NULL pointer dereference, address: 0000000000000008
        Mar 14 02:13:07 alpha kernel: Oops: 0002 [#1] PREEMPT SMP NOPTI
        Mar 14 02:13:07 alpha kernel: CPU: 2 PID: 4410 Comm: kvm Tainted: P           O       6.8.12-4-pve #1
        Mar 14 02:13:07 alpha kernel: RIP: 0010:igc_poll+0x1a/0x90 [igc]
        Mar 14 02:13:07 alpha kernel: Kernel panic - not syncing: Fatal exception in interrupt
        Mar 14 02:16:00 alpha kernel: [    0.000000] Linux version 6.8.12-4-pve (build@proxmox) (gcc) #1 SMP
    expect:
      says:
        - "At 02:13:07, the kernel of alpha panicked with the message “Fatal exception in interrupt”"
        - "igc_poll of the igc module (kernel 6.8.12-4-pve) while kvm was running"
        - "A panic halts"
      never: [had an oops, went down unexpectedly]
  - name: the node survives an oops
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: BUG: kernel NULL pointer dereference, address: 0000000000000008
        Mar 14 02:13:07 alpha kernel: Oops: 0002 [#1] PREEMPT SMP NOPTI
        Mar 14 02:13:07 alpha kernel: CPU: 2 PID: 4410 Comm: kvm Tainted: P           O       6.8.12-4-pve #1
        Mar 14 02:13:07 alpha kernel: RIP: 0010:igc_poll+0x1a/0x90 [igc]
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect:
      says:
        - "At 02:13:07, the kernel of alpha had an oops"
        - "can leave the node unstable"
      never: [halts]
