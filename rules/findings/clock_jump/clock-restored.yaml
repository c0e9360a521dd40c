id: clock-restored
class: clock_jump
title: "{node} booted with a wrong clock"
summary: "The clock of {node} was unset or behind at boot, so the last recorded time was used instead[[ ({restored.fields.time})]]. Timestamps are unreliable until the clock is synchronized."
headline:
  says: "logged a wrong clock at boot"
  many: "logged wrong clocks at boot"
  consequence: "The actual time of the boot may differ."
  reason: "the node[[ {elsewhere}]] booted with a wrong clock"
course: event
criticality: medium
severity_reason: "services started with a wrong time, and the hardware clock may be failing"
confidence: 0.95
check: "Clock restored by systemd-timesyncd at boot"
per: node
merge: 10m
find:
  - {as: restored, event: time.stepped, on: same}
diagnose:
  - text: "Compare the hardware clock of {node} with its system clock"
    on: "{node}"
    command: "timedatectl"
    expect: "`RTC time` and `Universal time` are the same, and `System clock synchronized: yes`."
avoid:
  - text: "Do not rely on the timestamps of {node} between a boot and the first time synchronization"
fix: []
prevent:
  - text: "Replace the mainboard battery if the clock is wrong after every power-off"
    follows_check: true
why: |
  Until its clock is synchronized, a node can reject valid certificates and tickets, and other nodes can reject its
  tickets.
not_to_confuse:
  - "A clock that is stepped while the node is running."
references:
  - https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#_time_synchronization
examples:
  - name: the clock was behind at the start
    lines:
      alpha: |
        Mar 12 20:10:01 alpha systemd[1]: Starting systemd-timesyncd.service - Network Time Synchronization...
        Mar 12 20:10:02 alpha systemd-timesyncd[640]: System clock time unset or jumped backwards, restoring from recorded timestamp: Sat 2026-03-14 02:13:00 UTC
        Mar 14 02:13:00 alpha systemd[1]: Started systemd-timesyncd.service - Network Time Synchronization.
    expect: {fires: {nodes: [alpha]}}
  - name: a first contact with the time server
    lines:
      alpha: |
        Mar 14 02:00:00 alpha CRON[2101]: (root) CMD (true)
        Mar 14 02:13:05 alpha systemd-timesyncd[640]: Initial clock synchronization to Sat 2026-03-14 02:13:05.482913 UTC.
        Mar 14 02:30:00 alpha CRON[2201]: (root) CMD (true)
    expect: {fires: false}
  - name: the log of one other daemon
    lines:
      alpha: |
        Mar 14 02:20:00 alpha corosync[1532]:   [QUORUM] Members[3]: 1 2 3
    expect: {could_not_check: true}
