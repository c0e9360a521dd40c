id: clock-stepped
class: clock_jump
title: "The clock of {node} jumped by {step.fields.seconds} s"
summary: "The system clock of {node} jumped by {step.fields.seconds} s[[ at {first.end}]]. {step.fields.shown_by}. Timestamps before and after the jump are not comparable."
headline:
  subject: "The clock[[ of {node}]]"
  says: "jumped by {step.fields.seconds} s"
  reason: "the clock[[ of {elsewhere}]] jumped by {step.fields.seconds} s"
phrases:
  step.fields.shown_by:
    time_service: "The time service stepped it"
    typed: "It was set manually"
    boot_clock: "The jump shows against the monotonic clock"
    kernel_seconds: "The jump shows against the kernel's uptime"
    other_nodes: "The jump shows against the clocks of the other nodes"
    stamps: "The timestamps in the log go backward"
course: event
criticality: medium
severity_reason: "a clock jump disturbs timers, including the HA watchdog"
criticality_when:
  - to: high
    because: "watchdog updates stopped or the node went down within two minutes of the jump"
    when: {any: [{event: [watchdog_expired, watchdog_client_died], on: same, between: [step.end - 10s, step.end + 2m]}, {state: node.ended, where: {manner: unclean}, on: same, between: [step.end - 10s, step.end + 2m]}]}
  - {to: info, because: "the clock was corrected within minutes of a boot", when: {state: clock.stepped, where: {at_boot: "yes"}, on: same, between: [step.end - 1s, step.end + 1s]}}
confidence: 0.95
confidence_when:
  - {add: -0.25, because: "no time service logged the jump; it is inferred from the timestamps", when: {state: clock.stepped, where: {shown_by: [kernel_seconds, other_nodes, stamps]}, on: same, between: [step.end - 1s, step.end + 1s]}}
check: "Clock jumps of more than 10 s, other than corrections at boot"
per: node
merge: 10m
find:
  - {as: step, state: clock.stepped, where: {size: {above: 10}}, on: same}
  # A merged finding ends with its last jump, but gives the size of the first.
  - {as: first, state: clock.stepped, where: {seconds: "{step.fields.seconds}"}, on: same, between: [step.end, step.end], optional: true}
start: step.end
end: step.end
causes:
  - name: time-service
    cause: configuration
    prior: -2.0
    for:
      - {weight: 3.0, because: "the time service stepped the clock instead of slewing it", event: clock_stepped, on: same, between: [step.start - 5s, step.end + 5s]}
    decided_by: "the `makestep` setting and the sources of the time service"
  - name: typed
    cause: operator
    prior: -2.0
    for:
      - {weight: 7.0, stated: true, because: "the clock was set manually", state: clock.stepped, where: {shown_by: typed}, on: same, between: [step.end, step.end]}
    decided_by: "the shell history of the node"
  - name: frozen
    cause: starved_host
    prior: -1.0
    for:
      - {weight: 2.0, because: "corosync reported a scheduling pause within two minutes of the jump", event: [corosync_sched_miss], on: same, between: [step.start - 2m, step.end + 2m]}
    decided_by: "whether the machine was suspended, paused by its hypervisor, or live-migrated"
  - {name: unknown, cause: unknown, prior: 1.0, asks_for: node_log, decided_by: "the log of the time service (`journalctl -u chrony -u systemd-timesyncd`)"}
diagnose:
  - text: "Check whether the time service stepped the clock"
    on: "{node}"
    command: "journalctl -u chrony -u systemd-timesyncd --until {step.end} -r -n 100 | tac"
  - text: "Check that the hardware clock runs in UTC, because local time can cause a step at every boot"
    on: "{node}"
    command: "timedatectl"
    expect: "`RTC in local TZ: no`."
avoid:
  - text: "Do not step the clock of a node where HA is active. A forward step of one minute can trigger its watchdog"
    forbids: ["chronyc makestep"]
fix: []
prevent:
  - text: "Allow chrony to step the clock only at startup (`makestep 1 3` in /etc/chrony/chrony.conf)"
why: |
  watchdog-mux uses the wall clock. After a forward step, the last update of a client can appear more than 60 seconds
  old, which resets the node. Lock lifetimes, tickets and log timestamps are also affected.
not_to_confuse:
  - "A change of time zone or daylight saving time, which only changes how the time is displayed."
  - "A clock with a constant offset."
  - "A paused virtual machine, whose clock is corrected when it resumes."
references:
  - https://git.proxmox.com/?p=pve-ha-manager.git;a=blob;f=src/watchdog-mux.c
  - https://chrony-project.org/doc/latest/chrony.conf.html#makestep
examples:
  - name: chrony sets the clock by an hour in a running system
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:20:31 alpha chronyd[1102]: System clock wrong by 120.482913 seconds
        Mar 14 02:22:31 alpha chronyd[1102]: System clock was stepped by 120.482913 seconds
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha]}}
  - name: somebody sets it by hand
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/date -s 2026-03-14 02:24:30
        Mar 14 02:24:31 alpha pvestatd[1820]: status update time (739.123 seconds)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: {nodes: [alpha], count: 1}}
  - name: the command was refused
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:10:00 alpha CRON[2201]: (root) CMD (true)
        Mar 14 02:12:11 alpha sudo[991]:    admin : TTY=pts/0 ; PWD=/root ; USER=root ; COMMAND=/usr/bin/timedatectl set-time 02:24:30
        Mar 14 02:13:31 alpha pvestatd[1820]: status update time (7.123 seconds)
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: chrony corrects half a second
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:20:31 alpha chronyd[1102]: System clock wrong by 1.482913 seconds
        Mar 14 02:20:32 alpha chronyd[1102]: System clock was stepped by 1.482913 seconds
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the clock is only wrong and is slewed
    lines:
      alpha: |
        Mar 14 02:00:00 alpha systemd[1]: Started cron.service - Regular background program processing daemon.
        Mar 14 02:20:31 alpha chronyd[1102]: System clock wrong by 12.482913 seconds, adjustment started
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: a log of one daemon does not show the time service
    lines:
      alpha: |
        Mar 14 02:13:07 alpha corosync[1532]:   [KNET  ] link: host: 2 link: 0 is down
        Mar 14 02:30:00 alpha corosync[1532]:   [KNET  ] rx: host: 2 link: 0 is up
    expect: {could_not_check: true}
