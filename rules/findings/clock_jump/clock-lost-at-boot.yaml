id: clock-lost-at-boot
class: clock_jump
title: "{node} booted with a clock that had lost its time"
summary: "The hardware clock[[ of {node}]] was earlier than the build date of systemd at boot. Until the clock was set, the date was wrong for scheduled jobs, certificates and logs. The times of a boot in which it was never set cannot be corrected."
headline:
  subject: "{node}"
  says: "booted with a wrong date"
  many: "booted with a wrong date"
  because: "the hardware clock had lost its time"
  reason: "the hardware clock[[ of {elsewhere}]] had lost its time"
course: event
criticality: medium
severity_reason: "services ran with a wrong date, and the hardware clock may be failing"
confidence: 0.97
check: "Hardware clocks that lost their time"
per: node
merge: 12h
find:
  - {as: lost, event: time.lost_at_boot, on: same}
  # The rule clock-wrong-by-days reports an error that the time service has measured.
  - {as: measured, absence: {event: [clock_stepped, clock_wrong], where: {seconds: {above: 86400}}, on: same}, coverage: best_effort}
diagnose:
  - text: "Compare the hardware clock of {node} with its system clock"
    on: "{node}"
    command: "timedatectl"
    expect: "`RTC time` and `Universal time` are the same, and `System clock synchronized: yes`."
avoid: []
fix: []
prevent:
  - text: "Replace the CMOS battery of {node}"
why: |
  A battery keeps the hardware clock running without power. If it is empty, the node boots with a date in the past, and
  scheduled backups do not run at their time until a time source or an administrator sets the clock.
not_to_confuse:
  - "A board without a hardware clock, which always boots like this."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_time_synchronization
examples:
  - name: no time source corrects the clock
    lines:
      alpha: |
        Mar 14 02:20:40 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:20:43 alpha systemd[1]: System time before build time, advancing clock.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: an ordinary boot
    lines:
      alpha: |
        Mar 14 02:20:40 alpha kernel: Linux version 6.8.12-4-pve (build@proxmox) #1 SMP PREEMPT_DYNAMIC PMX 6.8.12-4
        Mar 14 02:20:43 alpha systemd[1]: Hostname set to <alpha>.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
