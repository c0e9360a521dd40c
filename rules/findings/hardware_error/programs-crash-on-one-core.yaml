id: programs-crash-on-one-core
class: hardware_error
title: "Processes on {node} crashed on the same CPU core"
summary: "Different processes on {node} ({core.fields.programs}) crashed at least {core.fields.count} times[[ from {core.start} to {core.end}]] on the same core (core {core.fields.core}, CPU {core.fields.cpu}). A software bug would affect any core, so suspect the CPU."
headline:
  subject: "Processes[[ on {node}]]"
  says: "crashed repeatedly on one core (CPU {core.fields.cpu})"
  since: "have crashed repeatedly on one core (CPU {core.fields.cpu})"
  now: "are crashing on one core (CPU {core.fields.cpu})"
  consequence: "The CPU is likely faulty."
  reason: "processes[[ on {elsewhere}]] crashed repeatedly on one CPU core"
  weight: 12
course: fault
intermittent: true
criticality: high
severity_reason: "a faulty CPU core can crash any process and corrupt data"
confidence: 0.85
check: "Crashes on a single CPU core"
per: node
find:
  - {as: core, state: processor.suspect, on: same}
diagnose:
  - text: "List the crashed processes and the CPUs that they ran on"
    on: "{node}"
    command: "journalctl _TRANSPORT=kernel --no-pager | grep 'likely on CPU'"
    expect: "no single core stands out. If nearly all lines name one core, suspect the CPU."
avoid:
  - text: "Do not trust data that {node} has written since the first crash until you have checked its file systems and backups"
fix:
  - text: "Migrate the guests away from {node}, update its firmware and microcode, and test the CPU. Replace the CPU if the crashes continue"
    aim: prevent
    standalone: "Shut down the guests of {node}, update its firmware and microcode, and test the CPU. Replace the CPU if the crashes continue"
why: |
  A faulty core can silently corrupt data long before it crashes the node.
not_to_confuse:
  - "A single process that crashes repeatedly, which suggests a software bug."
references:
  - https://docs.kernel.org/arch/x86/index.html
examples:
  - name: four programs on one core within a week
    lines:
      alpha: |
        Mar 10 02:13:07 alpha kernel: smartd[1201]: segfault at 10 ip 000055d0c3a1b2f4 sp 00007f3a8effb9d0 error 4 in smartd[55d0c3a0f000+18000] likely on CPU 5 (core 9, socket 0)
        Mar 11 12:13:07 alpha kernel: kvm[4101]: segfault at 18 ip 000055d0c3a1b2f4 sp 00007f3a8effb9d0 error 4 in qemu-system-x86_64[55d0c3a0f000+18000] likely on CPU 5 (core 9, socket 0)
        Mar 12 22:13:07 alpha kernel: perl[9301]: segfault at 20 ip 000055d0c3a1b2f4 sp 00007f3a8effb9d0 error 6 in perl[55d0c3a0f000+18000] likely on CPU 5 (core 9, socket 0)
        Mar 14 02:13:07 alpha kernel: kvm[8811]: segfault at 28 ip 000055d0c3a1b2f4 sp 00007f3a8effb9d0 error 4 in qemu-system-x86_64[55d0c3a0f000+18000] likely on CPU 5 (core 9, socket 0)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: one program on several cores
    lines:
      alpha: |
        Mar 10 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 10 02:05:00 alpha pvestatd[1820]: starting server
        Mar 10 02:06:00 alpha sshd[3001]: Server listening on 0.0.0.0 port 22.
        Mar 10 02:13:07 alpha kernel: abcd[1201]: segfault at 10 ip 000055d0c3a1b2f4 sp 00007f3a8effb9d0 error 4 in abcd[55d0c3a0f000+18000] likely on CPU 5 (core 9, socket 0)
        Mar 10 02:23:07 alpha kernel: abcd[4101]: segfault at 18 ip 000055d0c3a1b2f4 sp 00007f3a8effb9d0 error 4 in abcd[55d0c3a0f000+18000] likely on CPU 1 (core 1, socket 0)
        Mar 10 02:33:07 alpha kernel: abcd[9301]: segfault at 20 ip 000055d0c3a1b2f4 sp 00007f3a8effb9d0 error 6 in abcd[55d0c3a0f000+18000] likely on CPU 7 (core 11, socket 0)
        Mar 10 02:43:07 alpha kernel: abcd[8811]: segfault at 28 ip 000055d0c3a1b2f4 sp 00007f3a8effb9d0 error 4 in abcd[55d0c3a0f000+18000] likely on CPU 3 (core 5, socket 0)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
