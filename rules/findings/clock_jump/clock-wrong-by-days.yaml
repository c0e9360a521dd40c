id: clock-wrong-by-days
class: clock_jump
title: "The clock of {node} was wrong by more than a day"
summary: "The time service[[ on {node}]] reported a clock error of more than a day: “{wrong.quote}”. Log lines written before the correction have a wrong date."
headline:
  subject: "The clock[[ of {node}]]"
  says: "was wrong by more than a day"
  reason: "the clock[[ of {elsewhere}]] was wrong by more than a day"
course: event
criticality: medium
severity_reason: "services ran with a wrong date, and the hardware clock may be failing"
confidence: 0.95
check: "Clock errors of more than a day"
per: node
merge: 10m
find:
  - as: wrong
    any:
      - {event: [clock_stepped, clock_wrong], where: {seconds: {above: 86400}}, on: same}
      - {event: [clock_stepped, clock_wrong], where: {seconds: {below: -86400}}, on: same}
  - {as: known, absence: {any: [{event: time.stepped, on: same, between: [wrong.start - 1h, wrong.start]}, {state: clock.stepped, where: {size: {above: 86400}, at_boot: {not: "yes"}}, on: same}]}, coverage: best_effort}
diagnose:
  - text: "Compare the hardware clock of {node} with its system clock"
    on: "{node}"
    command: "timedatectl"
    expect: "`RTC time` and `Universal time` are the same, and `System clock synchronized: yes`."
avoid: []
fix: []
prevent:
  - text: "Replace the CMOS battery of {node} if its clock is wrong again after a power-off"
why: |
  A node boots with the time of its hardware clock. Until the time service corrects it, certificates and tickets can be
  rejected, and scheduled jobs can run at the wrong time.
not_to_confuse:
  - "A hardware clock in local time, which is off by hours."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_time_synchronization
examples:
  - name: a boot in winter time that is corrected to summer time
    files:
      alpha/journal.txt: |
        Wed 2026-07-01 09:00:00 CEST alpha systemd-journald[400]: Journal stopped
        Thu 2026-01-01 01:00:00 CET alpha kernel: Linux version 6.8.12-4-pve (build@proxmox)
        Thu 2026-01-01 01:00:20 CET alpha chronyd[900]: System clock wrong by 15663900.000000 seconds
        Wed 2026-07-01 09:05:20 CEST alpha chronyd[900]: System clock was stepped by 15663900.000000 seconds
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: a few seconds
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:20:31 alpha chronyd[1102]: System clock wrong by 3.482913 seconds
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
