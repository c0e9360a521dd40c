id: cpu-lockup
class: kernel_crash
title: "The kernel of {node} reported a CPU lockup or stall"
summary: "The kernel of {node} reported a CPU lockup or RCU stall.[[ The first report is from {stuck.start}, and the stall began before that: “{stuck.quote}”.]][[ Its trace shows the CPU in the kernel module {place.fields.module}.]]"
headline:
  says: "reported a CPU lockup or stall"
  consequence: "[[The trace shows the CPU in the kernel module {place.fields.module}.]]"
  reason: "a CPU[[ of {elsewhere}]] stalled"
course: event
intermittent: true
criticality: high
severity_reason: "a stalled CPU blocks guests and cluster services, and can trigger the watchdog"
confidence: 0.8
confidence_when:
  - {add: -0.2, because: "the node is a virtual machine or had an unstable clock source, so a pause or a clock fault can look like a lockup", when: {event: [host_is_virtual_machine, vm_pause_or_tsc], on: same}}
check: "CPU lockups and RCU stalls"
per: node
merge: 10m
find:
  - {as: stuck, event: [soft_lockup, hard_lockup, rcu_stall], on: same}
  # A CPU that runs a guest is in KVM, which shows nothing about the cause.
  - {as: place, event: [kernel_fault_place, kernel_trace_module], where: {module: {not: ["", kvm, kvm_intel, kvm_amd]}}, on: same, between: [stuck.start, stuck.start + 1s], optional: true}
causes:
  - name: starved
    cause: starved_host
    prior: 0.0
    for:
      - {weight: 2.0, because: "the node is a virtual machine or had an unstable clock source", event: [host_is_virtual_machine, vm_pause_or_tsc], on: same}
    decided_by: "the load, steal time and memory pressure at that time"
  - name: kernel
    cause: unknown
    prior: 0.3
    for:
      - {weight: 2.0, because: "the kernel also logged an oops, which suggests a kernel bug", event: kernel_oops, on: same, between: [stuck.start - 1h, stuck.start + 1m]}
    asks_for: node_log
    decided_by: "the call trace of the lockup"
  - name: module
    cause: unknown
    prior: -5.0
    for:
      - {weight: 7.0, because: "the trace shows the CPU in a driver or file system", event: [kernel_fault_place, kernel_trace_module], where: {module: {not: ["", kvm, kvm_intel, kvm_amd]}}, on: same, between: [stuck.start, stuck.start + 1s]}
    decided_by: "[[whether the lockups in {place.fields.module} stop with another kernel]]"
  - name: storage
    cause: storage_stall
    prior: 0.0
    for:
      - {weight: 2.0, because: "storage was slow or had errors at about that time", state: [storage.slow, storage.offline, disk.failing], on: same, between: [stuck.start - 10m, stuck.start + 1m]}
    decided_by: "the disk latency at that time"
  - name: hardware
    cause: hardware
    prior: -0.5
    for:
      - {weight: 2.5, because: "the hardware reported errors or thermal throttling", event: [hardware_error, memory_error, hardware.machine_check, thermal_throttle], on: same, between: [stuck.start - 1h, stuck.start + 10m]}
    asks_for: bmc_log
    decided_by: "the BMC's event log"
diagnose:
  - text: "Review the call traces to see where the CPUs were stuck"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --since {stuck.start} --no-pager | grep -A30 -i -E 'lockup|stall' | head -n 200"
    expect: "the same driver or file system in all traces if that component is at fault. Varying traces suggest an overloaded node or failing hardware."
avoid:
  - text: "Do not run important guests on {node} until the cause is known. With HA, a lockup of one minute resets the node"
fix:
  - text: "Migrate guests away from {node} while it still responds"
    aim: prevent
    standalone: "Shut down the guests of {node} while it still responds"
    while: lasting
  - text: "If all traces show {place.fields.module}, boot another kernel, and update the firmware of any device that uses this module"
    aim: prevent
why: |
  While CPUs are stuck, corosync can miss its token, and the HA services may fail to update the watchdog.
not_to_confuse:
  - "The HA watchdog (watchdog-mux), which is unrelated to the kernel's lockup detector."
references:
  - https://pve.proxmox.com/wiki/Proxmox_VE_Kernel
examples:
  - name: the trace names a driver
    lines:
      alpha: |
        Mar 14 02:13:07 alpha kernel: watchdog: BUG: soft lockup - CPU#3 stuck for 26s! [ksoftirqd/3:41]
        Mar 14 02:13:07 alpha kernel: RIP: 0010:alx_poll+0x142/0x2d0 [alx]
    expect: {fires: {nodes: [alpha]}}
  - name: a soft lockup
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: watchdog: BUG: soft lockup - CPU#3 stuck for 26s! [kvm:4711]
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: the other watchdog
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:07 alpha kernel: watchdog: watchdog0: watchdog did not stop!
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
