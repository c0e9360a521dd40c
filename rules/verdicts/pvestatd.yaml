# pvestatd and pvescheduler: whether each message is harmless, and what to check. See docs/development/rule-files.md.

- signatures: [pvestatd-authkey-error]
  verdict: trouble
  diagnose: [quorum, cluster-services, time]
- signatures: [pvestatd-task-error]
  verdict: depends
  when: >-
    An isolated error has no effect, because the task runs again after 10 seconds. If it recurs, fix the reason that the
    line states.
  diagnose: [pvestatd-log]
- kinds: [service.cpu_flags_unknown]
  verdict: depends
  when: >-
    It is harmless once, for example during an upgrade. If it recurs, QEMU or KVM does not work on this node, and VMs
    may fail to start.
  diagnose: [cpu, packages]
- kinds: [service.cpuset_unavailable]
  verdict: depends
  when: It matters only if this node runs containers with a limited number of cores.
  diagnose: [pvestatd-log]
- kinds: [jobs.skipped]
  verdict: trouble
  diagnose: [job-states, space]
- kinds: [jobs.worker_untracked]
  verdict: harmless
